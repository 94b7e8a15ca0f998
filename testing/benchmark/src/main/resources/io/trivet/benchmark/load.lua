-- Generates the requests for one node:
-- wrk -s load.lua URL -- API READS DELETES PREFIX KEYS MIN_BYTES MAX_BYTES CHOICE SEED
--   API      trivet, etcd or consul
--   READS    the percentage of gets
--   DELETES  the percentage of deletes; the other requests are puts
--   PREFIX   the first nine characters of every key; a nine-digit number follows
--   CHOICE   uniform or skewed: how the keys are chosen
-- init precomputes as much as possible, because wrk shares the CPU with the measured system.

local VALUE_SIZES = 40
-- DataSet explains these two numbers, and has the same formula for skewed keys.
local SKEW, SCATTER = 0.01, 7919

local reads, deletes, prefix, keys, skewed
local get, delete
local puts = {}

local letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"

local function letter(bits, shift)
  local at = math.floor(bits / shift) % 64 + 1
  return letters:sub(at, at)
end

-- Only values need padding: the parts of a key are multiples of three bytes.
local function base64(text)
  local parts = {}
  for i = 1, #text, 3 do
    local a, b, c = text:byte(i, i + 2)
    local bits = a * 65536 + (b or 0) * 256 + (c or 0)
    parts[#parts + 1] = letter(bits, 262144) .. letter(bits, 4096)
      .. (b and letter(bits, 64) or "=") .. (c and letter(bits, 1) or "=")
  end
  return table.concat(parts)
end

-- Random letters and digits, which compress poorly.
local function random_text(bytes)
  local parts = {}
  for i = 1, bytes do
    local at = math.random(62)
    parts[i] = letters:sub(at, at)
  end
  return table.concat(parts)
end

-- Returns the part of the request head that follows the path.
local function headers(fields)
  if wrk.headers.Authorization then
    fields = "Authorization: " .. wrk.headers.Authorization .. "\r\n" .. fields
  end
  return " HTTP/1.1\r\nHost: " .. wrk.host .. ":" .. wrk.port .. "\r\n" .. fields .. "\r\n"
end

-- Each API sets get, and one entry of puts for each value. The APIs that run crud also set delete.
local apis = {}

function apis.trivet(values)
  local function request_builder(method, after)
    local beginning = method .. " /v1/kv/" .. prefix
    return function(number) return beginning .. string.format("%09d", number) .. after end
  end
  get = request_builder("GET", headers(""))
  delete = request_builder("DELETE", headers(""))
  for i, value in ipairs(values) do
    puts[i] = request_builder("PUT", headers("Content-Length: " .. #value .. "\r\n") .. value)
  end
end

-- With this API, a store may skip a put that changes nothing. So each put has other flags.
function apis.consul(values)
  local beginning, ending, flags = " /v1/kv/" .. prefix, "?consistent" .. headers(""), 0
  get = function(number) return "GET" .. beginning .. string.format("%09d", number) .. ending end
  for i, value in ipairs(values) do
    local after = headers("Content-Length: " .. #value .. "\r\n") .. value
    puts[i] = function(number)
      flags = flags + 1
      return "PUT" .. beginning .. string.format("%09d?flags=%d", number, flags) .. after
    end
  end
end

function apis.etcd(values)
  local groups = {}
  for i = 0, 999 do
    groups[i] = base64(string.format("%03d", i))
  end
  local function request_builder(path, before, after)
    local length = #before + #base64(prefix .. "000000000") + #after
    local fields = "Content-Type: application/json\r\nContent-Length: " .. length .. "\r\n"
    local beginning = "POST " .. path .. headers(fields) .. before .. base64(prefix)
    return function(number)
      return beginning .. groups[math.floor(number / 1e6)] .. groups[math.floor(number / 1e3) % 1000]
        .. groups[number % 1000] .. after
    end
  end
  get = request_builder("/v3/kv/range", '{"key":"', '"}')
  delete = request_builder("/v3/kv/deleterange", '{"key":"', '"}')
  for i, value in ipairs(values) do
    puts[i] = request_builder("/v3/kv/put", '{"key":"', '","value":"' .. base64(value) .. '"}')
  end
end

-- Returns values whose sizes are spread evenly over the range.
local function random_values(min_bytes, max_bytes)
  local values = { random_text(min_bytes) }
  if max_bytes > min_bytes then
    for i = 1, VALUE_SIZES - 1 do
      values[i + 1] = random_text(min_bytes + math.floor((max_bytes - min_bytes) * i / (VALUE_SIZES - 1)))
    end
  end
  return values
end

-- The number of responses for deleted keys. It is global, so that done can read it from the only thread.
not_found = 0
local load_thread

function setup(thread)
  load_thread = thread
end

function init(args)
  local api = args[1]
  reads, deletes, prefix, keys = tonumber(args[2]), tonumber(args[3]), args[4], tonumber(args[5])
  skewed = args[8] == "skewed"
  math.randomseed(tonumber(args[9]))
  apis[api](random_values(tonumber(args[6]), tonumber(args[7])))
  if deletes > 0 then
    -- This callback makes wrk copy each response. etcd returns 200 for a missing key, but must bear that cost too.
    response = function(status)
      if status == 404 and api == "trivet" then
        not_found = not_found + 1
      end
    end
  end
end

local function key_number()
  if skewed then
    return math.floor((1 + math.random() * (keys ^ SKEW - 1)) ^ (1 / SKEW)) * SCATTER % keys
  end
  return math.random(0, keys - 1)
end

function request()
  local number, percent = key_number(), math.random(100)
  if percent <= reads then
    return get(number)
  elseif percent <= reads + deletes then
    return delete(number)
  end
  return puts[math.random(#puts)](number)
end

-- Prints many percentiles, most densely in the tail, so that the results of several wrk processes can be merged.
function done(summary, latency)
  local errors = summary.errors
  print(string.format("bench %d requests %d us %d connect %d read %d write %d timeout %d status",
    summary.requests, summary.duration, errors.connect, errors.read, errors.write, errors.timeout,
    errors.status - load_thread:get("not_found")))
  for i = 1, 990 do
    print(string.format("bench %.2f is %d", i / 10, latency:percentile(i / 10)))
  end
  for i = 9901, 10000 do
    print(string.format("bench %.2f is %d", i / 100, latency:percentile(math.min(i / 100, 99.999))))
  end
end
