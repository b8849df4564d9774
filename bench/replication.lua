-- Writes of 200 bytes to a thousand keys, for wrk. Each one is a change.
local case, sent

function init(arguments)
  case, sent = arguments[1], tonumber(arguments[2])
end

function request()
  sent = sent + 1
  -- For etcd, key and value are in Base64, and digits are valid there.
  local key = string.format("%08d", sent % 1000)
  if case == "etcd" then
    local value = string.format("%012d", sent) .. string.rep("a", 256)
    return wrk.format("POST", "/v3/kv/put", nil, '{"key":"' .. key .. '","value":"' .. value .. '"}')
  end
  local content = string.format("%012d", sent) .. string.rep("a", 188)
  return wrk.format("POST", "/nacos/v1/cs/configs", {["Content-Type"] = "application/x-www-form-urlencoded"},
    "dataId=" .. key .. "&group=DEFAULT_GROUP&content=" .. content)
end

function done(summary)
  local errors = summary.errors
  print("answers=" .. summary.requests .. " errors="
    .. errors.connect + errors.read + errors.write + errors.status + errors.timeout)
end
