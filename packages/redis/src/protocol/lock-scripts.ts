import { HEARTBEAT, JOIN_QUEUE } from "./queue-scripts.ts";
import { type Script, script } from "./script.ts";
import { SET_FENCE } from "./script-parts.ts";
import { ACQUIRE, BREAK, RELEASE, RELEASE_IN_DOUBT } from "./scripts.ts";
import { SHARE, SHARE_BEAT, UNSHARE } from "./share-scripts.ts";

/** The scripts that can issue a token, and therefore write the fence counter. */
export interface LockScripts {
  readonly acquire: Script;
  readonly joinQueue: Script;
  readonly heartbeat: Script;
  readonly release: Script;
  readonly releaseInDoubt: Script;
  readonly breakLock: Script;
  readonly share: Script;
  readonly unshare: Script;
  readonly shareBeat: Script;
}

/** The variants for one permanent counter shared by all names. */
const SHARED_FENCE: LockScripts = {
  acquire: ACQUIRE,
  joinQueue: JOIN_QUEUE,
  heartbeat: HEARTBEAT,
  release: RELEASE,
  releaseInDoubt: RELEASE_IN_DOUBT,
  breakLock: BREAK,
  share: SHARE,
  unshare: UNSHARE,
  shareBeat: SHARE_BEAT,
};

/**
 * Returns the scripts for a keyspace. With `fenceTtlMs`, each name's counter expires when the server's clock is that far
 * past its value, and tokens then continue from the clock. A counter that is ahead of the clock therefore lasts longer.
 */
export function lockScripts(fenceTtlMs: number | undefined): LockScripts {
  if (fenceTtlMs === undefined) return SHARED_FENCE;
  const ttl = `string.format('%.0f', (token - nowUs) / 1000 + ${fenceTtlMs})`;
  const expiring = SET_FENCE.replace(")", `, 'PX', ${ttl})`);
  const own = ({ text }: Script): Script => script(text.replaceAll(SET_FENCE, expiring));
  return {
    acquire: own(ACQUIRE),
    joinQueue: own(JOIN_QUEUE),
    heartbeat: own(HEARTBEAT),
    release: own(RELEASE),
    releaseInDoubt: own(RELEASE_IN_DOUBT),
    breakLock: own(BREAK),
    share: own(SHARE),
    unshare: own(UNSHARE),
    shareBeat: own(SHARE_BEAT),
  };
}

/** The incarnation of every lock that is not a string. */
export const OTHER_TYPE = "foreign";

/**
 * Returns the scripts for lock keys that another library may store as another type, such as Redisson's hash, on which
 * GET fails. An in-doubt release must still write its tombstone, and `breakLock` must match the lock.
 */
export function withOtherTypes(scripts: LockScripts): LockScripts {
  const read = "redis.call('GET', lock)";
  const readString = "redis.call('MGET', lock)[1]";
  const { releaseInDoubt, breakLock } = scripts;
  return {
    ...scripts,
    releaseInDoubt: script(releaseInDoubt.text.replace(read, readString)),
    breakLock: script(
      breakLock.text
        .replace(read, readString)
        .replace(
          "not value or incarnation(value)",
          `(value and incarnation(value) or '${OTHER_TYPE}')`,
        ),
    ),
  };
}
