import type { TimeLimit } from "@holdfast/core/provider";
import type { Gates } from "./gates.ts";
import type { WaiterGroup } from "./waiter-group.ts";
import type { Turn, WaiterSession } from "./waiter-session.ts";

interface SliceHost {
  readonly gates: Gates;
  readonly answers: TimeLimit;
  /** Whether other local requests are waiting for a session. */
  hasBacklog(): boolean;
  /** Whether the sessions that are being opened do not suffice for those requests. */
  isShortOfSessions(): boolean;
}

/** A blocked statement holds back vacuum, so a long wait is split into slices of this length. */
const SLICE_MS = 60_000;
/** The slice length while other local requests are waiting for a session. */
const SLICE_SHARED_MS = 2_000;

/** Waits slice by slice until the lock is granted, the group gives up, or the backlog needs the session. */
export async function waitInSlices(
  waiter: WaiterSession,
  group: WaiterGroup,
  { gates, answers, hasBacklog, isShortOfSessions }: SliceHost,
): Promise<Turn> {
  const { lock: wanted, classMs, parking } = group;
  const isOver = (): boolean => group.isOver;
  const needsFullTtl = (): boolean => group.waits.some(({ lock }) => !lock.renewable);
  const closeGate = (): Promise<void> => answers.within(gates.close(group.waits), () => undefined);
  const turnOf = (sliceMs: number): Promise<Turn> => {
    const hasGate = gates.isOwner(wanted);
    return waiter.turn({ wanted, classMs, sliceMs, hasGate, isOver, needsFullTtl });
  };
  const queueOrPark = async (): Promise<Turn> => {
    const turn = await turnOf(hasBacklog() ? SLICE_SHARED_MS : SLICE_MS);
    if (turn.status === "granted" || parking.state !== "due") return turn;
    for (const wait of group.waits) gates.open(wait);
    const shouldLeave = (): boolean => group.isOver || isShortOfSessions();
    return await parking.run({ waiter, shouldLeave, turn: turnOf });
  };
  // Readers that queue behind a short slice would be granted as soon as it ends.
  if (hasBacklog()) await closeGate();
  for (;;) {
    const turn = await queueOrPark();
    if (turn.status === "granted") return turn;
    // Close the gate before queueing again, or readers would overtake at the end of every slice.
    if (!turn.isNext) await closeGate();
    // A session at the head of a semaphore's queue continues, to keep its position.
    if (!turn.isNext && (group.isOver || hasBacklog())) return turn;
  }
}
