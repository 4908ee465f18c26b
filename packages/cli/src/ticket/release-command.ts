import type { CommandLine } from "../command-line/parse-command-line.ts";
import { EXIT } from "../exit-code.ts";
import { printNotice } from "../notice.ts";
import { jsonLine, print } from "../print.ts";
import type { SelectedBackend } from "../selected-backend.ts";
import { discard } from "./ticket-store.ts";
import { useTicket } from "./use-ticket.ts";

/** `holdfast release`: releases the lock of a ticket. */
export function releaseCommand(
  commandLine: CommandLine,
  backend: SelectedBackend,
): Promise<number> {
  return useTicket(commandLine, backend, async (lease, store) => {
    const outcome = await lease.release();
    if (outcome === "unknown") {
      printNotice(
        "the backend did not confirm the release",
        "the ticket was kept; retry the command",
      );
      return EXIT.unavailable;
    }
    discard(store);
    if (commandLine.flags.has("json")) print(jsonLine({ name: lease.name, outcome }));
    return outcome === "released" ? EXIT.done : EXIT.lost;
  });
}
