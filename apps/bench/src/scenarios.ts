import type { Scenario } from "./scenario.ts";
import { contended } from "./scenarios/contended.ts";
import { crash } from "./scenarios/crash.ts";
import { crossProcess } from "./scenarios/cross-process.ts";
import { fairness } from "./scenarios/fairness.ts";
import { garbage } from "./scenarios/garbage.ts";
import { handoff } from "./scenarios/handoff.ts";
import { holding } from "./scenarios/holding.ts";
import { local } from "./scenarios/local.ts";
import { loss } from "./scenarios/loss.ts";
import { memberDown, memberHung } from "./scenarios/member-fault.ts";
import { multiple } from "./scenarios/multiple.ts";
import { packageScenario } from "./scenarios/package.ts";
import { pause } from "./scenarios/pause.ts";
import { polling } from "./scenarios/polling.ts";
import { readers } from "./scenarios/readers.ts";
import { semaphore } from "./scenarios/semaphore.ts";
import { shell } from "./scenarios/shell.ts";
import { uncontended } from "./scenarios/uncontended.ts";
import { waiters } from "./scenarios/waiters.ts";

/** All scenarios, in the order in which they run. */
export const scenarios: readonly Scenario[] = [
  uncontended,
  contended,
  handoff,
  local,
  crossProcess,
  fairness,
  semaphore,
  readers,
  multiple,
  holding,
  garbage,
  crash,
  polling,
  pause,
  loss,
  memberDown,
  memberHung,
  waiters,
  packageScenario,
  shell,
];
