import { ClientSteps } from "./client-steps.ts";
import { eventActions } from "./event-actions.ts";
import type { Model } from "./explore.ts";
import { Invariants } from "./invariants.ts";
import { Layout, MEMBERS } from "./layout.ts";
import { MemberSteps } from "./member-steps.ts";
import { messageActions } from "./message-actions.ts";
import { NormalForm } from "./normal-form.ts";
import type { Rules } from "./rules.ts";
import type { Scope } from "./scope.ts";

/**
 * Models one lock on a quorum of three members.
 *
 * The model has no clock. Deadlines can pass at any moment, in the order in which their requests were sent. The lock of
 * an active attempt expires only after all deadlines that count from requests sent before the member set its TTL. The
 * real protocol ensures this by counting validity from the send and allowing for drift.
 *
 * Only the simulation covers five members, several names, partial data loss, the expiry of tombstones and counters,
 * local hand-offs and tickets. The model does not cover an even number of members.
 */
export function quorumModel(scope: Scope, rules: Rules): Model {
  const layout = new Layout(scope);
  const client = new ClientSteps(layout, rules);
  const member = new MemberSteps(layout, rules);
  const parts = { scope, rules, layout, client, member };
  const form = new NormalForm(parts);
  const invariants = new Invariants(parts);
  return {
    fieldCount: layout.fieldCount,
    actions: [...eventActions(parts), ...layout.attempts.flatMap((a) => messageActions(parts, a))],
    start: (state) => {
      for (const m of MEMBERS) state[layout.fence(m)] = scope.fences[m] ?? 0;
    },
    names: () => ({ clients: ["A", "B", "C"], members: ["member 1", "member 2", "member 3"] }),
    normalize: (state, names) => form.apply(state, names),
    violation: (state) => invariants.violated(state),
  };
}
