import { readFileSync } from "node:fs";
import path from "node:path";
import { readJson, rootFolder } from "../../../scripts/workspace.mjs";
import { mutationParts } from "./mutation-parts.mjs";

/**
 * @typedef {object} Mutant
 * @property {string} id
 * @property {string} file Relative to `packages/core/src`.
 * @property {number} line
 * @property {string} code The source line on which the mutant starts.
 * @property {string} original The replaced code, on one line.
 * @property {string} replacement On one line.
 * @property {"Killed" | "Timeout" | "Survived" | "NoCoverage" | string} status
 * @property {boolean} isAlive No test detected it.
 * @property {string | undefined} reason Why the mutant is equivalent, from equivalents.json.
 */

/**
 * @typedef {object} Explanation Describes surviving mutants that have no observable effect.
 * @property {string} file
 * @property {string} code The source line on which the mutants start.
 * @property {Record<string, string | string[]>} mutants Maps the original code to its replacements.
 * @property {string} reason
 */

const explanationFile = path.join(rootFolder, "tools", "checks", "mutation", "equivalents.json");
const CAUGHT = ["Killed", "Timeout"];
const ALIVE = ["Survived", "NoCoverage"];
const TEXT_LENGTH_MAX = 100;

/** @returns {Explanation[]} */
function explanations() {
  return readJson(explanationFile);
}

/**
 * @param {string} file Stryker's JSON report.
 * @returns {Mutant[]} Ordered by part and file.
 */
export function readMutants(file) {
  const report = JSON.parse(readFileSync(file, "utf8"));
  const known = explanations();
  return [...mutationParts.values()].flat().flatMap((name) => {
    const result = report.files[`src/${name}`];
    const lines = result?.source.split("\n") ?? [];
    return (result?.mutants ?? []).map((/** @type {any} */ found) => {
      const { id, status, location, replacement } = found;
      const code = lines[location.start.line - 1].trim();
      const mutant = {
        id,
        file: name,
        line: location.start.line,
        code,
        original: oneLine(textAt(lines, location)),
        replacement: oneLine(replacement),
        status,
        isAlive: ALIVE.includes(status),
      };
      return { ...mutant, reason: known.find((one) => explains(one, mutant))?.reason };
    });
  });
}

/**
 * @param {readonly Mutant[]} mutants
 * @returns {string} A Markdown table with a bold row for each part, followed by a row for each file.
 */
export function scoreTable(mutants) {
  const rows = [["", "mutants", "killed", "survived", "explained", "score"]];
  for (const [part, files] of mutationParts) {
    const ofPart = mutants.filter(({ file }) => files.includes(file));
    if (ofPart.length === 0) continue;
    rows.push(scoreRow(`**${part}**`, ofPart));
    for (const file of files) {
      const ofFile = mutants.filter((mutant) => mutant.file === file);
      if (ofFile.length > 0) rows.push(scoreRow(`\`${file}\``, ofFile));
    }
  }
  rows.push(scoreRow("**all**", mutants));
  return table(rows);
}

/**
 * @param {string} name
 * @param {readonly Mutant[]} mutants
 */
function scoreRow(name, mutants) {
  const caught = mutants.filter(({ status }) => CAUGHT.includes(status)).length;
  const alive = mutants.filter(({ isAlive }) => isAlive);
  const explained = alive.filter(({ reason }) => reason !== undefined).length;
  const count = caught + alive.length;
  const score = count === 0 ? "" : `${((100 * caught) / count).toFixed(1)} %`;
  return [name, ...[count, caught, alive.length, explained].map(String), score];
}

/**
 * Reports explanations that match no surviving mutant. An outdated explanation could hide a missing test.
 *
 * @param {readonly Mutant[]} mutants
 * @returns {string[]}
 */
export function explanationProblems(mutants) {
  const measured = new Set(mutants.map(({ file }) => file));
  const known = explanations().filter(({ file }) => measured.has(file));
  return known.flatMap((explanation) =>
    Object.entries(explanation.mutants)
      .flatMap(([original, replacements]) =>
        [replacements].flat().map((replacement) => ({ original, replacement })),
      )
      .filter(({ original, replacement }) => {
        const one = { ...explanation, mutants: { [original]: replacement } };
        return !mutants.some((mutant) => mutant.isAlive && explains(one, mutant));
      })
      .map(({ original, replacement }) => {
        const { file, code } = explanation;
        return `${file}: ${original} -> ${replacement} in \`${code}\` has an explanation but did not survive`;
      }),
  );
}

/**
 * @param {Explanation} explanation
 * @param {Pick<Mutant, "file" | "code" | "original" | "replacement">} mutant
 */
function explains(explanation, { file, code, original, replacement }) {
  return (
    explanation.file === file &&
    explanation.code === code &&
    [explanation.mutants[original]].flat().includes(replacement)
  );
}

/** @param {readonly (readonly string[])[]} rows The first row is the header. */
function table([head = [], ...rows]) {
  const lines = [head, head.map(() => "---"), ...rows];
  return lines
    .map((row) => `| ${row.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`)
    .join("\n");
}

/**
 * @param {readonly string[]} lines
 * @param {{ start: { line: number, column: number }, end: { line: number, column: number } }} location
 */
function textAt(lines, { start, end }) {
  const within = lines.slice(start.line - 1, end.line);
  const last = within.length - 1;
  within[last] = (within[last] ?? "").slice(0, end.column - 1);
  within[0] = (within[0] ?? "").slice(start.column - 1);
  return within.join("\n");
}

/** @param {string} text */
function oneLine(text) {
  const line = text.replaceAll(/\s+/g, " ").trim();
  return line.length <= TEXT_LENGTH_MAX ? line : `${line.slice(0, TEXT_LENGTH_MAX)}…`;
}
