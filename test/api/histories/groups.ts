import { type Fixture, selectedBackends } from "../subject.ts";

/** One backend of each design that needs a single server. Their file is not long. */
const QUICK_IDS = ["memory", "file", "redis", "postgres", "postgres-table"];
const others = selectedBackends.filter(({ id }) => !QUICK_IDS.includes(id));

/** The backends of each test file. A file tests one backend at a time, and mostly waits. */
export const groups: Readonly<Record<"quick" | "even" | "odd", readonly Fixture[]>> = {
  quick: selectedBackends.filter(({ id }) => QUICK_IDS.includes(id)),
  even: others.filter((_, index) => index % 2 === 0),
  odd: others.filter((_, index) => index % 2 === 1),
};
