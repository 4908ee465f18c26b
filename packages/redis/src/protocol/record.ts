import { KEY_AT } from "./routing.ts";
import { type Script, script } from "./script.ts";

/*
 * The record of held locks, from which a single server restores the locks that it has evicted. It is one sorted set without
 * a TTL, which the `volatile-*` policies never evict:
 *
 *   member        score
 *   "@replid"     -inf        the replication ID of the server that created the record
 *   ""            -counter    a copy of the fence counter
 *   "#"           -1e12 - n   n is the number of permits that have no TTL, because their locks are recorded
 *   "key"         endsAtUs    a lock
 *   "key\0value"  endsAtUs    its value, which the equal score places directly after it
 *
 * Every script runs inside the wrapper of this file, and is otherwise unchanged. A restored lock is safe for three reasons:
 *
 * 1. A script reaches Redis only through WATCH, so UPDATE sees each change of a lock and replaces or removes its entry in the
 *    same atomic step. An entry therefore names the lock's latest holder, and ends when that holder's key would.
 * 2. UPDATE also copies the counter. A grant or renewal by a client without this wrapper changes only the counter. The two
 *    then differ, and the record is discarded before anything is restored from it.
 * 3. Only locks with a token are recorded, and only for holders whose release will pass through this wrapper.
 */

/** The record's key is the fence counter's key with this suffix. */
export const RECORD_SUFFIX = ":held";
/** Ends the channel of a waiter whose locks are recorded, so that the script which grants it a lock can tell. */
export const RECORDED_INBOX = ":r";

/** The first byte of a shared lock's value, "~". */
const SHARED = 126;
/** The last byte of a lock's key, "}". No other key of a script ends with it. */
const LOCK_END = 125;
/** The number of members before the first lock. */
const HEADER_COUNT = 3;
/** The score of "#" without permits. It keeps that member in the header even if permits were changed by hand. */
const NO_PERMITS = "-1000000000000";
/** One lock or permit in this many starts a sweep. It is prime, because a server's clock may advance in steps. */
const SWEEP_INTERVAL = 61;
/** Every script sweeps if no token was issued for this long, as on a server that is full or rarely used. */
const QUIET_MS = 1_000;
/** Dropping this many members takes about a millisecond. A sweep raises the limit by the number that its script added. */
const SWEEP_MEMBERS_MAX = 500;
/** The number of evenly spaced entries from which the record's size is estimated. */
const SAMPLE_COUNT = 16;
/** What Redis allocates for a key or for a member of a sorted set, besides its text. */
const OVERHEAD_BYTES = 110;
const PERMIT_BYTES = OVERHEAD_BYTES + 30;
/** The record may take a tenth of `maxmemory`, but always this much. */
const BUDGET_BYTES_MIN = 100_000;
/** Assumed where the server does not report its `maxmemory`. The smallest hosted plans have about this much. */
const ASSUMED_MEMORY_BYTES = 25_000_000;
/** Limits the permits that one script copies to about a millisecond of server time. */
const COPIED_PERMITS_MAX = 1_000;
/** How long a server counts as unable to evict, before a script reads its policy again. */
const POLICY_MS = 1_000;
/** How long a discarded record stays off. Beside busy clients without the wrapper, the server then has almost no entries. */
const DISCARDED_MS = 10_000;

/** Defines `nowUs`, which reads the clock once, and `info`, which returns nil if the server or the ACL withholds the field. */
export const SERVER: string = `
local call, try, byte, time, timeUs = redis.call, redis.pcall, string.byte
local function nowUs()
  if not time then
    time = call('TIME')
    timeUs = time[1] * 1000000 + time[2]
  end
  return timeUs
end
local function info(section, field)
  local text = try('INFO', section)
  return type(text) == 'string' and string.match(text, '\\n' .. field .. ':([^\\r]*)') or nil
end`;

/** Whether the record's copy equals the local `counter`. */
export const IS_CURRENT = "(tonumber(try('ZSCORE', record, '')) or 1) == -(tonumber(counter) or 0)";

/** Estimates the `bytes` of a record with `count` members, including its permits, and reads its `budget`. */
export const SIZE: string = `
local bytes, entryCount = (${NO_PERMITS} - call('ZSCORE', record, '#')) * ${PERMIT_BYTES}, count - ${HEADER_COUNT}
local sampleCount = math.min(math.floor(entryCount / 2), ${SAMPLE_COUNT})
for i = 0, sampleCount - 1 do
  local rank = ${HEADER_COUNT} + math.floor(entryCount * i / sampleCount)
  local pair = table.concat(call('ZRANGE', record, rank, rank + 1))
  bytes = bytes + (#pair / 2 + ${OVERHEAD_BYTES}) * entryCount / sampleCount
end
local budget = ${BUDGET_BYTES_MIN}
if bytes > budget / 2 then
  local limit = tonumber(info('memory', 'maxmemory')) or ${ASSUMED_MEMORY_BYTES}
  budget = limit == 0 and math.huge or math.max(budget, limit / 10)
end`;

