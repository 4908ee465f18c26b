import type { Scenario } from "../harness/scenario.ts";
import { contended } from "./contended.ts";
import { crash } from "./crash.ts";
import { crossProcess } from "./cross-process.ts";
import { fairness } from "./fairness.ts";
import { garbage } from "./garbage.ts";
import { handoff } from "./handoff.ts";
import { holding } from "./holding.ts";
import { local } from "./local.ts";
import { loss } from "./loss.ts";
import { memberDown, memberHung } from "./member-fault.ts";
import { multiple } from "./multiple.ts";
import { packageScenario } from "./package.ts";
import { pause } from "./pause.ts";
import { polling } from "./polling.ts";
import { readers } from "./readers.ts";
import { semaphore } from "./semaphore.ts";
import { shell } from "./shell.ts";
import { uncontended } from "./uncontended.ts";
import { waiters } from "./waiters.ts";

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
