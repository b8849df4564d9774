#include "actors/bridge/nacos_messages.hpp"

#include <algorithm>

#include "actors/base/nacos_network.hpp"
#include "protocol/bridge/refusals.hpp"
#include "protocol/model/instance_request.hpp"
#include "protocol/nacos/parsed_body.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre::nacos {

namespace {

/// Writes the start of a naming request.
json_writer& start(json_writer& out, const service_key& service) {
  out.begin_object().key("headers").begin_object().end_object();
  return out.field("requestId", "")
    .field("namespace", service.namespace_id)
    .field("serviceName", service.name)
    .field("groupName", service.group)
    .field("module", "naming");
}

/// Ids that follow from the instance need no memory.
void simplify_id(instance& x, const service_key& service) {
  if (x.generator != id_generator::given)
    return;
  auto text = x.id;
  x.generator = id_generator::simple;
  x.id = nullptr;
  if (x.instance_id(service.view()) != text->text) {
    x.generator = id_generator::given;
    x.id = std::move(text);
  }
}

} // namespace

instance_fields fields_of(const json_value& host) {
  object_reader in(host);
  instance_fields x;
  x.ip = in.text("ip").value_or("");
  x.port = in.integer("port");
  x.weight = in.real("weight", 1.0);
  x.healthy = in.boolean("healthy", true);
  x.enabled = in.boolean("enabled", true);
  x.ephemeral = in.boolean("ephemeral", true);
  x.cluster = in.text_or("clusterName", default_cluster);
  x.metadata = in.map("metadata");
  x.id = in.text("instanceId").value_or("");
  return x;
}

complaint refusal_of(const instance_fields& x, const param_check& checks) {
  return refusal_with_remedy(checks, [&](const param_check& rules) {
    auto made = make_instance(instance_fields(x), rules, {.weight = false, .legal = false});
    return made ? std::nullopt : complaint(made.error().detail);
  });
}

std::string copy_mark::id_of(const service_key& service, const instance& x) const {
  return text_ + '#' + x.ip.str() + '#' + std::to_string(x.port) + '#' + x.cluster_name.str() + '#'
         + service.grouped_name();
}

bool has_copy_mark(const metadata_map& x) {
  return std::ranges::any_of(x, [](auto& each) { return each.first == copy_mark_key; });
}

std::string copy_json(const service_key& service, const instance& x, const copy_mark& mark) {
  json_writer out;
  out.begin_object()
    .field("instanceId", mark.id_of(service, x))
    .field("ip", x.ip)
    .field("port", x.port)
    .field("weight", x.weight)
    .field("healthy", x.healthy)
    .field("enabled", x.enabled)
    .field("ephemeral", true)
    .field("clusterName", x.cluster_name.str())
    .key("metadata")
    .begin_object();
  for (auto& [key, value] : x.metadata)
    out.field(key, value);
  return out.end_object().end_object().take();
}

std::string publish_body(const service_key& service, const std::vector<json_ptr>& instances) {
  json_writer out;
  start(out, service).field("type", "batchRegisterInstance").key("instances").begin_array();
  for (auto& x : instances)
    out.raw(*x);
  return out.end_array().end_object().take();
}

std::string withdraw_body(const service_key& service, const std::string& last) {
  json_writer out;
  start(out, service).field("type", "deregisterInstance").key("instance").raw(last);
  return out.end_object().take();
}

std::string subscribe_body(const service_key& service, bool on) {
  json_writer out;
  return start(out, service).field("subscribe", on).field("clusters", "").end_object().take();
}

std::string query_body(const service_key& service) {
  json_writer out;
  start(out, service).field("cluster", "").field("healthyOnly", false).field("udpPort", 0);
  return out.end_object().take();
}

std::optional<service_list> read_list(std::string_view body, std::string_view namespace_id,
                                      const param_check& checks) {
  json_answer document(body);
  auto info = document.root()["serviceInfo"];
  if (!info.is_object() || !info["hosts"].is_array())
    return std::nullopt;
  try {
    object_reader in(info);
    // Servers for older clients write `group@@name`.
    auto name = in.text_or("name", "");
    auto parts = split_grouped_name(name);
    auto group = in.text_or("groupName", parts.group.empty() ? default_group : parts.group);
    if (parts.name.empty())
      return std::nullopt;
    service_list list;
    list.service = make_service_ref({namespace_id, group, parts.name});
    list.hides_health = in.boolean("reachProtectionThreshold", false);
    for (auto& host : info["hosts"].elements()) {
      auto fields = fields_of(host);
      if (is_copy(fields))
        continue;
      auto address = fields.ip + ':' + std::to_string(fields.port);
      auto made = make_instance(std::move(fields), checks, {.weight = false, .legal = false});
      if (!made) {
        list.rejected.push_back(address + ": " + *refusal_of(fields_of(host), checks));
        continue;
      }
      list.natives.push_back(*std::move(made));
      simplify_id(list.natives.back(), *list.service);
    }
    return list;
  } catch (const unreadable_request&) {
    return std::nullopt;
  }
}

} // namespace nacre::nacos
