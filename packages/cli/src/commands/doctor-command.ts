import { type Finding, LockError, type LockProvider } from "@holdfast/core";
import type { CommandLine } from "../command-line/parse-command-line.ts";
import { EXIT } from "../exit-code.ts";
import { jsonLine, print, textLines } from "../print.ts";
import type { SelectedBackend } from "../selected-backend.ts";

/** `holdfast doctor`: reports unsafe backend settings and how to fix them. */
export async function doctorCommand(
  { flags }: CommandLine,
  backend: SelectedBackend,
): Promise<number> {
  const { provider } = await backend.openProvider();
  try {
    const findings = await findingsOf(provider);
    const isDangerous = findings.some(({ severity }) => severity === "error");
    print(
      flags.has("json")
        ? jsonLine({ backend: provider.name, findings })
        : findingsText(provider.name, findings),
    );
    return isDangerous ? EXIT.dangerous : EXIT.done;
  } finally {
    await provider[Symbol.asyncDispose]();
  }
}

async function findingsOf(provider: LockProvider): Promise<readonly Finding[]> {
  const { scope, exclusion } = provider.capabilities;
  if (exclusion === "none") {
    return [
      {
        severity: "error",
        what: "this backend provides no mutual exclusion",
        remedy: "use another backend wherever locks are required",
      },
    ];
  }
  if (scope === "process") {
    const remedy = "use file: or a server backend for locks between processes";
    return [
      {
        severity: "warning",
        what: "this backend provides no mutual exclusion between processes",
        remedy,
      },
    ];
  }
  if (provider.doctor !== undefined) return provider.doctor();
  throw new LockError("UNSUPPORTED", `the ${provider.name} provider does not support doctor`);
}

function findingsText(name: string, findings: readonly Finding[]): string {
  if (findings.length === 0) return `${name}: no problems found\n`;
  const text = findings.map(({ severity, what, remedy }) =>
    textLines(`${severity}: ${what}`, `  ${remedy}`),
  );
  return text.join("");
}
