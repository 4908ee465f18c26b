import { REPEAT } from "./batch-script.ts";
import { mint, NOW_US, RELEASED, TAKEN } from "./script-parts.ts";

/**
 * The fast path for a typical batch: exclusive acquires of free locks and releases by their holders, with distinct names and
 * no waiters. It checks all items with two commands, issues their tokens with two and releases with one, instead of
 * running three to five commands per item.
 *
 * Requires the Lua local `letters`. `usual` returns exactly the replies that the individual scripts
 * would return. If the batch is not typical, it writes nothing and returns nil, and the items run one by one.
 *
 * A token is formatted as two integers, which is faster than '%.0f' and also fits a 32-bit server.
 */
export const BATCH_FAST_PATH: string = `
local function usual()
  if string.find(letters, '[^aur${REPEAT}]') then return end
  local call, fence = redis.call, KEYS[1]
  local seen, free, read, holders = {}, {}, {fence}, {}
  local k, a, freeCount, readCount, tokenCount = 1, 1, 0, 1, 0
  for letter, repeats in string.gmatch(letters, '(%a)(%${REPEAT}*)') do
    if letter ~= 'r' then a = a + 2 end
    if letter == 'a' then tokenCount = tokenCount + 1 + #repeats end
    for _ = 0, #repeats do
      local lock = KEYS[k + 1]
      if seen[lock] then return end
      seen[lock], a = true, a + 1
      if letter == 'r' then
        readCount, freeCount = readCount + 1, freeCount + 1
        read[readCount], holders[readCount], free[freeCount] = lock, ARGV[a], KEYS[k + 2]
        k = k + 3
      else
        free[freeCount + 1], free[freeCount + 2], free[freeCount + 3] = lock, KEYS[k + 2], KEYS[k + 3]
        k, freeCount = k + 4, freeCount + 3
      end
    end
  end
  if call('EXISTS', unpack(free)) > 0 then return end
  local values = call('MGET', unpack(read))
  for i = 2, readCount do
    local holder = holders[i]
    if not values[i] or string.sub(values[i], 1, #holder) ~= holder then return end
  end
  local last = values[1]
  if tokenCount > 0 then
    ${NOW_US.trim()}
    ${mint("tokenCount").trim()}
    last = token - tokenCount
  end

  if readCount > 1 then call('DEL', unpack(read, 2)) end
  local replies, i = {}, 0
  k, a = 1, 1
  for letter, repeats in string.gmatch(letters, '(%a)(%${REPEAT}*)') do
    local ttlMs, tail = ARGV[a + 1], ARGV[a + 2]
    if letter ~= 'r' then a = a + 2 end
    for _ = 0, #repeats do
      i, a = i + 1, a + 1
      if letter == 'r' then
        replies[i], k = ${RELEASED}, k + 3
      else
        local token = ''
        if letter == 'a' then
          last = last + 1
          token = string.format('%d%08d', (last - last % 1e8) / 1e8, last % 1e8)
        end
        local problem = redis.pcall('SET', KEYS[k + 1], ARGV[a] .. token .. tail, 'PX', ttlMs).err
        replies[i], k = problem and '!' .. problem or letter == 'u' and ${TAKEN} or '+' .. token, k + 4
      end
    end
  end
  return replies
end
local isDone, answers = pcall(usual)
if isDone and answers and not answers.err then return answers end`;
