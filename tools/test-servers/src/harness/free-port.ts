import { randomInt } from "node:crypto";
import { createServer } from "node:net";
import { reservePort } from "./reserve-port.ts";

/**
 * Ports are chosen below the ephemeral range (from 32768 on Linux, 49152 elsewhere), so that a restarted server finds
 * its port free. Within that range, an unrelated connection could take the port, and a client that reconnects in a loop
 * could connect to itself.
 */
const PORT_MIN = 20_000;
const PORT_MAX = 32_000;
const PORT_TRY_COUNT_MAX = 100;
const START_TRY_COUNT_MAX = 5;

/** A server could not start, because another process took its port. */
export class PortTakenError extends Error {}

/** Calls `start` with a free port, and again with another port if it throws a {@link PortTakenError}. */
export async function startOnFreePort<Server>(
  start: (port: number) => Promise<Server>,
): Promise<Server> {
  for (let tryCount = 1; ; tryCount += 1) {
    try {
      return await start(await freePort());
    } catch (cause) {
      if (!(cause instanceof PortTakenError) || tryCount === START_TRY_COUNT_MAX) throw cause;
    }
  }
}

/**
 * Finds a free loopback port that no other running test has been given.
 *
 * Other programs ignore that reservation. Callers must retry if one of them takes the port first.
 */
export async function freePort(): Promise<number> {
  for (let tryCount = 0; tryCount < PORT_TRY_COUNT_MAX; tryCount += 1) {
    const port = randomInt(PORT_MIN, PORT_MAX);
    if (reservePort(port) && (await isFree(port))) return port;
  }
  throw new Error(
    `No free port in ${PORT_TRY_COUNT_MAX} tries between ${PORT_MIN} and ${PORT_MAX}`,
  );
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen({ port, host: "127.0.0.1", exclusive: true }, () => {
      server.close(() => resolve(true));
    });
  });
}
