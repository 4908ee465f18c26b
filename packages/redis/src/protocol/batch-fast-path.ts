import { RELEASED, TAKEN } from "./script-parts.ts";

/**
 * The fast path for a typical batch: exclusive acquires of free locks and releases by their holders, with distinct names and
 * no waiters. It checks all items with two commands and releases with one, instead of running three or four
 * commands per item.
 *
 * Requires the Lua locals `letters` and `count`. `usual` returns exactly the replies that the individual scripts
 * would return. If the batch is not typical, it writes nothing and returns nil, and the items run one by one.
 */
export const BATCH_FAST_PATH: string = `
local function usual()
  if string.find(letters, '[^aur]') then return end
  local call, fence = redis.call, KEYS[1]
  local seen, free, read, holders = {}, {}, {fence}, {}
  local keysDone, argsDone, freeCount, readCount = 1, 1, 0, 1
  local first, last
  for i = 1, count do
    local letter, lock = string.byte(letters, i), KEYS[keysDone + 1]
    if seen[lock] then return end
    seen[lock] = true
    if letter == ${"r".charCodeAt(0)} then
      readCount, freeCount = readCount + 1, freeCount + 1
      read[readCount], holders[readCount], free[freeCount] = lock, ARGV[argsDone + 1], KEYS[keysDone + 2]
      keysDone, argsDone = keysDone + 3, argsDone + 1
    else
      free[freeCount + 1], free[freeCount + 2], free[freeCount + 3] = lock, KEYS[keysDone + 2], KEYS[keysDone + 3]
      keysDone, argsDone, freeCount = keysDone + 4, argsDone + 3, freeCount + 3
      if letter == ${"a".charCodeAt(0)} then
        argsDone = argsDone + 1
        local token = ARGV[argsDone]
        if last and not (last < token and #last == #token) then return end
        first, last = first or token, token
      end
    end
  end
  if call('EXISTS', unpack(free)) > 0 then return end
  local values = call('MGET', unpack(read))
  if first and not (values[1] and values[1] < first and #values[1] == #first) then return end
  for i = 2, readCount do
    local holder = holders[i]
    if not values[i] or string.sub(values[i], 1, #holder) ~= holder then return end
  end

  if readCount > 1 then call('DEL', unpack(read, 2)) end
  local raised = last and redis.pcall('SET', fence, last)
  local problem, replies = raised and raised.err, {}
  keysDone, argsDone = 1, 1
  for i = 1, count do
    local letter = string.byte(letters, i)
    if letter == ${"r".charCodeAt(0)} then
      replies[i] = ${RELEASED}
      keysDone, argsDone = keysDone + 3, argsDone + 1
    else
      local token = letter == ${"a".charCodeAt(0)} and ARGV[argsDone + 4] or ''
      local value = ARGV[argsDone + 1] .. token .. ARGV[argsDone + 3]
      local error = problem or redis.pcall('SET', KEYS[keysDone + 1], value, 'PX', ARGV[argsDone + 2]).err
      replies[i] = error and '!' .. error or ${TAKEN}
      keysDone, argsDone = keysDone + 4, argsDone + (letter == ${"a".charCodeAt(0)} and 4 or 3)
    end
  end
  return replies
end
local isDone, answers = pcall(usual)
if isDone and answers then return answers end`;
