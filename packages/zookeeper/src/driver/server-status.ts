import { connect } from "node:net";
import { type Fault, startPatientTimer } from "@holdfast/core/provider";
import { transient } from "../protocol/faults.ts";
import type { Settings } from "../zookeeper-options.ts";
import type { ResolvedServer } from "./servers.ts";

const RESPONSE_LENGTH_MAX = 16_384;

/** Runs a four-letter command, and returns an empty string on failure. Servers allow only `srvr` by default. */
export function serverStatus(
  server: ResolvedServer,
  command: "srvr" | "conf",
  settings: Settings,
): Promise<string> {
  return new Promise((resolve) => {
    let text = "";
    const socket = connect(server).setEncoding("utf8").unref();
    const timer = startPatientTimer(
      settings.clock,
      settings.commandTimeoutMs,
      () => socket.destroy(),
      {
        ref: false,
      },
    );
    socket.on("data", (chunk) => {
      text += chunk;
      if (text.length > RESPONSE_LENGTH_MAX) socket.destroy();
    });
    socket.on("error", () => undefined);
    socket.on("close", () => {
      timer.cancel();
      resolve(text);
    });
    socket.write(command);
  });
}

/** Explains from the output of `srvr` why a server accepts no sessions. The handshake itself gives no reason. */
export function refusalOf(status: string): Fault | undefined {
  const remedy = "restore a majority of the ensemble";
  if (/^Mode: read-only/m.test(status)) {
    return transient("READ_ONLY", `the server is read-only because it has no quorum; ${remedy}`);
  }
  if (status.includes("not currently serving")) {
    return transient("NO_QUORUM", `the server has no leader; wait for the election or ${remedy}`);
  }
  return undefined;
}
