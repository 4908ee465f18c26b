import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { getReleasePlan } from "@changesets/get-release-plan";
import { sync } from "../../../scripts/sync.mjs";
import { rootFolder } from "../../../scripts/workspace.mjs";
import { toolPasses } from "../tool.mjs";

/** The pending changesets and the versions they lead to. Rejects if a changeset is invalid. */
export async function releasePlan(folder = rootFolder) {
  const { changesets, releases } = await getReleasePlan(folder);
  const empty = changesets.find(({ summary }) => summary === "");
  if (empty !== undefined) throw new Error(`.changeset/${empty.id}.md has no summary`);
  return { changesets, releases: releases.filter(({ type }) => type !== "none") };
}

/** Applies the pending changesets to all versions and to the root's changelog, which lists breaking changes first. */
export async function applyChangesets() {
  const { changesets, releases } = await releasePlan();
  if (releases[0] === undefined) throw new Error("no changesets; add one with npm run changeset");
  if (!(await toolPasses("changeset", ["version"]))) throw new Error("changeset version failed");
  const notes = changesets
    .toSorted((a, b) => Number(isMajor(b)) - Number(isMajor(a)))
    .map(({ summary }) => changelogText(summary));
  const [date] = new Date().toISOString().split("T");
  const section = `## ${releases[0].newVersion} (${date})\n\n${notes.join("")}\n`;
  const file = path.join(rootFolder, "CHANGELOG.md");
  const changelog = readFileSync(file, "utf8").replace(/^(?=## )/m, () => section);
  writeFileSync(file, changelog);
  if (!(await toolPasses("biome", ["format", "--write", file])))
    throw new Error("CHANGELOG.md could not be formatted");
  if ((await sync()) !== 0) throw new Error("npm run sync failed");
}

/**
 * A note becomes a list item, unless it has headings of its own.
 *
 * @param {string} summary
 */
export function changelogText(summary) {
  return /^### /m.test(summary) ? `${summary}\n` : `- ${summary.replaceAll(/\n(?=.)/g, "\n  ")}\n`;
}

/** @param {{ releases: readonly { type: string }[] }} changeset */
function isMajor({ releases }) {
  return releases.some(({ type }) => type === "major");
}
