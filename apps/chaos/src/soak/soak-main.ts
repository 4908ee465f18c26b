#!/usr/bin/env node
import { writeFile } from "node:fs/promises";
import type { BackendFixture } from "@holdfast/backends";
import { Interruption, USAGE_EXIT_CODE, UsageError } from "@holdfast/command-line";
import { createProgress } from "@holdfast/command-line/progress";
import { messageOf } from "../message-of.ts";
import { UNAVAILABLE_EXIT_CODE, UnavailableError } from "../unavailable-error.ts";
import { soak } from "./soak.ts";
import { parseSoakCommandLine, type SoakRequest, soakHelpText } from "./soak-command-line.ts";
import { isClean, type SoakResult } from "./soak-result.ts";
import { soakText } from "./soak-text.ts";

const CALLERS_DEFAULT = 64;
const MEASURING = {
  // Sweeps of idle names make the heap fluctuate by about a megabyte. Many samples average that out.
  sampleCount: 60,
  // gRPC closes unused connections only every ten seconds.
  settleMsMax: 20_000,
} as const;

async function main(args: readonly string[]): Promise<number> {
  try {
    const commandLine = parseSoakCommandLine(args);
    if (commandLine.command === "run") return await run(commandLine.request);
    process.stdout.write(soakHelpText);
    return 0;
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof UnavailableError)) throw error;
    process.stderr.write(`soak: ${error.message}\n`);
    return error instanceof UsageError ? USAGE_EXIT_CODE : UNAVAILABLE_EXIT_CODE;
  }
}

async function run({ backends, jsonFile, ...request }: SoakRequest): Promise<number> {
  using interruption = new Interruption();
  const results: SoakResult[] = [];
  for (const backend of backends) {
    if (interruption.signal.aborted) break;
    const result = await soakOne(backend, request, interruption.signal).catch((error: unknown) => {
      if (!interruption.signal.aborted) throw error;
      process.stderr.write(
        `soak: ${backend.id} ended early, without a result: ${messageOf(error)}\n`,
      );
    });
    if (result === undefined) break;
    process.stdout.write(`${soakText(result)}\n`);
    results.push(result);
    if (jsonFile !== undefined) await writeFile(jsonFile, `${JSON.stringify(results, null, 2)}\n`);
  }
  return interruption.exitCode ?? (results.every(isClean) ? 0 : 1);
}

async function soakOne(
  fixture: BackendFixture,
  {
    cycleCount,
    callerCount = fixture.soak?.callerCount ?? CALLERS_DEFAULT,
  }: Pick<SoakRequest, "cycleCount" | "callerCount">,
  signal: AbortSignal,
): Promise<SoakResult> {
  const progress = await createProgress(process.stderr, { total: cycleCount, unit: "cycles" });
  const onProgress = (cycles: number): void =>
    progress.update(Math.min(cycles, cycleCount), fixture.id);
  const run = soak({ ...MEASURING, fixture, cycleCount, callerCount, signal, onProgress });
  return await run.finally(() => progress.stop());
}

process.exitCode = await main(process.argv.slice(2));
