#include "messages/naming_messages.hpp"

#include <cmath>

#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"

namespace nacre::sdk {

namespace {

std::string text_or(const json_value& x, const char* otherwise) {
  return x.scalar_text().value_or(otherwise);
}

/// Java writes numbers without a finite value as text. Its `Chooser` replaces them in this way.
double read_weight(const json_value& x) {
  auto weight = x.number() ? *x.number() : parse_double(text_or(x, "1")).value_or(1);
  if (std::isnan(weight))
    return 1;
  return std::isinf(weight) ? 10000 : weight;
}

/// 0 if the value is not a positive number.
std::int64_t read_count(const json_value& x) {
  auto number = x.number().value_or(0);
  return number > 0 && number < 9e18 ? static_cast<std::int64_t>(number) : 0;
}

} // namespace

naming_requests::naming_requests(std::string namespace_id)
  : namespace_id_(namespace_id.empty() ? "public" : std::move(namespace_id)) {}

json_writer& naming_requests::start(json_writer& out, const service_key& service) const {
  out.begin_object().key("headers").begin_object().end_object();
  out.field("requestId", "").field("namespace", namespace_id_);
  out.field("serviceName", service.name).field("groupName", service.group);
  return out.field("module", "naming");
}

request naming_requests::instance_request(std::string type, std::string_view action,
                                          const service_key& service, const instance& x) const {
  json_writer out;
  start(out, service).field("type", action).key("instance");
  write_instance(out, x);
  out.end_object();
  return {std::move(type), out.take()};
}

request naming_requests::register_all(const service_key& service,
                                      const std::vector<instance>& instances) const {
  if (instances.size() == 1)
    return instance_request("InstanceRequest", "registerInstance", service, instances.front());
  json_writer out;
  start(out, service).field("type", "batchRegisterInstance").key("instances").begin_array();
  for (auto& x : instances)
    write_instance(out, x);
  out.end_array().end_object();
  return {"BatchInstanceRequest", out.take()};
}

request naming_requests::deregister(const service_key& service, const instance& last) const {
  return instance_request("InstanceRequest", "deregisterInstance", service, last);
}

request naming_requests::register_persistent(const service_key& service, const instance& x) const {
  return instance_request("PersistentInstanceRequest", "registerInstance", service, x);
}

request naming_requests::deregister_persistent(const service_key& service,
                                               const instance& x) const {
  return instance_request("PersistentInstanceRequest", "deregisterInstance", service, x);
}

request naming_requests::subscribe(const service_key& service, bool on) const {
  json_writer out;
  start(out, service).field("subscribe", on).field("clusters", "").end_object();
  return {"SubscribeServiceRequest", out.take()};
}

request naming_requests::query(const service_key& service) const {
  json_writer out;
  start(out, service).field("cluster", "").field("healthyOnly", false).field("udpPort", 0);
  out.end_object();
  return {"ServiceQueryRequest", out.take()};
}

request naming_requests::list_services(const std::string& group, int page, int size) const {
  json_writer out;
  start(out, {"", group}).field("pageNo", page).field("pageSize", size).field("selector", "");
  out.end_object();
  return {"ServiceListRequest", out.take()};
}

request with_abandoned(request x, const std::vector<instance>& instances) {
  if (instances.empty())
    return x;
  json_writer out;
  out.begin_array();
  for (auto& each : instances)
    write_instance(out, each);
  x.body.insert(x.body.size() - 1, ",\"abandoned\":" + out.end_array().take());
  return x;
}

void write_instance(json_writer& out, const instance& x) {
  out.begin_object().field("ip", x.ip).field("port", x.port).field("weight", x.weight);
  out.field("healthy", x.healthy).field("enabled", x.enabled).field("ephemeral", x.ephemeral);
  out.field("clusterName", x.cluster.empty() ? "DEFAULT" : x.cluster).null_field("serviceName");
  out.key("metadata").begin_object();
  for (auto& [key, value] : x.metadata)
    out.field(key, value);
  out.end_object().end_object();
}

std::optional<instance> read_instance(const json_value& x) {
  auto ip = x["ip"].string();
  auto port = x["port"].number();
  if (!ip || ip->empty() || !port || !(*port >= 0 && *port <= 65535))
    return std::nullopt;
  instance found;
  found.ip = *ip;
  found.port = static_cast<std::uint16_t>(*port);
  found.weight = read_weight(x["weight"]);
  found.healthy = x["healthy"].boolean().value_or(true);
  found.enabled = x["enabled"].boolean().value_or(true);
  found.ephemeral = x["ephemeral"].boolean().value_or(true);
  found.cluster = text_or(x["clusterName"], "DEFAULT");
  for (auto& [key, value] : x["metadata"].members())
    if (auto text = value.scalar_text())
      found.metadata.emplace(key, std::move(*text));
  return found;
}

static std::optional<sent_list> read_list(const json_value& info) {
  auto name = info["name"].string();
  if (!name || name->empty() || !info["hosts"].is_array())
    return std::nullopt;
  // Servers for older clients write `group@@name`.
  sent_list list{service_key(std::string(*name)), 0, {}};
  if (auto group = info["groupName"].string(); group && !group->empty())
    list.service.group = *group;
  list.last_ref_time = read_count(info["lastRefTime"]);
  list.is_valid = info["valid"].boolean().value_or(true);
  // Servers accept instances without an address. They must not hide the others.
  list.instances.reserve(info["hosts"].size());
  for (auto& host : info["hosts"].elements())
    if (auto found = read_instance(host))
      list.instances.push_back(std::move(*found));
  return list;
}

std::optional<sent_list> read_list(std::string_view body) {
  json_answer document(body);
  return read_list(document.root()["serviceInfo"]);
}

std::optional<sent_list> read_bare_list(std::string_view json) {
  json_answer document(json);
  return read_list(document.root());
}

void write_list(json_writer& out, const sent_list& x) {
  out.begin_object().field("name", x.service.name).field("groupName", x.service.group);
  out.field("clusters", "").field("cacheMillis", 10000).key("hosts").begin_array();
  for (auto& host : x.instances)
    write_instance(out, host);
  out.end_array().field("lastRefTime", x.last_ref_time).field("checksum", "");
  out.field("allIPs", false).field("reachProtectionThreshold", false).field("valid", x.is_valid);
  out.end_object();
}

std::optional<service_names> read_service_names(std::string_view body) {
  json_answer document(body);
  if (!document.root()["serviceNames"].is_array())
    return std::nullopt;
  service_names found;
  for (auto& x : document.root()["serviceNames"].elements())
    if (auto name = x.string())
      found.names.emplace_back(*name);
  found.total = static_cast<std::size_t>(read_count(document.root()["count"]));
  return found;
}

} // namespace nacre::sdk
