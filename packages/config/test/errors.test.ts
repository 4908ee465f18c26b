// biome-ignore-all lint/suspicious/noTemplateCurlyInString: this is how configurations write variables.
import { tmpdir } from "node:os";
import { expect, test } from "vitest";
import { type ConfigInput, connectLocks } from "../src/index.ts";

/** Connects with only these environment variables, and returns the error message. */
async function said(input: unknown, env: Record<string, string> = {}): Promise<string> {
  try {
    const locks = await connectLocks(input as ConfigInput, { cwd: tmpdir(), env });
    await locks.close();
    return "connected";
  } catch (error) {
    const { code, message } = error as { readonly code?: string; readonly message: string };
    return `${code} ${message}`;
  }
}

const inBackend = (options: object) => ({ backends: { main: { url: "redis://a", ...options } } });

test.each<[string, unknown, string]>([
  [
    "no scheme",
    "localhost:6379",
    "url is a host without a scheme; expected a URL such as redis://",
  ],
  ["a misspelt scheme", "redsi://a", "url has an unknown scheme"],
  ["the scheme that was meant", "redsi://a", "did you mean redis? Expected one of"],
  ["no URL at all", "localhost", "url is not a URL; expected a URL"],
  ["a URL that was never filled in", "undefined", 'url is "undefined"; expected a URL'],
  ["an option that was never filled in", "memory:?ttlMs=NaN", 'ttlMs is "NaN"'],
  ["a URL that a template left as null", "null", 'url is "null"; expected a URL'],
  [
    "a variable in an option that is not text",
    inBackend({ ttlMs: "${LOCK_TTL_MS}" }),
    'ttlMs is "${LOCK_TTL_MS}"; expected a number',
  ],
  [
    "options after a variable",
    inBackend({ url: "${LOCKS_URL}?prefix=shop:" }),
    "expected a variable to be the whole URL; to add options, use an object with a url",
  ],
  ["another type", 42, "config is 42; expected a URL, or an object with a url"],
  ["an object without a url", { backends: { a: {} } }, "config.backends.a has no url"],
  ["a misspelt option in a URL", "redis://a?tlMs=5", "url.tlMs is not an option of redis"],
  ["the option that was meant", "redis://a?tlMs=5", "did you mean ttlMs? Expected one of"],
  ["a misspelt option in an object", inBackend({ prefx: "" }), "config.backends.main.prefx is not"],
  ["an option of another backend", "memory:?prefix=a", "url.prefix is not an option of memory"],
  ["a unit", "redis://a?ttlMs=10s", 'url.ttlMs is "10s"; expected a number'],
  [
    "a unit in an object",
    inBackend({ ttlMs: "10s" }),
    'config.backends.main.ttlMs is "10s"; expected',
  ],
  ["a range", inBackend({ commandTimeoutMs: 5 }), "is 5; expected a whole number from 10 to 60000"],
  ["a fraction", inBackend({ commandTimeoutMs: 10.5 }), "is 10.5; expected a whole number"],
  ["what is no boolean", "redis://a?fencing=yes", 'url.fencing is "yes"; expected true or false'],
  [
    "a choice",
    "redis://a?driver=pg",
    'url.driver is invalid; expected "ioredis" or "redis" or "iovalkey"',
  ],
  ["an option twice", "redis://a?ttlMs=5&ttlMs=6", "url.ttlMs is given twice; remove one"],
  [
    "an option in both places",
    inBackend({ url: "redis://a?ttlMs=5", ttlMs: 6 }),
    "config.backends.main.url.ttlMs is set both in the URL and as an option",
  ],
  ["an object in a URL", "redis://a?limits=5", "url.limits cannot be set in a URL"],
  ["an option deep inside", inBackend({ limits: { leaseMax: 1 } }), "did you mean leasesMax?"],
  ["several hosts for one", "redis://a,b", "url has several hosts; this scheme supports only one"],
  ["a port that is none", "redis://a:65536", "url has an invalid host or port"],
  ["a database that is none", "redis://a/x", "database must be a whole number"],
  ["a path of etcd", "etcd://a/locks", "url has a path; set the key prefix with ?prefix="],
  ["something behind memory:", "memory:a", "url must not have a host or path"],
  ["a fragment", "redis://a#b", "url has a fragment"],
  ["a blank", "redis://a b", "url contains whitespace"],
  ["a duplicate server of redlock", "redlock://a,b,a:6379", "list each server once"],
  ["servers twice", { url: "redlock://a,b", urls: ["redis://a"] }, "but not in both"],
  ["no servers", "redlock:", "must list its servers"],
  [
    "a duplicate member",
    "quorum:?member=redis://a&member=redis://b&member=redis://A:6379/2",
    "url.member[2] uses the same server as member[0]",
  ],
  ["no member", "quorum:", "url has no member"],
  ["a quorum in a quorum", "quorum:?member=quorum:?member=memory:", "quorums cannot be nested"],
  [
    "an option of locks at a member",
    { url: "quorum:", member: [{ url: "redis://a", waitMs: 5 }] },
    "config.member[0] has waitMs",
  ],
  [
    "members that cannot raise a token",
    "quorum:?member=postgres://a&member=memory:&member=memory:",
    "set fencing: false",
  ],
  ["a missing variable", "redis://:${PW}@a", "url: the variable PW is not set"],
  ["a variable that is none", "redis://:${P-W}@a", "url has an invalid variable reference"],
  ["no fencing where it is wanted", "noop:?requireFencing=true", "does not issue fencing tokens"],
  ["a ttl above its own maximum", "redis://a?ttlMs=500&ttlMsMax=400", "ttlMs must be"],
  [
    "an unknown part",
    { backends: { a: "memory:" }, enviroments: {} },
    "did you mean environments?",
  ],
  ["no backends", { backends: {} }, "config.backends has 0 entries"],
  ["defaults", { defaults: { ttl: 5 }, backends: { a: "memory:" } }, "config.defaults.ttl is not"],
  [
    "an environment without a backend",
    { backends: { main: "memory:" }, environments: { test: "mian" } },
    "config.environments.test: mian is not a backend; did you mean main? Expected one of main",
  ],
  ["a symbol", { backends: { a: "memory:" }, [Symbol("x")]: 1 }, "has a symbol as a key"],
])("%s is rejected with an explanation", async (_what, input, words) => {
  const message = await said(input);
  expect(message).toMatch(/^CONFIG_INVALID /);
  expect(message).toContain(words);
});

test("without a configuration, the error lists the three sources", async () => {
  const message = await said(undefined);
  expect(message).toContain("Pass a URL or a configuration to connectLocks");
  expect(message).toContain("HOLDFAST_URL");
  expect(message).toContain("holdfast.config.json");
});

test("undefined options are ignored", async () => {
  expect(await said({ url: "memory:", ttlMs: undefined })).toBe("connected");
});

test("inherited properties are not options", async () => {
  const input = Object.assign(Object.create({ ttlMs: "never read" }), { url: "memory:" });
  expect(await said(input)).toBe("connected");
});

test.each([
  ["backend", { backend: "b" }, "b is not a backend; expected one of a"],
  ["an option", { tlMs: 5 }, "overrides.tlMs is not an option"],
  ["a value", { ttlMs: "5" }, 'overrides.ttlMs is "5"'],
])("options passed in code are validated too: %s", async (_what, overrides, words) => {
  const connecting = connectLocks({ backends: { a: "memory:" } }, overrides as object);
  await expect(connecting).rejects.toMatchObject({
    code: "CONFIG_INVALID",
    message: expect.stringContaining(words),
  });
});
