import { KEY_AT } from "./routing.ts";
import { type Script, script } from "./script.ts";

/*
 * The record of held locks, from which a single server restores the locks that it has evicted. It is one sorted set without
 * a TTL, which the `volatile-*` policies never evict:
 *
 *   member        score
 *   "@replid"     -inf        the replication ID of the server that created the record
 *   ""            -counter    a copy of the fence counter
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
const HEADER_COUNT = 2;
/** One lock in this many starts a sweep. It is prime, because a server's clock may advance in steps. */
const SWEEP_INTERVAL = 61;
/** Every script sweeps if no token was issued for this long, as on a server that is full or rarely used. */
const QUIET_MS = 1_000;
/** Limits a sweep to about a millisecond of server time. A batch adds at most 200 members. */
const SWEEP_MEMBERS_MAX = 500;
/** The number of members from which the record's size is estimated. */
const SAMPLE_COUNT = 100;
/** What Redis allocates for a key or for a member of a sorted set, besides its text. */
const OVERHEAD_BYTES = 110;
/** The record may take a tenth of `maxmemory`, but at least this much, also where `maxmemory` is unknown. */
const BUDGET_BYTES_MIN = 1_000_000;
/** The most permits that one script copies, or counts for one lock. */
const PERMITS_MAX = 1_000;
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

/** Estimates from a sample the `capacity` of a record that has `count` members. It includes the permits of shared locks. */
export const CAPACITY: string = `
local capacity = math.huge
if count > ${SWEEP_MEMBERS_MAX} then
  local from, bytes = nowUs() % (count - ${SAMPLE_COUNT}), 0
  for _, member in ipairs(call('ZRANGE', record, from + 1, from + ${SAMPLE_COUNT})) do
    bytes = bytes + #member + ${OVERHEAD_BYTES}
    local shared = string.match(member, '^(%Z+)%z~')
    if shared then
      bytes = bytes + #shared + ${OVERHEAD_BYTES} * (1 + math.min(call('ZCARD', shared .. ':s'), ${PERMITS_MAX}))
    end
  end
  local budget = math.max((tonumber(info('memory', 'maxmemory')) or 0) / 10, ${BUDGET_BYTES_MIN})
  capacity = math.floor(budget * ${SAMPLE_COUNT} / bytes)
end`;

/**
 * Restores `lock`, whose key or permits are missing. An entry that must not be restored counts as a deletion, which UPDATE applies.
 *
 * On a server that has never evicted, a missing key was deleted. After a restart or a failover, which changes the
 * replication ID, the statistics no longer prove that. A shared lock whose permits are missing has ended if its key is
 * missing too. Otherwise they were evicted, and the lock gets a value that admits nobody.
 *
 * The ZREM changes nothing, but a full server accepts SET only from a script that has already written.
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
  before[lock] = hasKey or value
  if isLive and hasEvicted then
    call('ZREM', record, '-')
    call('SET', lock, hasKey and '-' .. value or value, hasKey and 'XX' or 'NX', 'PX', string.format('%.0f', leftMs))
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

/** Gives the permits of `lock` their TTL back. They have none while the lock is recorded, so that they cannot be evicted. */
const EXPIRE_PERMITS = `
if call('PTTL', lock .. ':s') == -1 then
  local endsAtMs = call('ZRANGE', lock .. ':s', -1, -1, 'WITHSCORES')[2]
  call('PEXPIRE', lock .. ':s', string.format('%.0f', endsAtMs - math.floor(nowUs() / 1000)))
end`;

/** Removes the TTL from the permits of the locks in `shared` by copying them, because the documented ACL has no PERSIST. */
const KEEP_PERMITS = `
local copiesLeft = ${PERMITS_MAX}
for i = 1, #shared do
  local permits = shared[i] .. ':s'
  if call('PTTL', permits) >= 0 and call('ZCARD', permits) <= copiesLeft then
    local scored = call('ZRANGE', permits, 0, -1, 'WITHSCORES')
    for at = 1, #scored, 2 do scored[at], scored[at + 1] = scored[at + 1], scored[at] end
    copiesLeft = copiesLeft - #scored / 2
    call('DEL', permits)
    call('ZADD', permits, unpack(scored))
  end
end`;

