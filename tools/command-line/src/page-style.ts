/** The stylesheet for reports. It has light and dark themes and supports widths from 390 pixels. */
export const pageStyle = `
:root {
  color-scheme: light dark;
  --paper: #ffffff; --raised: #f4f5f7; --ink: #1b1f24; --quiet: #57606a; --line: #d5dae0;
  --own: #0b57d0; --peer: #b35900; --raw: #6a737d; --link: #0b57d0;
  --good: #116329; --bad: #b3261e; --doubt: #7a5200;
}
@media (prefers-color-scheme: dark) {
  :root {
    --paper: #14171c; --raised: #1e232b; --ink: #e6e9ee; --quiet: #a3acb8; --line: #39424e;
    --own: #7fb0ff; --peer: #f0a35e; --raw: #9aa4b0; --link: #8ab8ff;
    --good: #6fcf8a; --bad: #ff9089; --doubt: #e3b95b;
  }
}
* { box-sizing: border-box; }
body {
  margin: 0 auto; padding: 0 16px 48px; max-width: 1240px; background: var(--paper); color: var(--ink);
  font: 16px/1.5 system-ui, "Segoe UI", Roboto, "Helvetica Neue", Arial, sans-serif;
}
h1 { font-size: 1.7rem; margin: 24px 0 4px; }
h2 { font-size: 1.3rem; margin: 40px 0 8px; padding-top: 8px; border-top: 1px solid var(--line); }
h3 { font-size: 1rem; margin: 20px 0 6px; }
p { margin: 6px 0; max-width: 72ch; }
a { color: var(--link); }
small { color: var(--quiet); font-size: .82em; font-weight: 400; }
code, pre { font-family: ui-monospace, "SFMono-Regular", Menlo, Consolas, monospace; font-size: .88em; }
pre { margin: 0; padding: 10px 12px; background: var(--raised); border-radius: 6px; width: max-content; min-width: 100%; }
header p, footer { color: var(--quiet); }
nav ul { display: flex; flex-wrap: wrap; gap: 4px 16px; padding: 0; margin: 12px 0; list-style: none; }
.skip { position: absolute; left: -999px; }
.skip:focus { left: 8px; top: 8px; padding: 6px 10px; background: var(--raised); }
:focus-visible { outline: 3px solid var(--own); outline-offset: 2px; }
.report .warning { padding: 8px 12px; border-left: 4px solid var(--doubt); background: var(--raised); }
.report .scrolled { overflow-x: auto; margin: 8px 0; }
.report table { border-collapse: collapse; font-size: .88rem; font-variant-numeric: tabular-nums; }
.report th, .report td { padding: 5px 10px; border-bottom: 1px solid var(--line); text-align: right; vertical-align: top; white-space: nowrap; }
.report th:first-child { text-align: left; }
.report thead th { font-weight: 600; vertical-align: bottom; background: var(--raised); white-space: normal; }
.report tbody th { font-weight: 500; }
.report td small { white-space: nowrap; }
.report td.words, .report .wordy td:nth-child(2) { min-width: 220px; text-align: left; white-space: normal; }
.report tbody th { position: sticky; left: 0; background: var(--paper); }
.report .wordy th:nth-child(2) { text-align: left; }
.report .holds { color: var(--good); }
.report .misses { color: var(--bad); }
.report .doubt { color: var(--doubt); }
.report .quiet { color: var(--quiet); }
.report .note { color: var(--quiet); font-size: .88rem; max-width: none; }
.report details { border: 1px solid var(--line); border-radius: 6px; margin: 8px 0; padding: 0 12px; }
.report details[open] { padding-bottom: 8px; }
.report summary { padding: 9px 0; cursor: pointer; font-weight: 600; }
.report .reason { overflow-wrap: anywhere; white-space: pre-line; }
.report dl { display: grid; gap: 2px 24px; grid-template-columns: repeat(auto-fill, minmax(min(100%, 300px), 1fr)); font-size: .88rem; }
.report dl div { display: flex; gap: 8px; min-width: 0; }
.report dt { color: var(--quiet); flex: none; }
.report dd { margin: 0; overflow-wrap: anywhere; }
@media print { nav, .skip { display: none; } }
`;