/**
 * Restores `lock`, whose key or permits are missing. An entry that must not be restored counts as a deletion, which UPDATE applies.
 * An entry whose value was dropped by a sweep is treated as a shared lock, because the lock may still have permits.
 *
 * On a server that has never evicted, a missing key was deleted. After a restart or a failover, which changes the
 * replication ID, the statistics no longer prove that. A shared lock whose permits are missing has ended if its key is
 * missing too. Otherwise they were evicted, and the lock gets a value that admits nobody.
 *
 * The ZREM changes nothing, but a full server accepts SET only from a script that has already written. A script that only
 * reads also works on a replica and for a user who may not write, where it does not see an evicted lock.
 */
const RESTORE = `
local rank = try('ZRANK', record, lock)
if type(rank) == 'number' then
  local _, endsAtUs, member, score = unpack(call('ZRANGE', record, rank, rank + 1, 'WITHSCORES'))
  local value = score == endsAtUs and string.sub(member, 1, #lock + 1) == lock .. '\\0' and string.sub(member, #lock + 2)
  local leftMs, hasKey = math.floor((endsAtUs - nowUs()) / 1000), before[lock]
  local isLive = value and leftMs >= 1 and (hasKey or byte(value) ~= ${SHARED} or call('EXISTS', lock .. ':s') == 1)
  if isLive and hasEvicted == nil then
    hasEvicted = info('stats', 'evicted_keys') ~= '0'
      or not call('ZSCORE', record, '@' .. (info('replication', 'master_replid') or 'unknown'))
  end
  before[lock] = hasKey or value or '~'
  if isLive and hasEvicted then
    local write = isReading and try or call
    write('ZREM', record, '-')
    write('SET', lock, hasKey and '-' .. value or value, hasKey and 'XX' or 'NX', 'PX', string.format('%.0f', leftMs))
  elseif not hasKey then
    after[lock] = false
  end
end`;

/**
 * Defines `watching`, which returns a replacement for `redis.call` or `redis.pcall`. It notes the script's writes: `counter`,
 * and for each changed lock its value in `after` (false if deleted) and, if it is to be recorded, its end in `ends`.
 * `record.test.ts` verifies that no script has another command that could change a string.
 *
 * Permits that have no TTL get none here, because UPDATE decides that. A message that is not empty announces the grant that was
 * just stored, so its channel identifies the new holder.
 */
const WATCH = `
local latest, latestMs, latestEnd
local function watching(send)
  return function(name, key, ...)
    if name == 'TIME' then return nowUs() and time end
    local isExpiry = name == 'PEXPIRE'
    if isExpiry and string.sub(key, -2) == ':s' and after[string.sub(key, 1, -3)] and call('PTTL', key) == -1 then
      return 1
    end
    local reply = send(name, key, ...)
    if name == 'SET' and reply and reply.ok or isExpiry and reply == 1 then
      if before[key] ~= nil then
        local ms = select(-1, ...)
        if ms ~= latestMs then latestMs, latestEnd = ms, tonumber(ms) > 0 and string.format('%.0f', nowUs() + ms * 1000) end
        local value, hasToken = ..., true
        if isExpiry then
          value = after[key] or before[key]
          hasToken = value and string.find(value, '^[^:]*:%d')
        end
        latest, after[key], ends[key] = key, latestEnd and value, isRecording and hasToken and latestEnd
      elseif key == fence and not isExpiry then
        counter = ...
      end
    elseif name == 'DEL' and type(reply) == 'number' then
      for _, deleted in ipairs({key, ...}) do
        if before[deleted] ~= nil then after[deleted] = false end
      end
    elseif name == 'PUBLISH' and ... ~= '' then
      ends[latest] = string.sub(key, -${RECORDED_INBOX.length}) == '${RECORDED_INBOX}' and latestEnd
    end
    return reply
  end
end`;

/** The number of permits of `lock` that have no TTL. */
const KEPT_PERMITS = "(call('PTTL', lock .. ':s') == -1 and call('ZCARD', lock .. ':s') or 0)";

/** Restores the TTL of the permits of `lock`. The TTL is at least 1 ms, because deleting many large sets would block the server. */
const EXPIRE_PERMITS = `
local endsAtMs = call('ZRANGE', lock .. ':s', -1, -1, 'WITHSCORES')[2]
call('PEXPIRE', lock .. ':s', string.format('%.0f', math.max(1, endsAtMs - math.floor(nowUs() / 1000))))`;

