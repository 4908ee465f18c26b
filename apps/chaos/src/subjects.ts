import type { Subject } from "./subject.ts";
import { holdfast, holdfastThread } from "./subjects/holdfast.ts";
import { peers } from "./subjects/peers.ts";

/** Holdfast, followed by the other libraries that `--peer` accepts. */
export const subjects: readonly Subject[] = [holdfast, holdfastThread, ...peers];
