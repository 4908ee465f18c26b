import type { ResultKey } from "../../harness/figures/outcome.ts";
import { type PlanItem, withLatency } from "../../harness/rounds/plan.ts";
import type { Scenario } from "../../harness/scenario.ts";
import { contended } from "../contended.ts";
import { crash } from "../crash.ts";
import { crossProcess } from "../cross-process.ts";
import { handoff } from "../handoff.ts";
import { multiple } from "../multiple.ts";
import { polling } from "../polling.ts";
import { readers } from "../readers.ts";
import { semaphore } from "../semaphore.ts";
import { shell } from "../shell.ts";
import { uncontended } from "../uncontended.ts";

/** A variant that the overview or the publishing run measures. */
export interface NamedVariant extends Omit<PlanItem, "strategies"> {
  readonly label: string;
}

/** About the round trip between two availability zones. */
const LATENCY_MS = 2;

export const oneCaller: NamedVariant = named("free lock", uncontended, "1 caller");
export const manyCallers: NamedVariant = named("64 free locks", uncontended, "64 callers");
export const contention: NamedVariant = named("contended lock", contended, "16 contenders");
export const noLocalHandoff: NamedVariant = named(
  "contended lock, no local hand-off",
  crossProcess,
  "no local",
);
export const onePerProcess: NamedVariant = named("one caller per process", crossProcess, "× 1 ");
export const oneWaiter: NamedVariant = named("hand-off to a waiter", handoff, "1 waiting");
export const permits: NamedVariant = named("semaphore of 8", semaphore, "8 places");
export const onlyReaders: NamedVariant = named("64 readers", readers, "no writer");
export const readersAndWriters: NamedVariant = named(
  "60 readers and 4 writers",
  readers,
  "a writer",
);
export const severalNames: NamedVariant = named("20 free names at once", multiple, "20 free");
export const crashedHolder: NamedVariant = named("crashed holder", crash, "ttl");
export const pollingCosts: NamedVariant = named("requests of a lease table", polling, "ttl");
export const command: NamedVariant = named("command line", shell, "npm");

/** The same variant with added latency. */
export function distant(base: NamedVariant): NamedVariant {
  const delayed = withLatency({ ...base, strategies: [] }, LATENCY_MS);
  return { ...delayed, label: `${base.label}, ${LATENCY_MS} ms latency` };
}

/** Whether a result or a noise control was measured in this variant. */
export function isOf(
  key: ResultKey,
  { scenario, variant }: Pick<NamedVariant, "scenario" | "variant">,
): boolean {
  return key.scenario === scenario.id && key.variant === variant.title;
}

function named(label: string, scenario: Scenario, titlePart: string): NamedVariant {
  const variant = scenario.variants.find(({ title }) => title.includes(titlePart));
  if (variant === undefined) throw new RangeError(`${scenario.id} has no variant "${titlePart}"`);
  return { label, scenario, variant };
}