/**
 * Permits have no TTL exactly while their lock is recorded, so that they cannot be evicted. A TTL is removed by copying the
 * set, because the documented ACL has no PERSIST. Sets `newPermits` to the change in the number of such permits.
 */
const UPDATE_PERMITS = `
local newPermits, copiesLeft = 0, ${COPIED_PERMITS_MAX}
for lock, keptBefore in pairs(permits) do
  local key, value, kept = lock .. ':s', after[lock], ${KEPT_PERMITS}
  local isRecorded = exists and value and byte(value) == ${SHARED} and ends[lock]
  if kept > 0 and value ~= nil and not isRecorded then
    ${EXPIRE_PERMITS}
    kept = 0
  elseif kept == 0 and isRecorded and call('ZCARD', key) <= copiesLeft then
    local scored = call('ZRANGE', key, 0, -1, 'WITHSCORES')
    for at = 1, #scored, 2 do scored[at], scored[at + 1] = scored[at + 1], scored[at] end
    kept, copiesLeft = #scored / 2, copiesLeft - #scored / 2
    if call('DEL', key) == 1 then call('ZADD', key, unpack(scored)) end
  end
  newPermits = newPermits + kept - keptBefore
end`;

/**
 * Defines `drop`, which removes members from the record, the last first, until it has freed `bytes`. Its first write only
 * deletes, so it also works on a full server.
 */
const DROP = `
local function drop(members, bytes)
  local from, permitCount = #members + 1, 0
  while from > 1 and bytes > 0 do
    from = from - 1
    local lock = members[from]
    local kept = byte(lock, -1) == ${LOCK_END} and ${KEPT_PERMITS} or 0
    if kept > 0 then ${EXPIRE_PERMITS} end
    bytes, permitCount = bytes - #lock - ${OVERHEAD_BYTES} - kept * ${PERMIT_BYTES}, permitCount + kept
  end
  if from <= #members then call('ZREM', record, unpack(members, from)) end
  if permitCount > 0 then call('ZADD', record, 'XX', 'INCR', permitCount, '#') end
end`;

/** Drops the whole record, a part per script. The first part has the copy of the counter, so the rest is never trusted again. */
const DISCARD = `
drop(call('ZRANGE', record, 0, ${SWEEP_MEMBERS_MAX - 1}), math.huge)
call('SET', record, '', 'NX', 'PX', ${DISCARDED_MS})`;

/**
 * Drops the entries that have ended, and those that end last while the record exceeds its budget. After a change to
 * `noeviction`, the record goes once it has no earlier entry, whose key could have been evicted.
 */
const SWEEP = `
${DROP}
local dropMax = ${SWEEP_MEMBERS_MAX} + addedCount / 2
local first = call('ZRANGE', record, ${HEADER_COUNT}, ${HEADER_COUNT}, 'WITHSCORES')[2]
if first and tonumber(first) < timeUs then
  local scored, ended = call('ZRANGE', record, ${HEADER_COUNT}, ${HEADER_COUNT - 1} + dropMax, 'WITHSCORES'), {}
  for i = 2, #scored, 2 do
    if tonumber(scored[i]) >= timeUs then break end
    ended[i / 2] = scored[i - 1]
  end
  drop(ended, math.huge)
  -- Entries that have ended must not displace live ones.
  if #ended == dropMax then return end
end
local count = call('ZCARD', record)
if isQuiet and count == ${HEADER_COUNT} + addedCount / 2 and info('memory', 'maxmemory_policy') == 'noeviction' then
  drop(call('ZRANGE', record, 0, -1), math.huge)
  return call('SET', record, '', 'PX', ${POLICY_MS})
end
${SIZE}
if bytes > budget then drop(call('ZRANGE', record, -math.min(entryCount, dropMax), -1), bytes - budget) end`;

/**
 * Applies the script's changes to the record. The first lock creates it, unless the policy is `noeviction`.
 *
 * The copy of the counter is written after every other change. If a command fails before that, the next script discards the record.
 */
