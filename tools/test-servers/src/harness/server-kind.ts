import type { ProgramKind } from "./program-kind.ts";

/** A program that can also run in a container. */
export interface ServerKind extends ProgramKind {
  /** The Docker image. */
  readonly image: string;
}
