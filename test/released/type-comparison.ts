import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { readJson } from "../../scripts/workspace.mjs";
import { type Installations, type Release, SCOPED_PACKAGES } from "./installations.ts";

/**
 * Types that a program or provider creates and passes in: the released type must be assignable to the
 * current type. Programs receive all other types, so those must be assignable the other way round.
 */
const INPUT_TYPES =
  /(?:Options|Config|Settings|Provider|Client|Backend|Harness|Faults|Runner|Pool|Auth|Driver|Transaction)$|^(?:ConfigInput|LeaseStore|StoreConnection|StoreFault|Row|Limits|Clock|Random|Capabilities|Grant|Refusal|RenewOutcome|Vote|Loss|LockState|Finding|Member|TurnQueue|Ticket)$/;

/** Unions that may gain members, and the package that exports each. */
const OPEN_UNIONS = { LockMode: "core", LockErrorCode: "core", InvariantId: "conformance" };

const SIDES = ["released", "current"] as const;

/** The exports of one workspace package in a release. */
interface Entry {
  readonly name: string;
  readonly packageName: string;
  readonly specifier: string;
  /** The declaration file that lists the exports, relative to the released package. */
  readonly index: string;
}

const PACKAGES_IN_0_1_0 = [
  ...SCOPED_PACKAGES.filter((name) => name !== "cli"),
  "mongodb",
  "mysql",
  "nestjs",
  "opentelemetry",
  "zookeeper",
];
const PACKAGES_IN_0_2_0 = [...PACKAGES_IN_0_1_0, "dynamodb", "kubernetes"];

/** Every later release has the entries of 0.2.0. */
const EARLY_ENTRIES: Partial<Record<Release, readonly Entry[]>> = {
  "0.0.0-scoped": SCOPED_PACKAGES.map((name) => ({
    name,
    packageName: `@holdfast/${name}`,
    specifier: `@holdfast/${name}`,
    index: "dist/index.d.ts",
  })),
  "0.0.0": SCOPED_PACKAGES.filter((name) => name !== "cli").map((name) =>
    bundledEntry(name, `dist/types/${name}/index.d.ts`),
  ),
  "0.1.0": entriesOf(PACKAGES_IN_0_1_0),
};

/** The entries of these packages and of core's subpaths, in the layout of 0.1.0 and later releases. */
function entriesOf(packages: readonly string[]): readonly Entry[] {
  return [
    ...packages.map((name) => bundledEntry(name, `dist/cjs/types/${name}/src/index.d.ts`)),
    bundledEntry("provider", "dist/cjs/types/core/src/provider.d.ts"),
    bundledEntry("lease-table", "dist/cjs/types/core/src/lease-table.d.ts"),
  ];
}

function bundledEntry(name: string, index: string): Entry {
  const specifier = name === "core" || name === "config" ? "holdfast" : `holdfast/${name}`;
  return { name: name.replace("-", "_"), packageName: "holdfast", specifier, index };
}

/**
 * Writes a project that compiles only if every export of `release` still exists with a compatible type.
 * Returns the project's folder.
 */
export function writeTypeComparison(installations: Installations, release: Release): string {
  const folder = path.join(installations.folder, `types-${release}`);
  const entries = EARLY_ENTRIES[release] ?? entriesOf(PACKAGES_IN_0_2_0);
  for (const side of SIDES) {
    for (const name of new Set(entries.map(({ packageName }) => packageName))) {
      const home = installations.packageOf(side === "released" ? release : side, name);
      const copy = path.join(folder, side, "node_modules", name);
      cpSync(path.join(home, "dist"), path.join(copy, "dist"), {
        recursive: true,
        filter: (file) => !/\.(?:js|map|tsbuildinfo)$/.test(file),
      });
      // The compiler merges packages that have the same name and version.
      const manifest = { ...readJson(path.join(home, "package.json")), version: `0.0.0-${side}` };
      writeFileSync(path.join(copy, "package.json"), JSON.stringify(manifest));
      relaxDeclarations(path.join(copy, "dist"), side, path.join(folder, "current"));
    }
    for (const { name, specifier } of entries) {
      writeFileSync(path.join(folder, side, `${name}.ts`), `export * from "${specifier}";\n`);
    }
  }
  const lines = entries.flatMap(({ name, packageName, index }) =>
    comparisons(name, path.join(installations.packageOf(release, packageName), index)),
  );
  writeFileSync(path.join(folder, "comparison.ts"), lines.join("\n"));
  return folder;
}

/** Removes two differences that break no program: private fields, and new members of open unions. */
function relaxDeclarations(dist: string, side: string, currentFolder: string): void {
  for (const name of readdirSync(dist, { recursive: true, encoding: "utf8" })) {
    if (!name.endsWith(".d.ts")) continue;
    const file = path.join(dist, name);
    let text = readFileSync(file, "utf8").replaceAll(/^\s*#private;$/gm, "");
    // Protected members are compared by declaration, so two copies of one class would never match.
    text = text.replaceAll(/^\s*protected /gm, "");
    for (const [type, home] of side === "released" ? Object.entries(OPEN_UNIONS) : []) {
      const module = JSON.stringify(path.join(currentFolder, `${home}.js`));
      const current = `export type ${type} = import(${module}).${type};`;
      text = text.replace(new RegExp(`^export type ${type} = [^;]*;`, "m"), current);
    }
    // The values of the `driver` and `revision` options and the names of harness faults are open unions too.
    text = text.replace(/enum: readonly \["ioredis".*\]/, "enum: readonly string[]");
    text = text.replace(/revision\?: 1 \|[ |\d]+;/, "revision?: number;");
    writeFileSync(file, text.replaceAll("keyof HarnessFaults", "string"));
  }
}

function comparisons(name: string, index: string): readonly string[] {
  return [
    ...SIDES.map((side) => `import * as ${side}_${name} from "./${side}/${name}.js";`),
    ...releasedExports(index).map(({ exported, isType, source }) => {
      const [before, now] = [`released_${name}.${exported}`, `current_${name}.${exported}`];
      if (!isType) return assignment(`typeof ${before}`, now);
      if (exported in OPEN_UNIONS) {
        const members = new RegExp(`type ${exported} = ([^;]*);`).exec(source)?.[1];
        return assignment(now, `null as unknown as (${members})`);
      }
      const needsArgument = new RegExp(`(?:type|interface) ${exported}<[^=>]*>`).test(source);
      const argument = needsArgument ? "<any>" : "";
      const [from, to] = INPUT_TYPES.test(exported) ? [before, now] : [now, before];
      return assignment(`${to}${argument}`, `null as unknown as ${from}${argument}`);
    }),
  ];
}

/** A released index file never changes, and contains only `export { … } from` statements. */
function releasedExports(index: string) {
  const text = readFileSync(index, "utf8").replaceAll(/\/\*\*.*?\*\//gs, "");
  const statements = [...text.matchAll(/^export (type )?\{([^}]*)\} from "(.+)\.[jt]s";/gm)];
  if (statements.length !== text.match(/^export /gm)?.length) {
    throw new Error(`${index} contains an export statement of an unexpected form`);
  }
  return statements.flatMap(([, allTypes, names = "", file]) => {
    const source = readFileSync(path.join(path.dirname(index), `${file}.d.ts`), "utf8");
    return [...names.matchAll(/(type )?(\w+)/g)].map(([, type, exported = ""]) => ({
      exported,
      isType: (allTypes ?? type) !== undefined,
      source,
    }));
  });
}

function assignment(type: string, value: string): string {
  return `{ const it: ${type} = ${value}; void it; }`;
}
