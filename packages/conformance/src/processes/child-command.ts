import type { Ticket } from "@holdfast/core";

/** A command for a child process. Commands and responses are plain JSON. */
export type ChildCommand =
  /** Waits for the lock and keeps it. */
  | {
      readonly do: "acquire";
      readonly name: string;
      readonly ttlMs: number;
      readonly waitMs: number;
    }
  /** Makes a single attempt, and releases the lock if it is granted. */
  | { readonly do: "try"; readonly name: string }
  /** Reports the state of the lease synchronously. */
  | { readonly do: "check" }
  | { readonly do: "release" }
  | { readonly do: "detach" }
  | { readonly do: "adopt"; readonly ticket: Ticket; readonly hold: string }
  /** Increments the number in a file under the lock, `rounds` times, pausing between read and write. */
  | {
      readonly do: "count";
      readonly name: string;
      readonly ttlMs: number;
      readonly rounds: number;
      readonly file: string;
    }
  /** Starts a `once` job that never finishes. */
  | {
      readonly do: "once";
      readonly name: string;
      readonly ttlMs: number;
      readonly everyMs: number;
    }
  | { readonly do: "close" };

/** The state of the child's lease. Tokens are decimal strings, because JSON has no bigint. */
export interface ChildLease {
  readonly fencingToken?: string;
  /** The code that `assertValid` threw, before any timer of the child could run. */
  readonly assertValid?: string;
  readonly isAborted: boolean;
  readonly why?: string;
  readonly ticket?: Ticket;
  /** The history id of the acquisition that was detached. */
  readonly hold?: string;
  readonly outcome?: string;
}

/** A command, with an id that matches it to its response. */
export interface ChildRequest {
  readonly number: number;
  readonly command: ChildCommand;
}

export type ChildAnswer =
  | { readonly number: number; readonly lease: ChildLease }
  | { readonly number: number; readonly error: string };
