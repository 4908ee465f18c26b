/** Prints the results of uses that need only Node.js. */
const { mock } = require("node:test");
const { setTimeout: sleep } = require("node:timers/promises");
const { format, inspect, isDeepStrictEqual } = require("node:util");
const { deserialize, serialize } = require("node:v8");
const holdfast = require("holdfast");
const { observe } = require("./observe.cjs");

const isHeld = async (locks) => (await locks.inspect("secret")).held;
const logs = (value) => [inspect(value, { depth: 4 }), format("%o", value), JSON.stringify(value)];
const isLogged = (value, text) => logs(value).map((line) => line.includes(text));

/** The usual way to instrument an object that has private fields. */
function bindingProxy(target, onCall = () => {}) {
  return new Proxy(target, {
    get(_target, key) {
      if (typeof target[key] !== "function") return target[key];
      return (...args) => {
        onCall(key);
        return target[key](...args);
      };
    },
  });
}

async function callCount(object, method, act) {
  const spy = mock.method(object, method);
  try {
    await act();
    return spy.mock.callCount();
  } finally {
    spy.mock.restore();
  }
}

const ofHolders = {
  "mock release": (held) => callCount(held, "release", () => held.release()),
  "mock release, and dispose": (held) =>
    callCount(held, "release", () => held[Symbol.asyncDispose]()),
  "mock assertValid, and log": (held) => callCount(held, "assertValid", () => logs(held)),
  "mock the signal"(held) {
    mock.getter(held, "signal", () => AbortSignal.abort());
    return held.signal.aborted;
  },
  "mock signal.throwIfAborted": ({ signal }) =>
    callCount(signal, "throwIfAborted", () => signal.throwIfAborted()),
  "mock signal.aborted"({ signal }) {
    mock.getter(signal, "aborted", () => true);
    return signal.aborted;
  },
  "destructure signal.throwIfAborted": ({ signal: { throwIfAborted } }) => throwIfAborted(),
  "read signal.throwIfAborted twice": ({ signal }) =>
    new Set([signal.throwIfAborted, signal.throwIfAborted]).size,
  "compare the signal with a plain signal": ({ signal }) => [
    isDeepStrictEqual(signal, new AbortController().signal),
    Object.getPrototypeOf(signal) === AbortSignal.prototype,
    inspect(signal),
  ],
  async "freeze the signal"(held) {
    const { aborted } = Object.freeze(held.signal);
    // Otherwise `close()` would abort the signal, which Node.js cannot do once it is frozen.
    await held.release();
    return aborted;
  },
  "proxy the signal": ({ signal }) => new Proxy(signal, {}).aborted,
  "inherit from the signal": ({ signal }) => Object.create(signal).aborted,
  "pass the signal on": ({ signal }) => sleep(0, AbortSignal.any([signal]).aborted, { signal }),
  "log the name": (held) => isLogged(held, "secret"),
  "log an added field": (held) => isLogged(Object.assign(held, { requestId: "r-1" }), "r-1"),
  "log below the depth limit": (held) => inspect({ held }, { depth: 0 }).includes("secret"),
  "log a proxy": (held) => isLogged(new Proxy(held, {}), "secret"),
  "log a binding proxy": (held) => isLogged(bindingProxy(held), "secret"),
  "log a spread": (held) => isLogged({ ...held }, "secret"),
  "log after the release": (held) => held.release().then(() => isLogged(held, "secret")),
  "format without an inspect function": (held) => void held[inspect.custom]?.(2, {}),
  "list the JSON fields": (held) => Object.keys(JSON.parse(JSON.stringify(held))),
  "read the signal of a spread": (held) => ({ ...held }).signal?.aborted ?? "no signal",
  "read the signal of a proxy": (held) => new Proxy(held, {}).signal.aborted,
  "freeze, and use": (held) => Object.freeze(held).assertValid(),
  async "release through a binding proxy"(held, locks) {
    const calls = [];
    await bindingProxy(held, (key) => calls.push(key)).release();
    return [calls, await isHeld(locks)];
  },
  async "override release in a spread"(held, locks) {
    await { ...held, release: () => held.release() }.release();
    return isHeld(locks);
  },
  async "override release in an heir"(held, locks) {
    await Object.assign(Object.create(held), { release: () => held.release() }).release();
    return isHeld(locks);
  },
};

const ofLeases = {
  "destructure release": ({ release }) => release(),
  "list the methods of a spread": (lease) =>
    Object.keys({ ...lease })
      .filter((key) => typeof lease[key] === "function")
      .sort(),
  structuredClone: (lease) => structuredClone({ lease }).lease.name,
  "v8.serialize": (lease) => deserialize(serialize(lease)).name,
  "mock release on the prototype": (lease) =>
    callCount(Object.getPrototypeOf(lease), "release", () => lease.release()),
  "Object.assign into a wrapper class"(lease) {
    class Wrapper {
      release() {
        return "the wrapper's method";
      }
    }
    return Object.assign(new Wrapper(), lease).release();
  },
  "freeze, and release through a binding proxy": (lease) =>
    bindingProxy(Object.freeze(lease)).release(),
  "pass renew to map": async (lease) =>
    (await Promise.all([1].map(lease.renew.bind(lease)))).length,
};

const ofLocks = {
  async "deep equality of two leases of one name"(locks) {
    const first = await locks.using("a", (lease) => lease);
    return isDeepStrictEqual(first, await locks.using("a", (lease) => lease));
  },
  async "pass adopt to map"(locks) {
    const tickets = [(await locks.acquire("a")).detach()];
    return (await Promise.all(tickets.map(locks.adopt.bind(locks)))).map(({ name }) => name);
  },
  "pass inspect to map": async (locks) =>
    (await Promise.all(["a"].map(locks.inspect.bind(locks)))).map(({ held }) => held),
  "mock acquire": (locks) => callCount(locks, "acquire", () => locks.usingAll(["a", "b"], () => 1)),
  "a binding proxy of the locks": (locks) => bindingProxy(locks).usingAll(["a", "b"], () => 1),
  "log a set of mocked leases"() {
    const { signal } = new AbortController();
    const acquire = async (name) => ({ name, signal, assertValid() {}, release: async () => {} });
    return holdfast.usingAll({ acquire }, ["secret"], (set) => isLogged(set, "secret"));
  },
  "options in a class instance"() {
    class Options {
      provider = holdfast.memory();
      ttlMs = 5_000;
    }
    return holdfast.createLocks(new Options()).using("a", ({ ttlMs }) => ttlMs);
  },
  async "the fields of an error"(locks) {
    await locks.acquire("a");
    const error = await locks.acquire("a", { waitMs: 1 }).catch((rejection) => rejection);
    return [error.name, error.code, error.outcome, Object.keys(JSON.parse(JSON.stringify(error)))];
  },
  async "copy and log an owned grant"(locks) {
    const grant = await locks.owned("a", "owner").acquire();
    grant[inspect.custom](2, {});
    return [Object.keys(structuredClone(grant)), isLogged(grant, `${grant.fencingToken}`)];
  },
};

void observe({ ofHolders, ofLeases, ofLocks }).then((results) => {
  console.log(JSON.stringify(results));
});
