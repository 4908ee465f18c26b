import { systemClock } from "@holdfast/core";
import type { CommandLine } from "../command-line/parse-command-line.ts";
import { EXIT } from "../exit-code.ts";
import { jsonLine, print } from "../print.ts";
import type { SelectedBackend } from "../selected-backend.ts";

/** `holdfast ping`: checks that the backend responds and prints the elapsed time. */
export async function pingCommand(
  { flags }: CommandLine,
  backend: SelectedBackend,
): Promise<number> {
  const { provider } = await backend.openProvider();
  try {
    const startedAtMs = systemClock.monotonicMs();
    await provider.ping?.();
    const tookMs = Number((systemClock.monotonicMs() - startedAtMs).toFixed(1));
    const { name: backend } = provider;
    print(
      flags.has("json") ? jsonLine({ backend, tookMs }) : `${backend} answered in ${tookMs} ms\n`,
    );
    return EXIT.done;
  } finally {
    await provider[Symbol.asyncDispose]();
  }
}
