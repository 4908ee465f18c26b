import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

/**
 * Defects found in the source of other multi-server lock libraries, plus four that are specific to fencing tokens
 * and abstaining members. Each has a test and a patch that introduces the defect into the quorum. `npm run red`
 * verifies that the test detects it.
 */
const FAULTS = [
  {
    fault: "An even split (1 of 2, 2 of 4) never settles",
    file: "attempts",
    title: "G-12 an even split of",
    patch: "G-12-quorum-even-split-never-settles",
  },
  {
    fault: "A hung member delays or hangs the whole acquire",
    file: "attempts",
    title: "G-12 hung members cause no delay",
    patch: "G-12-quorum-waits-for-all",
  },
  {
    fault: "A lock is returned after its validity had passed",
    file: "attempts",
    title: "G-01 a grant that arrives too late is refused and released",
    patch: "G-01-quorum-grants-what-has-expired",
  },
  {
    fault: "Validity counts from a later start than the first request",
    file: "attempts",
    title: "G-01 validity counts from before the first request, not from a response",
    patch: "G-01-quorum-validity-from-the-last-answer",
  },
  {
    fault: "Minority votes are kept, and block the next attempt",
    file: "cleanup",
    title: "G-09 keys left by the previous attempt do not block the next attempt",
    patch: "G-09-quorum-keeps-minority-votes",
  },
  {
    fault: "Members that timed out after applying are never released",
    file: "cleanup",
    title: "G-06 releases are retried on members that granted without responding",
    patch: "G-06-quorum-forgets-who-timed-out",
  },
  {
    fault: "Cleaning up asks only the members that answered",
    file: "cleanup",
    title:
      "G-06 a release is normal on members that granted, and in doubt on members that may have",
    patch: "G-06-quorum-releases-who-answered",
  },
  {
    fault: "One of three is accepted as a quorum",
    file: "attempts",
    title: "G-01 one of three and two of five are not a quorum",
    patch: "G-01-quorum-of-one-in-three",
  },
  {
    fault: "Members that are one server are accepted",
    file: "servers",
    title: "G-01 the first acquire rejects two providers of one server and leaves no lock",
    patch: "G-01-quorum-counts-a-server-twice",
  },
  {
    fault: "An error is thrown although a quorum was reached, and the lock kept",
    file: "attempts",
    title: "G-09 a majority grants and keeps the lock even if other members throw",
    patch: "G-09-quorum-fails-though-reached",
  },
  {
    fault: "A renewal counts keys that it made again as votes",
    file: "renewal",
    title: "G-03 a member that lost the lock does not count in that renewal, even if repaired",
    patch: "G-03-quorum-counts-repairs",
  },
  {
    fault: "A renewal ignores elapsed time",
    file: "renewal",
    title:
      "G-01 after a slow renewal, the lease ends one TTL after the request was sent, minus drift and margin",
    patch: "G-01-quorum-renewal-from-its-answer",
  },
  {
    fault: "A member that restarted empty votes at once",
    file: "servers",
    title: "G-01 a member that restarted without data does not admit a second holder",
    patch: "G-01-quorum-restarted-member-votes",
  },
  {
    fault: "A member that abstains is counted",
    file: "servers",
    title: "G-01 an abstaining member does not vote",
    patch: "G-01-quorum-counts-abstentions",
  },
  {
    fault: "Tokens of a quorum are not written back",
    file: "fencing",
    title: "G-04 members with lower tokens are raised to the highest",
    patch: "G-04-quorum-no-write-back",
  },
  {
    fault: "A late grant counts with a token of its own",
    file: "fencing",
    title: "G-04 a grant that arrives during round two is raised before it counts",
    patch: "G-04-quorum-late-grants-unraised",
  },
  {
    fault: "A lease is revived after a later holder",
    file: "fencing",
    title: "G-03 a renewal does not count on a member that has had another holder since",
    patch: "G-03-quorum-revives-a-succeeded-lease",
  },
] as const;

function read(file: string): string {
  return readFileSync(new URL(file, import.meta.url), "utf8");
}

test.each(FAULTS)("$fault: its test and its patch exist", ({ file, title, patch }) => {
  expect(read(`${file}.test.ts`)).toContain(`"${title}`);
  expect(patch.slice(0, 4)).toBe(title.slice(0, 4));
  expect(read(`../../../../test/red/${patch}.patch`)).toMatch(/^\+/m);
});
