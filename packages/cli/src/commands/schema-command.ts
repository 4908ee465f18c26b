import { LockError } from "@holdfast/core";
import type { LeaseTableProvider } from "@holdfast/core/lease-table";
import type { CommandLine } from "../command-line/parse-command-line.ts";
import { EXIT } from "../exit-code.ts";
import { print } from "../print.ts";
import type { SelectedBackend } from "../selected-backend.ts";

/** `holdfast schema`: prints the statements that create the lock table, without connecting. */
export async function schemaCommand(
  _commandLine: CommandLine,
  backend: SelectedBackend,
): Promise<number> {
  const { provider } = await backend.openProvider();
  try {
    const schema = (provider as Partial<LeaseTableProvider>).schema?.();
    if (schema === undefined) {
      throw new LockError(
        "UNSUPPORTED",
        `the ${provider.name} backend has no lock table; pass the URL of a backend that does, such as postgres+table://`,
      );
    }
    print(`${schema}\n`);
    return EXIT.done;
  } finally {
    await provider[Symbol.asyncDispose]();
  }
}
