import { paletteStyle } from "./wait-lines.ts";

/** Styles for a workload's result, in addition to those of the summary cards. */
export const workloadStyle: string = `
${paletteStyle}
.conclusion p { max-width: none; font-size: 1.1rem; font-weight: 600; overflow-wrap: anywhere; }
.conclusion p + p { font-size: 1rem; font-weight: 400; }
.waits { margin: 16px 0; padding: 14px 16px 8px; border: 1px solid var(--line); border-radius: 10px; }
.waits figcaption { margin-bottom: 8px; font-weight: 600; overflow-wrap: anywhere; }
.waits figcaption small { display: block; }
.waits > svg { display: block; width: 100%; max-width: 440px; height: auto; font-variant-numeric: tabular-nums; }
.waits .wide { max-width: 1080px; }
.waits .narrow { display: none; }
.workload details .waits { padding-inline: 0; border: 0; }
.workload section > p { font-size: .88rem; }
.workload table { width: 100%; max-width: 760px; }
.workload td.group { padding-top: 14px; text-align: left; font-weight: 600; white-space: normal; overflow-wrap: anywhere; }
@media (max-width: 760px) {
  .waits { padding: 10px 6px 4px; }
  .waits .wide { display: none; }
  .waits .narrow { display: block; }
  .workload table { font-size: .72rem; }
  .workload thead th { font-weight: 400; }
  .workload th, .workload td { padding: 5px 3px; }
  .workload tbody th { min-width: 76px; white-space: normal; overflow-wrap: anywhere; }
}
@media (max-width: 420px) {
  .workload table { font-size: .66rem; }
  .workload tbody th { width: 68px; min-width: 68px; }
  .workload th, .workload td { padding-inline: 2px; }
  .workload td .doubt { white-space: normal; }
}
`;
