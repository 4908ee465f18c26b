import { commandText } from "../command-line/command-text.ts";
import type { CommandLine } from "../command-line/parse-command-line.ts";
import { EXIT } from "../exit-code.ts";
import { jsonLine, print, textLines } from "../print.ts";
import type { SelectedBackend } from "../selected-backend.ts";
import { UsageError } from "../usage-error.ts";

/** `holdfast break`: forcibly releases the lock of the current holder. */
export async function breakCommand(
  commandLine: CommandLine,
  backend: SelectedBackend,
): Promise<number> {
  const { words, flags } = commandLine;
  const [name = ""] = words;
  if (!flags.has("yes")) {
    throw new UsageError(
      "break requires --yes, because the holder may keep working until its next renewal",
      `${commandText("inspect", commandLine)} shows the current holder`,
    );
  }
  const { locks } = await backend.openLocks();
  try {
    const { held, incarnation } = await locks.inspect(name);
    const which = incarnation === undefined ? ({ any: true } as const) : { incarnation };
    const broken = held && (await locks.breakLock(name, { ...which, force: flags.has("force") }));
    const result = broken ? "is broken" : "was already released";
    print(flags.has("json") ? jsonLine({ name, broken }) : textLines(`${name} ${result}`));
    return EXIT.done;
  } finally {
    await locks.close();
  }
}
