// The Lua scripts that run in Redis. The server runs each script atomically: no other command runs in between.
//
// Scripts that need the time use the server's clock, so the clocks of the members may differ. Times are in milliseconds
// since the epoch.

const now = `
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
`

/**
 * Runs all commands that Tocsin uses, so that missing rights are noticed before a notification needs them. The manual
 * lists these commands (docs/reference/cluster.md). Keys: two keys that are not in use.
 */
export const checkRights = `${now}
redis.call('HSET', KEYS[1], 'field', 'value')
redis.call('HGET', KEYS[1], 'field')
redis.call('HMGET', KEYS[1], 'field')
redis.call('HEXISTS', KEYS[1], 'field')
redis.call('HGETALL', KEYS[1])
redis.call('HSCAN', KEYS[1], 0)
redis.call('HDEL', KEYS[1], 'field')
redis.call('XADD', KEYS[2], '*', 'field', 'value')
redis.call('XREAD', 'STREAMS', KEYS[2], 0)
redis.call('XREVRANGE', KEYS[2], '+', '-')
redis.call('DEL', KEYS[2])
redis.call('SET', KEYS[1], 'value', 'PX', 1000)
redis.call('GET', KEYS[1])
redis.call('DEL', KEYS[1])
`

/**
 * Keeps a member alive. Returns 1 if the member was unknown, the time of the server, the id of the last entry in the
 * log, and the names and descriptions of the members that are alive.
 *
 * Keys: the members, the log. Values: the name of the member, its description, and how long it counts as alive from now
 * on.
 */
export const keepAlive = `${now}
local isNew = redis.call('HSET', KEYS[1], ARGV[1], string.format('%d %s', now, ARGV[2]))
local members = redis.call('HGETALL', KEYS[1])
local alive = {}
for i = 1, #members, 2 do
  local seen, description = string.match(members[i + 1], '^(%d+) (.*)$')
  -- A time in the future is from before the clock of the server was set back.
  if seen and math.abs(now - seen) <= tonumber(ARGV[3]) then
    table.insert(alive, members[i])
    table.insert(alive, description)
  else
    redis.call('HDEL', KEYS[1], members[i])
  end
end
local last = redis.call('XREVRANGE', KEYS[2], '+', '-', 'COUNT', 1)
return {isNew, now, last[1] and last[1][1] or '0-0', alive}
`

/** Removes a member. Keys: the members. Values: the name of the member. */
export const leave = `return redis.call('HDEL', KEYS[1], ARGV[1])`

/**
 * Writes rows whose version differs from the stored one, and adds their keys and versions to the log. Returns the
 * number of written rows.
 *
 * An entry of the notification log never replaces a later one, because a claim is answered with the stored entry. Its
 * versions are numbers. Only the members can order the versions of the other tables, and they write the later one
 * again.
 *
 * Keys: the versions, the rows, the log. Values: the kind of the rows, then the key, the version and the bytes of each
 * row.
 */
export const writeRows = `
local function versionIn(text) return tonumber(string.match(text or '', ' (.*)') or '') or 0 end
local written = 0
for i = 2, #ARGV, 3 do
  local stored = redis.call('HGET', KEYS[1], ARGV[i])
  local isOlder = ARGV[1] == 'notification log' and versionIn(ARGV[i + 1]) < versionIn(stored)
  if stored ~= ARGV[i + 1] and not isOlder then
    redis.call('HSET', KEYS[2], ARGV[i], ARGV[i + 2])
    redis.call('XADD', KEYS[3], 'MAXLEN', '~', 100000, '*', 'kind', ARGV[1], 'key', ARGV[i], 'version', ARGV[i + 1])
    -- The version comes last, because an error does not undo the earlier commands, and a row that has its version is not written again.
    redis.call('HSET', KEYS[1], ARGV[i], ARGV[i + 1])
    written = written + 1
  end
end
return written
`

/**
 * Returns the bytes of rows. If the server has evicted a row, deletes its version, so that the members write the row
 * again.
 *
 * Keys: the versions, the rows. Values: the keys of the rows.
 */
export const readRows = `
local rows = redis.call('HMGET', KEYS[2], unpack(ARGV))
for i = 1, #ARGV do
  if not rows[i] then redis.call('HDEL', KEYS[1], ARGV[i]) end
end
return rows
`

/**
 * Returns a part of the keys and versions of all rows: the cursor of the next part, which is 0 at the end, and a list.
 * A row may be in two parts. Keys: the versions. Values: the cursor, which is 0 at the beginning.
 */
