/** Prints the results of uses with sinon, pino, winston and lodash. */
const { once } = require("node:events");
const { PassThrough } = require("node:stream");
const { inspect } = require("node:util");
const lodash = require("lodash");
const pino = require("pino");
const sinon = require("sinon");
const winston = require("winston");
const { observe } = require("./observe.cjs");

function pinoLine(options, log) {
  let line = "";
  log(pino({ base: null, ...options }, { write: (text) => (line += text) }));
  return line;
}

const showsName = (options, log) => pinoLine(options, log).includes("secret");
const NAME_PATHS = ["held.name", "held.leases[*].name"];

const ofHolders = {
  async "sinon stubs and restores release"(held) {
    const stub = sinon.stub(held, "release").resolves("stubbed");
    const result = await held.release();
    stub.restore();
    return [result, await held.release()];
  },
  "sinon spies on every method"(held) {
    sinon.spy(held).assertValid();
    return [held.assertValid.callCount, held.release.callCount];
  },
  "sinon stubs every method"(held) {
    const sandbox = sinon.createSandbox();
    sandbox.stub(held).assertValid();
    const { callCount } = held.assertValid;
    sandbox.restore();
    return callCount;
  },
  "sinon stubs assertValid once, and pino logs first"(held) {
    sinon.stub(held, "assertValid").onFirstCall().throws("Lost");
    pinoLine({}, (logger) => logger.info({ held }));
    held.assertValid();
  },
  "sinon stubs and restores signal.aborted"({ signal }) {
    const stub = sinon.stub(signal, "aborted").value(true);
    const { aborted } = signal;
    stub.restore();
    return [aborted, signal.aborted];
  },
  "sinon stubs signal.throwIfAborted"({ signal }) {
    sinon.stub(signal, "throwIfAborted").throws("Lost");
    signal.throwIfAborted();
  },
  "sinon spies on signal.throwIfAborted"({ signal }) {
    const spy = sinon.spy(signal, "throwIfAborted");
    signal.throwIfAborted();
    return spy.callCount;
  },
  "sinon matches arguments"(held) {
    const spy = sinon.spy();
    spy(held, held.signal);
    sinon.assert.calledWithExactly(spy, held, sinon.match.instanceOf(AbortSignal));
  },
  "sinon reports other arguments"(held) {
    const spy = sinon.spy();
    spy(held);
    sinon.assert.calledWith(spy, 1);
  },
  "pino logs the name": (held) => showsName({}, (logger) => logger.info({ held })),
  "pino merges the fields": (held) => showsName({}, (logger) => logger.info(held)),
  "pino interpolates": (held) => showsName({}, (logger) => logger.info("holding %o", held)),
  "pino redacts the name": (held) =>
    showsName({ redact: NAME_PATHS }, (logger) => logger.info({ held })),
  "pino redacts the name in a child": (held) =>
    showsName({ redact: NAME_PATHS }, (logger) => logger.child({ held }).info("held")),
  "pino redacts every field": (held) =>
    showsName({ redact: ["held.*"] }, (logger) => logger.info({ held })),
  "pino removes the name": (held) =>
    showsName({ redact: { paths: NAME_PATHS, remove: true } }, (logger) => logger.info({ held })),
  "pino logs an added field"(held) {
    Object.assign(held, { requestId: "r-1" });
    return pinoLine({}, (logger) => logger.info({ held })).includes("r-1");
  },
  async "winston logs the name"(held) {
    const stream = new PassThrough();
    const logged = once(stream, "data");
    const transports = [new winston.transports.Stream({ stream })];
    winston.createLogger({ transports }).info("holding", { held });
    return `${await logged}`.includes("secret");
  },
  "log a deep clone by lodash"(held) {
    const clone = lodash.cloneDeep({ held });
    return [JSON.stringify(clone), inspect(clone, { depth: 4 })].map((it) => it.includes("secret"));
  },
  "lodash clones options with the signal": ({ signal }) =>
    lodash.cloneDeep({ signal }).signal === signal,
};

const ofLeases = {
  "sinon stubs the token"(lease) {
    sinon.stub(lease, "fencingToken").value(5n);
    return `${lease.fencingToken}`;
  },
  "sinon creates a stub instance": (lease) =>
    typeof sinon.createStubInstance(lease.constructor).release,
  "pino logs the token beside a redacted name": (held) =>
    pinoLine({ redact: NAME_PATHS }, (logger) => logger.info({ held })).includes("fencingToken"),
};

void observe({ ofHolders, ofLeases }).then((results) => console.log(JSON.stringify(results)));
