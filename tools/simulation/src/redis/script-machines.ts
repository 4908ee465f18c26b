import {
  ACQUIRE,
  ACQUIRE_AS_MEMBER,
  ACQUIRE_UNFENCED,
  BATCH,
  BATCH_AS_MEMBER,
  BREAK,
  HEARTBEAT,
  INSPECT,
  JOIN,
  JOIN_QUEUE,
  RELEASE,
  RELEASE_IN_DOUBT,
  RENEW,
  RENEW_AND_RAISE,
  type Script,
  SHARE,
  SHARE_AS_MEMBER,
  SHARE_BEAT,
  UNSHARE,
} from "@holdfast/redis/scripts";
import { acquire, acquireAsMember, acquireUnfenced } from "./acquire-machines.ts";
import { batch, batchAsMember } from "./batch-machine.ts";
import { breakLock, inspect } from "./inspect-machines.ts";
import { join } from "./join-machine.ts";
import { heartbeat, joinQueue } from "./queue-machines.ts";
import { release, releaseInDoubt } from "./release-machines.ts";
import { renew, renewAndRaise } from "./renew-machines.ts";
import type { ScriptMachine } from "./script-machine.ts";
import { share, shareAsMember, shareBeat, unshare } from "./share-machines.ts";

/** A real script, what it does, and the hash of the text that this was written after. */
export interface KnownScript {
  readonly script: Script;
  readonly machine: ScriptMachine;
  /** Of another text, a test fails: compare the two anew, then write the new hash here. */
  readonly writtenAfter: string;
}

/** Every script that the provider sends. */
export const knownScripts: readonly KnownScript[] = [
  { script: ACQUIRE, machine: acquire, writtenAfter: "a1d9f5492e99cb767d4ff4a50c28bfb8e2d6e7ea" },
  {
    script: ACQUIRE_UNFENCED,
    machine: acquireUnfenced,
    writtenAfter: "8ea6fbddd1bdc5a308aab707c3ce4ec04c8dd342",
  },
  {
    script: ACQUIRE_AS_MEMBER,
    machine: acquireAsMember,
    writtenAfter: "1a4187ef9743bd54c89763996195eafd58c19dc6",
  },
  {
    script: JOIN_QUEUE,
    machine: joinQueue,
    writtenAfter: "631c7b5e04908507451863351b1b9cf0f5ed0519",
  },
  {
    script: HEARTBEAT,
    machine: heartbeat,
    writtenAfter: "d6770edd031ba63178a59cb6299423de5e9c41cc",
  },
  { script: JOIN, machine: join, writtenAfter: "de5afe8dd5661b13be835386a360e70cb8bbe01d" },
  {
    script: SHARE_AS_MEMBER,
    machine: shareAsMember,
    writtenAfter: "a69a578999337dcb1275627a7f82b3bd9e916394",
  },
  { script: RELEASE, machine: release, writtenAfter: "542158be54f5a83b9e9744cc63f7c9e263d47297" },
  {
    script: RELEASE_IN_DOUBT,
    machine: releaseInDoubt,
    writtenAfter: "6c56b10bb2d14fa8dc2490326f3e0aac3e9e68a0",
  },
  { script: RENEW, machine: renew, writtenAfter: "8cbd94a04fe0c2ab65aca28a69aa3b283bd17aa9" },
  {
    script: RENEW_AND_RAISE,
    machine: renewAndRaise,
    writtenAfter: "f82afd5114fb1793cd185c1ad54a28b03ab94501",
  },
  { script: BATCH, machine: batch, writtenAfter: "f51d47252d8104aa29e7ab25a220e8024918ab11" },
  {
    script: BATCH_AS_MEMBER,
    machine: batchAsMember,
    writtenAfter: "fe305fa779df0a29c468bc2e1b8f7cfb2700cc5e",
  },
  { script: INSPECT, machine: inspect, writtenAfter: "491d5de74e31699a8c9a0eabe23d6a14e08aa64c" },
  { script: SHARE, machine: share, writtenAfter: "dd4fe2a3a0f2e82b25e8a1c43f346bfb0f0914eb" },
  { script: UNSHARE, machine: unshare, writtenAfter: "15f4ab1d9ea8f01c8037162799b4753286a88674" },
  {
    script: SHARE_BEAT,
    machine: shareBeat,
    writtenAfter: "d67fcb6b0879266c63d7124115f47f120684fd7d",
  },
  { script: BREAK, machine: breakLock, writtenAfter: "11bfce4855782cb3dbca7811b9d11dc024c722e0" },
];
