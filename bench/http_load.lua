-- Requests of Nacos' Java client 1.4, for wrk. http_load.py passes the arguments of `init`.
--
-- Instance i belongs to service i % services. Each pass over the instances sets another weight, so
-- that each registration is a change.
local case, services, instances, metadata, sent

local function encoded(text)
  return (text:gsub("[^%w_.-]", function(x) return string.format("%%%02X", x:byte()) end))
end

-- The JSON of a heartbeat, without the address, the port and the name of the service.
local beat = {
  encoded('{"cluster":"DEFAULT","ip":"'),
  encoded('","metadata":{},"period":5000,"port":'),
  encoded(',"scheduled":false,"serviceName":"'),
  encoded('","stopped":false,"weight":1.0}'),
}

local function request_of(method, path, form)
  local request = method .. " /nacos/v1/ns/instance" .. path .. " HTTP/1.1\r\n"
    .. "Host: 127.0.0.1:8848\r\nUser-Agent: Nacos-Java-Client:v1.4.2\r\nClient-Version: 1.4.2\r\n"
    .. "Request-Module: Naming\r\nAccept-Charset: UTF-8\r\nConnection: Keep-Alive\r\n"
  return form and request .. "Content-Type: application/x-www-form-urlencoded;charset=UTF-8\r\n"
    .. "Content-Length: " .. #form .. "\r\n\r\n" .. form or request .. "\r\n"
end

function init(arguments)
  case, metadata = arguments[1], arguments[2]
  services, instances, sent = tonumber(arguments[3]), tonumber(arguments[4]), tonumber(arguments[5])
  local pause_ms = tonumber(arguments[6])
  if pause_ms > 0 then
    function delay() return pause_ms end
  end
end

function request()
  local i, pass = sent % instances, math.floor(sent / instances)
  sent = sent + 1
  local service = string.format("DEFAULT_GROUP%%40%%40bench-%06d", i % services)
  if case == "query" then
    return request_of("GET", "/list?serviceName=" .. service
      .. "&namespaceId=public&clusters=&healthyOnly=false")
  end
  local ip = string.format("127.%d.%d.%d", 100 + i / 10000 % 100, 100 + i / 100 % 100, 100 + i % 100)
  local port = 8080 + math.floor(i / 1000000)
  local form = "serviceName=" .. service .. "&groupName=DEFAULT_GROUP&namespaceId=public"
    .. "&clusterName=DEFAULT&ip=" .. ip .. "&port=" .. port
  if case == "beat" or case == "fill" and pass > 0 then
    form = form .. "&beat=" .. beat[1] .. ip .. beat[2] .. port .. beat[3] .. service .. beat[4]
    return request_of("PUT", "/beat", form)
  end
  return request_of("POST", "", form .. "&weight=" .. 2 + pass % 8
    .. "&enable=true&healthy=true&ephemeral=true&metadata="
    .. metadata:gsub("NUMBER", string.format("%06d", i)))
end

function done(summary)
  local errors = summary.errors
  print("answers=" .. summary.requests .. " errors="
    .. errors.connect + errors.read + errors.write + errors.status + errors.timeout)
end