const UPDATE = `
local removed, added, removedCount, addedCount = {}, {}, 0, 0
for lock, value in pairs(after) do
  local old, endsAtUs = before[lock], value and ends[lock]
  if old and not (endsAtUs and value == old) then
    removed[removedCount + 1], removed[removedCount + 2] = lock, lock .. '\\0' .. old
    removedCount = removedCount + 2
  end
  if endsAtUs then
    added[addedCount + 1], added[addedCount + 2] = endsAtUs, lock
    added[addedCount + 3], added[addedCount + 4] = endsAtUs, lock .. '\\0' .. value
    addedCount = addedCount + 4
  end
  if value and byte(value) == ${SHARED} then permits[lock] = permits[lock] or 0 end
end
if removedCount > 0 then call('ZREM', record, unpack(removed)) end
if not exists and addedCount > 0 then
  exists = info('memory', 'maxmemory_policy') ~= 'noeviction'
  if exists then
    call('ZADD', record, '-inf', '@' .. (info('replication', 'master_replid') or ''), '-' .. found[1], '', '${NO_PERMITS}', '#')
  else
    call('SET', record, '', 'PX', ${POLICY_MS})
  end
end
${UPDATE_PERMITS}
if not exists then return end
if newPermits ~= 0 then call('ZADD', record, 'INCR', -newPermits, '#') end
if counter ~= found[1] then added[addedCount + 1], added[addedCount + 2] = '-' .. counter, '' end
if added[1] then call('ZADD', record, unpack(added)) end
local isQuiet = time and timeUs - found[1] > ${QUIET_MS * 1_000}
if isQuiet or time and timeUs % ${SWEEP_INTERVAL} < #keys - 1 + math.max(newPermits, 0) then ${SWEEP} end`;

/**
 * Runs `run`, the original script. Requires the locals `fence`, `isRecording` and `isReading`. A client whose own locks are not recorded
 * still restores locks, removes entries and copies the counter. The steps are blocks instead of functions, because Redis would
 * create every function anew in each call.
 *
 * The record's key is not declared, so that a server or an ACL that denies it rejects only its own commands. While the record
 * is off, that key is a string with a TTL.
 *
 * An error of the script must not skip the update, and is then returned as the script would have returned it.
 */
const WRAPPER = `
local record = fence .. '${RECORD_SUFFIX}'
local state = redis.pcall('PTTL', record)
local exists = state == -1
if not (exists or state == -2 and isRecording) then return run(redis) end
${SERVER}
local KEYS, keys, before, after, ends, permits, hasEvicted = KEYS, {fence}, {}, {}, {}, {}
for i = 1, #KEYS do
  local key = KEYS[i]
  if byte(key, -1) == ${LOCK_END} and before[key] == nil then keys[#keys + 1], before[key] = key, false end
end
local found = try('MGET', unpack(keys))
if found.err then return run(redis) end
found[1] = found[1] or '0'
local counter, isDone, reply = found[1]
if exists and not (${IS_CURRENT}) then
  isDone, reply = pcall(run, redis)
  pcall(function() ${DROP} ${DISCARD} end)
else
  for i = 2, #keys do
    local lock, value = keys[i], found[i]
    before[lock] = value
    if exists and (not value or byte(value) == ${SHARED} and call('EXISTS', lock .. ':s') == 0) then ${RESTORE} end
    if before[lock] and byte(before[lock]) == ${SHARED} then permits[lock] = exists and ${KEPT_PERMITS} or 0 end
  end
  ${WATCH}
  isDone, reply = pcall(run, {call = watching(call), pcall = watching(try), sha1hex = redis.sha1hex})
  pcall(function() ${UPDATE} end)
end
if isDone or type(reply) == 'table' then return reply end
if string.find(reply, '^%u+ ') then return {err = reply} end
error(reply, 0)`;

const WRITES = /'(SET|PEXPIRE|DEL)'/;

/** The wrapped forms of each script, by the Lua values of `fence` and `isRecording`. */
const variants = new WeakMap<Script, Record<string, Script>>();

/** Returns the script inside the wrapper that keeps the record. `fenceAt` is the counter's position in KEYS, in Lua. */
export function recordingVariant(original: Script, isRecording = true, fenceAt = "1"): Script {
  let forms = variants.get(original);
  if (forms === undefined) {
    forms = {};
    variants.set(original, forms);
  }
  const locals = `KEYS[${fenceAt}], ${isRecording}`;
  forms[locals] ??= script(`
local function run(redis)
${original.text}
end
local fence, isRecording, isReading = ${locals}, ${!WRITES.test(original.text)}
${WRAPPER}`);
  return forms[locals];
}

/** A client's part in the record of its server. */
export interface RecordUse {
  /** The key of the fence counter. */
  readonly fence: string;
  /** Whether the client's own locks are recorded. */
  readonly isRecording: boolean;
}

/** Makes a script's command keep the record. Only with `lockPrefix` is the counter not its first key, or not among its keys. */
export function recorded(
  command: string[],
  original: Script,
  { fence, isRecording }: RecordUse,
): { readonly command: string[]; readonly script: Script } {
  const [position, keyCount] = [
    command.indexOf(fence, KEY_AT) - KEY_AT + 1,
    Number(command[KEY_AT - 1]),
  ];
  if (position < 1 || position > keyCount) return { command, script: original };
  const variant = recordingVariant(original, isRecording, position > 2 ? "#KEYS" : `${position}`);
  return {
    command: command.with(1, command[0] === "eval" ? variant.text : variant.sha),
    script: variant,
  };
}