/** Defines `drop`, which removes members from the record. It only deletes, so it also works on a full server. */
const DROP = `
local function drop(members)
  for _, lock in ipairs(members) do
    if byte(lock, -1) == ${LOCK_END} then ${EXPIRE_PERMITS} end
  end
  if members[1] then call('ZREM', record, unpack(members)) end
end`;

/** Drops the whole record, a part per script. The first part has the copy of the counter, so the rest is never trusted again. */
const DISCARD = `
${DROP}
drop(call('ZRANGE', record, 0, ${SWEEP_MEMBERS_MAX - 1}))
call('SET', record, '', 'NX', 'PX', ${DISCARDED_MS})`;

/**
 * Drops the entries that have ended, and those that end last while the record exceeds its capacity. An empty record on a
 * quiet server is deleted, so that the policy is read again.
 */
const SWEEP = `
${DROP}
local first = call('ZRANGE', record, ${HEADER_COUNT}, ${HEADER_COUNT}, 'WITHSCORES')[2]
if first and tonumber(first) < timeUs then
  local scored, ended = call('ZRANGE', record, ${HEADER_COUNT}, ${HEADER_COUNT + SWEEP_MEMBERS_MAX - 1}, 'WITHSCORES'), {}
  for i = 2, #scored, 2 do
    if tonumber(scored[i]) >= timeUs then break end
    ended[i / 2] = scored[i - 1]
  end
  drop(ended)
end
local count = call('ZCARD', record)
${CAPACITY}
if count > capacity then drop(call('ZRANGE', record, -math.min(count - capacity, ${SWEEP_MEMBERS_MAX}), -1)) end
if isQuiet and count == ${HEADER_COUNT} then
  call('DEL', record)
  exists = false
end`;

/**
 * Applies the script's changes to the record. The first lock creates it, unless the policy is `noeviction`.
 *
 * The copy of the counter is written last. If a command fails before that, the next script discards the record.
 */
const UPDATE = `
local removed, added, shared, removedCount, addedCount = {}, {}, {}, 0, 0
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
  local isShared = value and byte(value) == ${SHARED}
  if isShared and endsAtUs then
    shared[#shared + 1] = lock
  elseif isShared or old and byte(old) == ${SHARED} then ${EXPIRE_PERMITS} end
end
if removedCount > 0 then call('ZREM', record, unpack(removed)) end
local isQuiet = time and timeUs - found[1] > ${QUIET_MS * 1_000}
if exists and time and (isQuiet or timeUs % ${SWEEP_INTERVAL} < #keys - 1) then ${SWEEP} end
if not exists then
  if addedCount == 0 then return end
  if info('memory', 'maxmemory_policy') == 'noeviction' then
    for _, lock in ipairs(shared) do ${EXPIRE_PERMITS} end
    return call('SET', record, '', 'PX', ${POLICY_MS})
  end
  added[#added + 1], added[#added + 2] = '-inf', '@' .. (info('replication', 'master_replid') or '')
end
${KEEP_PERMITS}
if counter ~= found[1] or not exists then added[#added + 1], added[#added + 2] = '-' .. counter, '' end
if added[1] then call('ZADD', record, unpack(added)) end`;

/**
 * Runs `run`, the original script. Requires the locals `fence` and `isRecording`. A client whose own locks are not recorded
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
local KEYS, keys, before, after, ends, hasEvicted = KEYS, {fence}, {}, {}, {}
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
  pcall(function() ${DISCARD} end)
else
  for i = 2, #keys do
    local lock, value = keys[i], found[i]
    before[lock] = value
    if exists and (not value or byte(value) == ${SHARED} and call('EXISTS', lock .. ':s') == 0) then ${RESTORE} end
  end
  ${WATCH}
  isDone, reply = pcall(run, {call = watching(call), pcall = watching(try), sha1hex = redis.sha1hex})
  pcall(function() ${UPDATE} end)
end
if isDone or type(reply) == 'table' then return reply end
if string.find(reply, '^%u+ ') then return {err = reply} end
error(reply, 0)`;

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
  forms[locals] ??= script(
    `local function run(redis)\n${original.text}\nend\nlocal fence, isRecording = ${locals}${WRAPPER}`,
  );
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
