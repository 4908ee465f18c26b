import type { BridgeProvider } from "@holdfast/core";
import type { CommandLine } from "../command-line/parse-command-line.ts";
import { EXIT } from "../exit-code.ts";
import { jsonLine, print, textLines } from "../print.ts";
import type { SelectedBackend } from "../selected-backend.ts";
import { UsageError } from "../usage-error.ts";

/** `holdfast switch-tokens`: sets the token switch of a bridge, and prints the `fenceBase` for the new backend. */
export async function switchTokensCommand(
  { flags }: CommandLine,
  backend: SelectedBackend,
): Promise<number> {
  const { provider, options } = await backend.openProvider();
  try {
    if (!("switchTokens" in provider)) {
      throw new UsageError(
        `switch-tokens requires a bridge: backend, not ${provider.name}`,
        "use the configuration that the fleet runs during the move",
      );
    }
    if (!flags.has("yes")) {
      throw new UsageError(
        "the token switch cannot be undone",
        "confirm with --yes once no process uses the old backend alone",
      );
    }
    const { fenceBase: ownBase = 0n } = options;
    const offset = await (provider as BridgeProvider).switchTokens({ fenceBase: ownBase });
    const fenceBase = String(ownBase + offset);
    print(
      flags.has("json")
        ? jsonLine({ fenceBase })
        : textLines(`Switched. Deploy the new backend with fenceBase=${fenceBase}`),
    );
    return EXIT.done;
  } finally {
    await provider[Symbol.asyncDispose]();
  }
}
