import type { Manifest } from "../../scripts/workspace.mjs";

export interface PackageFacts {
  /** For example `packages/redis`. */
  readonly path: string;
  readonly manifest: Manifest;
  /** Relative to the package's folder. */
  readonly files: readonly string[];
}

/** Turbo builds and tests a package through its scripts. */
export function scriptProblems({ path, manifest, files }: PackageFacts): string[] {
  const wanted = [
    ...(files.includes("tsconfig.json") ? ["build"] : []),
    ...(files.some((file) => file.endsWith(".test.ts")) ? ["test"] : []),
  ];
  return wanted
    .filter((name) => !manifest.scripts?.[name])
    .map((name) => `${path}: has no ${name} script`);
}

/** Checks the files and manifest fields that a published package needs. */
export function publishedProblems({ path, manifest, files }: PackageFacts): string[] {
  if (manifest.private === true) return [];
  const isEsm = manifest.type === "module";
  const wanted: Readonly<Record<string, boolean>> = {
    "a README.md": files.includes("README.md"),
    "an api.md": files.includes("api.md"),
    "the license MIT": manifest.license === "MIT",
    'an ESM entry (`"type": "module"`, `exports`)': isEsm && manifest.exports !== undefined,
    "`publishConfig.directory`": manifest.publishConfig?.directory === ".package",
    "the Node floor in `engines`": manifest.engines?.node === ">=26",
    "only peer dependencies": manifest.dependencies === undefined,
  };
  return Object.entries(wanted)
    .filter(([, isThere]) => !isThere)
    .map(([what]) => `${path}: a published package must have ${what}`);
}

/** All adapters have the same entry files and test suites. */
export function adapterProblems({ path, manifest, files }: PackageFacts): string[] {
  if (manifest.holdfast?.adapter !== true) return [];
  const backend = path.replace("packages/", "");
  const wanted = [
    "src/index.ts",
    `src/${backend}-provider.ts`,
    `src/${backend}-options.ts`,
    "test/conformance.test.ts",
    "test/behavior.test.ts",
  ];
  const present = files.map((file) => file.replace(/\.(?:quick|long)\.test\./, ".test."));
  return wanted.filter((file) => !present.includes(file)).map((file) => `${path}: lacks ${file}`);
}
