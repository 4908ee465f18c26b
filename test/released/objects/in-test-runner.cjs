/** A test file for Jest and Vitest that writes the results of its uses to `results.json`. */
const { writeFileSync } = require("node:fs");
const { observe } = require("./observe.cjs");

const mocks = typeof jest === "undefined" ? vi : jest;

function calledWith(...args) {
  const spy = mocks.fn();
  spy(...args);
  return spy;
}

const ofHolders = {
  toHaveBeenCalledWith: (held) => expect(calledWith(held)).toHaveBeenCalledWith(held),
  toHaveBeenLastCalledWith: (held) => expect(calledWith(held)).toHaveBeenLastCalledWith(held),
  "toHaveBeenCalledWith the signal": ({ signal }) =>
    expect(calledWith({ signal })).toHaveBeenCalledWith({ signal: expect.any(AbortSignal) }),
  "toHaveBeenCalledWith other arguments": (held) =>
    expect(calledWith(held)).toHaveBeenCalledWith(1),
  toContain: (held) => expect([held]).toContain(held),
  toContainEqual: (held) => expect([held]).toContainEqual(held),
  toStrictEqual: (held) => expect({ held }).toStrictEqual({ held }),
  "toStrictEqual a plain signal": ({ signal }) =>
    expect(signal).toStrictEqual(new AbortController().signal),
  "toBeUndefined, which fails": (held) => expect(held).toBeUndefined(),
  "toEqual another object, which fails": (held) => expect(held).toEqual({ name: "other" }),
  toHaveProperty: (held) => expect(held).toHaveProperty("signal.aborted", false),
  "resolves.toBe": async (held) => void (await expect(Promise.resolve(held)).resolves.toBe(held)),
  async "spyOn release"(held) {
    const spy = mocks.spyOn(held, "release").mockResolvedValue("stubbed");
    const result = await held.release();
    spy.mockRestore();
    return [result, await held.release()];
  },
  "spyOn the signal"(held) {
    const spy = mocks.spyOn(held, "signal", "get").mockReturnValue(AbortSignal.abort());
    const { aborted } = held.signal;
    spy.mockRestore();
    return [aborted, held.signal.aborted];
  },
  async "spyOn signal.aborted"({ signal }, locks) {
    const spy = mocks.spyOn(signal, "aborted", "get").mockReturnValue(true);
    const during = [signal.aborted, (await locks.acquire("other")).signal.aborted];
    spy.mockRestore();
    return [...during, signal.aborted];
  },
  "spyOn signal.throwIfAborted"({ signal }) {
    const spy = mocks.spyOn(signal, "throwIfAborted");
    signal.throwIfAborted();
    return spy.mock.calls.length;
  },
};

const ofLeases = {
  toMatchObject: (lease) =>
    expect(lease).toMatchObject({ name: "secret", fencingToken: expect.any(BigInt) }),
  objectContaining: (lease) =>
    expect(calledWith(lease)).toHaveBeenCalledWith(expect.objectContaining({ name: "secret" })),
};

const ofLocks = {
  toMatchSnapshot: (locks) => locks.using("a", (lease) => void expect(lease).toMatchSnapshot()),
  async "toContain an owned grant"(locks) {
    const grant = await locks.owned("a", "owner").acquire();
    expect([grant]).toContain(grant);
  },
};

test("uses", async () => {
  writeFileSync("results.json", JSON.stringify(await observe({ ofHolders, ofLeases, ofLocks })));
}, 120_000);
