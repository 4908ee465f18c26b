import { readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe } from "vitest";
import { readJson, rootFolder, writeJson, writeText } from "../../scripts/workspace.mjs";
import { npmInstall } from "../../tools/checks/gates/nodes.mjs";
import { compareWithReleases, type Difference, type Observations } from "./comparison.ts";
import { Installations, type Version } from "./installations.ts";
import { ENTRIES, ofHolders, ofLeases, runInProject } from "./object-uses.ts";

/** The listed differences depend on these versions. Vitest 4 is the repository's own. */
const LIBRARIES = [
  "jest@30.5.2",
  "lodash@4.18.1",
  "pino@10.4.0",
  "sinon@22.1.0",
  "vitest@3.2.7",
  "winston@3.19.0",
];

/** Test runners ignore the files below a `node_modules` folder, such as the repository's cache. */
const installations = new Installations(tmpdir());
const modules = path.join(installations.folder, "node_modules");

beforeAll(async () => {
  writeJson(path.join(installations.folder, "package.json"), { private: true });
  await npmInstall(LIBRARIES, installations.folder);
});

afterAll(() => installations.remove());

function inTestRunner(...args: string[]): (version: Version) => Promise<Observations> {
  return async (version) => {
    const project = installations.folderOf(version);
    const snapshots = path.join(project, "__snapshots__");
    rmSync(snapshots, { recursive: true, force: true });
    writeJson(path.join(project, "jest.config.json"), {
      testMatch: ["**/in-test-runner.cjs"],
      transform: {},
      cacheDirectory: "<rootDir>/node_modules/.cache",
    });
    writeText(
      path.join(project, "vitest.config.mjs"),
      'export default { test: { globals: true, include: ["in-test-runner.cjs"] } };',
    );
    await runInProject(project, args);
    const snapshot = readFileSync(path.join(snapshots, "in-test-runner.cjs.snap"), "utf8");
    const fields = [...snapshot.matchAll(/"(\w+)":/g)].map(([, field]) => field);
    return { ...readJson(path.join(project, "results.json")), "the fields of a snapshot": fields };
  };
}

const GRANT = { "toContain an owned grant": "works" };

const IN_EVERY_RUNNER: readonly Difference[] = [
  {
    from: ["0.2.0"],
    entry: "A snapshot of a lease",
    now: { "the fields of a snapshot": ["fencingToken", "name", "validForMs"] },
  },
  { from: ["0.2.0"], entry: ENTRIES.owned, now: GRANT },
  {
    from: ["0.3.0"],
    entry: ENTRIES.assertions,
    now: ofHolders({ "toStrictEqual a plain signal": "works" }),
  },
];

const IN_VITEST: readonly Difference[] = [
  ...IN_EVERY_RUNNER,
  {
    from: ["0.3.0"],
    entry: ENTRIES.signalMock,
    now: ofHolders({ "spyOn signal.throwIfAborted": 1 }),
  },
];

describe("in Jest", () => {
  compareWithReleases(inTestRunner(path.join(modules, "jest/bin/jest.js"), "--runInBand"), [
    ...IN_EVERY_RUNNER,
    {
      from: ["0.2.0"],
      entry: ENTRIES.display,
      // On 0.2.0, Jest threw a TypeError instead of showing the difference.
      now: { "set: toEqual another object, which fails": "throws Error" },
    },
  ]);
});

describe("in Vitest 3", () => {
  compareWithReleases(inTestRunner(path.join(modules, "vitest/vitest.mjs"), "run"), [
    ...IN_VITEST,
    {
      from: ["0.3.0"],
      entry: ENTRIES.assertions,
      now: {
        ...GRANT,
        ...ofHolders({
          toHaveBeenCalledWith: "works",
          toContain: "works",
          "toBeUndefined, which fails": "throws AssertionError",
          "toEqual another object, which fails": "throws AssertionError",
        }),
      },
    },
  ]);
});

describe("in Vitest 4", () => {
  const vitest = path.join(rootFolder, "node_modules/vitest/vitest.mjs");
  compareWithReleases(inTestRunner(vitest, "run"), IN_VITEST);
});

describe("with sinon, pino, winston and lodash", () => {
  compareWithReleases(
    async (version) =>
      JSON.parse(await runInProject(installations.folderOf(version), ["with-libraries.cjs"])),
    [
      {
        from: ["0.2.0"],
        entry: ENTRIES.ownMethods,
        now: ofLeases({ "sinon creates a stub instance": "undefined" }),
      },
      {
        from: ["0.2.0"],
        entry: ENTRIES.display,
        now: ofLeases({ "pino logs the token beside a redacted name": true }),
      },
      {
        from: ["0.3.0"],
        entry: ENTRIES.signalMock,
        now: ofHolders({
          "sinon stubs signal.throwIfAborted": "throws Lost",
          "sinon spies on signal.throwIfAborted": 1,
        }),
      },
      {
        from: ["0.3.0"],
        entry: ENTRIES.logging,
        now: {
          ...ofHolders({
            "pino redacts the name": false,
            "pino redacts the name in a child": false,
            "pino removes the name": false,
            "pino logs an added field": true,
          }),
          ...ofLeases({ "sinon stubs assertValid once, and pino logs first": "throws Lost" }),
        },
      },
    ],
  );
});
