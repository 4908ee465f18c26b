import type { CommandLine } from "../command-line/parse-command-line.ts";
import { EXIT } from "../exit-code.ts";
import { jsonLine, print } from "../print.ts";
import type { SelectedBackend } from "../selected-backend.ts";
import { writeTicket } from "./ticket-store.ts";
import { useTicket } from "./use-ticket.ts";

/** `holdfast renew`: renews the lock of a ticket for another TTL. */
export function renewCommand(commandLine: CommandLine, backend: SelectedBackend): Promise<number> {
  return useTicket(commandLine, backend, async (lease, store) => {
    const { name, validForMs, fencingToken } = lease;
    const ticket = lease.detach();
    if ("file" in store) writeTicket(store, ticket);
    if (commandLine.flags.has("json"))
      print(jsonLine({ name, fencingToken, validForMs: Math.floor(validForMs) }));
    return EXIT.done;
  });
}