export const listVersions = `return redis.call('HSCAN', KEYS[1], ARGV[1], 'COUNT', 1000)`

/**
 * Deletes rows that still have the given version. Keys: the versions, the rows. Values: the key and the version of each
 * row.
 */
export const deleteRows = `
for i = 1, #ARGV, 2 do
  if redis.call('HGET', KEYS[1], ARGV[i]) == ARGV[i + 1] then
    redis.call('HDEL', KEYS[1], ARGV[i])
    redis.call('HDEL', KEYS[2], ARGV[i])
  end
end
`

/**
 * A claim has the form `END FAILURES BEGIN IS_SHORTENED HOLDER`. It has no holder during the pause after a failed
 * attempt. IS_SHORTENED is 1 if the pause before the attempt was shortened. A claim that has ended is kept for an hour,
 * so that the number of failures is not forgotten.
 */
const readClaim = `
local retention = 3600000
local function read(key)
  local pattern = '^(%d+) (%d+) (%d+) (%d) (.*)$'
  local ends, failures, begin, isShortened, holder = string.match(redis.call('GET', key) or '', pattern)
  return {
    ends = tonumber(ends) or 0, failures = tonumber(failures) or 0, begin = tonumber(begin) or 0,
    isShortened = isShortened == '1', holder = holder or ''
  }
end
local function write(key, claim, duration)
  local isShortened = claim.isShortened and 1 or 0
  local text = string.format('%d %d %d %d %s', now + duration, claim.failures, now, isShortened, claim.holder)
  redis.call('SET', key, text, 'PX', duration + retention)
end
`

/**
 * Claims attempts, or prolongs the claims that the holder has. Returns two or three items for each claim: 0 if it is
 * granted, or else how long it is still refused; the number of failures; and the holder if it is refused, or else the
 * row of the notification log if its version is not the known one. Returns nothing if the member is unknown.
 *
 * Keys: the members, the versions and the rows of the notification log, then for each claim, the claim and the recovery
 * of its integration. Values: the name of the member, the holder of the claims, the duration of a claim, then the key
 * of each row in the notification log and its known version, and last the age from which a pause is ignored.
 */
export const claim = `${now}${readClaim}
if redis.call('HEXISTS', KEYS[1], ARGV[1]) == 0 then return false end
local me, duration = ARGV[2], tonumber(ARGV[3])
local answers = {}
for i = 4, #KEYS, 2 do
  local claim = read(KEYS[i])
  local isPause = claim.holder == ''
  local remaining = claim.ends - now
  -- A claim cannot last longer than this, unless the clock of the server was set back.
  if remaining > (isPause and retention or duration) then remaining = 0 end
  if isPause and now - claim.begin > tonumber(ARGV[#ARGV]) then remaining = 0 end
  if remaining > 0 and isPause then
    -- If the integration has accepted another notification in the meantime, it probably works again. If it fails now and then, or refuses
    -- only this notification, at least every other pause has its full length.
    local recovery = tonumber(redis.call('GET', KEYS[i + 1]) or 0)
    claim.isShortened = not claim.isShortened and recovery > claim.begin
    if claim.isShortened then remaining = 0 end
  elseif isPause then
    claim.isShortened = false
  end
  if remaining > 0 and claim.holder ~= me then
    table.insert(answers, {remaining, claim.failures, claim.holder})
  else
    claim.holder = me
    write(KEYS[i], claim, duration)
    local row, known = ARGV[i], ARGV[i + 1]
    local version = redis.call('HGET', KEYS[2], row)
    if version and version ~= known then
      table.insert(answers, {0, claim.failures, redis.call('HGET', KEYS[3], row)})
    else
      table.insert(answers, {0, claim.failures})
    end
  end
end
return answers
`

/**
 * Releases claims that the holder still has. Keys: for each claim, the claim and the recovery of its integration. The
 * latter is when the integration has last accepted a notification after a failure. Values: the holder, then the pause
 * of each claim: -1 after a success, otherwise the time until the next attempt.
 */
export const release = `${now}${readClaim}
for i = 1, #KEYS, 2 do
  local claim = read(KEYS[i])
  if claim.holder == ARGV[1] then
    local pause = tonumber(ARGV[(i + 3) / 2])
    if pause < 0 then
      redis.call('DEL', KEYS[i])
      if claim.failures > 0 then redis.call('SET', KEYS[i + 1], now, 'PX', retention) end
    else
      claim.failures, claim.holder = claim.failures + 1, ''
      write(KEYS[i], claim, pause)
    end
  end
end
`
