import { afterAll } from "vitest";
import { compareWithReleases, type Difference } from "./comparison.ts";
import { Installations } from "./installations.ts";
import { ENTRIES, ofHolders, ofLeases, runInProject } from "./object-uses.ts";

/** Leases, sets, grants and signals in mocks, logs, copies and proxies. `objects.long.test.ts` adds libraries. */
const IN_EVERY_LOG = [true, true, true];
const GRANT = { "copy and log an owned grant": [["fencingToken", "validForMs"], IN_EVERY_LOG] };

const DIFFERENCES: readonly Difference[] = [
  {
    from: ["0.2.0"],
    entry: ENTRIES.destructuring,
    now: ofLeases({ "destructure release": "released" }),
  },
  {
    from: ["0.2.0"],
    entry: ENTRIES.ownMethods,
    now: {
      ...ofLeases({
        "list the methods of a spread": ["assertValid", "detach", "extend", "release", "renew"],
        structuredClone: "throws DataCloneError",
        "v8.serialize": "throws Error",
        "mock release on the prototype": "throws ERR_INVALID_ARG_VALUE",
        "Object.assign into a wrapper class": "released",
        "freeze, and release through a binding proxy": "throws TypeError",
      }),
      "deep equality of two leases of one name": false,
    },
  },
  {
    from: ["0.2.0"],
    entry: ENTRIES.display,
    now: {
      ...ofLeases({ "list the JSON fields": ["name", "fencingToken", "validForMs"] }),
      "set: list the JSON fields": ["leases"],
    },
  },
  { from: ["0.2.0"], entry: ENTRIES.owned, now: GRANT },
  {
    from: ["0.3.0"],
    entry: ENTRIES.assertions,
    now: {
      ...GRANT,
      ...ofHolders({
        "format without an inspect function": "works",
        "compare the signal with a plain signal": [true, true, "AbortSignal { aborted: false }"],
      }),
    },
  },
  {
    from: ["0.3.0"],
    entry: ENTRIES.signalMock,
    now: ofHolders({ "mock signal.throwIfAborted": 1, "read signal.throwIfAborted twice": 1 }),
  },
  {
    from: ["0.3.0"],
    entry: ENTRIES.logging,
    now: {
      ...ofHolders({ "log an added field": IN_EVERY_LOG }),
      ...ofLeases({ "mock assertValid, and log": 0 }),
    },
  },
  {
    from: ["0.3.0"],
    entry: ENTRIES.depth,
    now: ofHolders({ "log below the depth limit": false }),
  },
  { from: ["0.3.0"], entry: ENTRIES.adopt, now: { "pass adopt to map": ["a"] } },
];

const installations = new Installations();

afterAll(() => installations.remove());

compareWithReleases(
  async (version) =>
    JSON.parse(await runInProject(installations.folderOf(version), ["with-node.cjs"])),
  DIFFERENCES,
);
