import { type Script, script } from "./script.ts";
import { NOW_US } from "./script-parts.ts";

/**
 * Renews a shared holder's permits. KEYS: the sorted set of shared holders. ARGV: holderId, ttlMs,
 * units. Only with a further argument can permits be shortened. Returns '+', or '-' if the holder has no unexpired permit.
 */
export const RENEW_PERMITS: Script = script(`
local call, holders, id, ttlMs = redis.call, KEYS[1], ARGV[1], tonumber(ARGV[2])
${NOW_US.trim()}
local nowMs = math.floor(nowUs / 1000)
local leftMs = tonumber(call('ZSCORE', holders, id) or 0) - nowMs
if leftMs <= 0 then return '-' end
if not ARGV[4] then ttlMs = math.max(ttlMs, leftMs) end
call('PEXPIRE', holders, string.format('%.0f', math.max(call('PTTL', holders), ttlMs)))
local endsAt = string.format('%.0f', nowMs + ttlMs)
for i = 1, ARGV[3] do call('ZADD', holders, endsAt, i == 1 and id or id .. ':' .. i) end
return '+'`);

/**
 * Extends a lock key and never shortens it. KEYS: lock. ARGV: the required prefix of its value,
 * ttlMs. Returns '+', or '-' if the key is missing or has another prefix.
 */
export const EXTEND_LOCK: Script = script(`
local call, lock, prefix = redis.call, KEYS[1], ARGV[1]
if string.sub(call('GET', lock) or '', 1, #prefix) ~= prefix then return '-' end
call('PEXPIRE', lock, string.format('%.0f', math.max(call('PTTL', lock), tonumber(ARGV[2]))))
return '+'`);
