#include "testing/memory_server.hpp"

#include <algorithm>

#include "core/hash.hpp"
#include "messages/config_messages.hpp"
#include "messages/names.hpp"
#include "messages/naming_messages.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre::sdk {

namespace {

constexpr const char* success = R"("resultCode":200,"errorCode":0,"success":true)";

service_key service_of(const json_value& body) {
  return {body["serviceName"].as_text(), body["groupName"].as_text()};
}

config_key config_of(const json_value& body) {
  return {body["dataId"].as_text(), body["group"].as_text()};
}

answer accepted(std::string type, const std::string& fields = {}) {
  return {{}, 0, std::move(type), "{" + std::string(success) + fields + "}"};
}

answer refused(std::string type, int code, const std::string& message,
               error_code meaning = error_code::server_error) {
  json_writer out;
  out.begin_object().field("resultCode", 500).field("errorCode", code).field("message", message);
  out.field("success", false).end_object();
  return {{meaning, message}, code, std::move(type), out.take()};
}

} // namespace

std::uint64_t memory_server::connect(push push) {
  clients_.emplace(++last_client_, client{std::move(push)});
  return last_client_;
}

void memory_server::disconnect(std::uint64_t id) {
  auto node = clients_.extract(id);
  if (node)
    for (auto& [service, instances] : node.mapped().registered)
      on_service_changed(service);
}

answer memory_server::handle(std::uint64_t id, const request& x) {
  ++requests[x.type];
  auto found = clients_.find(id);
  if (found == clients_.end())
    return refused("ErrorResponse", 301, "Connection is unregistered.");
  json_document document(x.body);
  auto body = document.root();
  if (!body.is_object())
    return refused("ErrorResponse", 502, "errCode: 101, errMsg: Nacos deserialize failed.  ");
  auto& from = found->second;
  if (x.type == "InstanceRequest" || x.type == "BatchInstanceRequest")
    return change_instances(from, x.type, body);
  if (x.type == "PersistentInstanceRequest")
    return change_persistent(body);
  if (x.type == "SubscribeServiceRequest")
    return subscribe(from, body);
  if (x.type == "ServiceQueryRequest")
    return accepted("QueryServiceResponse", list_body(sdk::text_of(service_of(body)), ","));
  if (x.type == "ServiceListRequest")
    return list_services(body);
  if (x.type == "ConfigQueryRequest")
    return query_config(config_of(body));
  if (x.type == "ConfigPublishRequest")
    return publish_config(config_of(body), body);
  if (x.type == "ConfigBatchListenRequest")
    return listen(from, body);
  if (x.type == "HealthCheckRequest")
    return accepted("HealthCheckResponse");
  if (x.type != "ConfigRemoveRequest")
    return refused("ErrorResponse", 302, "RequestHandler Not Found");
  remove_config(config_of(body));
  return accepted("ConfigRemoveResponse");
}

// --- services ---

answer memory_server::change_instances(client& from, const std::string& type,
                                       const json_value& body) {
  auto service = sdk::text_of(service_of(body));
  auto action = body["type"].as_text();
  std::vector<instance> instances;
  if (action == "registerInstance")
    if (auto x = read_instance(body["instance"]))
      instances.push_back(std::move(*x));
  for (auto& each : body["instances"].elements())
    if (auto x = read_instance(each))
      instances.push_back(std::move(*x));
  if (instances.empty())
    from.registered.erase(service);
  else
    from.registered[service] = std::move(instances);
  on_service_changed(service);
  return accepted(type == "InstanceRequest" ? "InstanceResponse" : "BatchInstanceResponse",
                  ",\"type\":\"" + action + "\"");
}

answer memory_server::change_persistent(const json_value& body) {
  auto service = sdk::text_of(service_of(body));
  auto changed = read_instance(body["instance"]);
  if (!changed)
    return refused("InstanceResponse", 400, "Instance can not be null.");
  auto& all = others_[service];
  all.erase(std::remove_if(all.begin(), all.end(),
                           [&](auto& x) { return x.address() == changed->address(); }),
            all.end());
  if (body["type"].as_text() == "registerInstance")
    all.push_back(std::move(*changed));
  on_service_changed(service);
  return accepted("InstanceResponse");
}

answer memory_server::list_services(const json_value& body) const {
  std::set<std::string> names;
  auto add = [&](const std::string& service) {
    if (service_key key(service); key.group == body["groupName"].as_text())
      names.insert(key.name);
  };
  for (auto& [service, instances] : others_)
    add(service);
  for (auto& [id, x] : clients_)
    for (auto& [service, instances] : x.registered)
      add(service);
  json_writer out;
  out.begin_array();
  for (auto& name : names)
    out.string(name);
  out.end_array();
  return accepted("ServiceListResponse",
                  ",\"count\":" + std::to_string(names.size()) + ",\"serviceNames\":" + out.take());
}

answer memory_server::subscribe(client& from, const json_value& body) {
  auto service = sdk::text_of(service_of(body));
  if (body["subscribe"].boolean().value_or(false))
    from.subscribed.insert(service);
  else
    from.subscribed.erase(service);
  return accepted("SubscribeServiceResponse", list_body(service, ","));
}

void memory_server::set_instances(const std::string& service, std::vector<instance> instances) {
  others_[service] = std::move(instances);
  on_service_changed(service);
}

std::vector<instance> memory_server::instances(const std::string& service) const {
  std::vector<instance> all;
  auto add = [&](const std::map<std::string, std::vector<instance>>& from) {
    if (auto found = from.find(service); found != from.end())
      for (auto& x : found->second)
        if (!std::count(all.begin(), all.end(), x)) // during a change of the connection
          all.push_back(x);
  };
  add(others_);
  for (auto& [id, x] : clients_)
    add(x.registered);
  return all;
}

std::string memory_server::list_body(const std::string& service, const std::string& prefix) {
  sent_list list{service_key(service), ++last_ref_time_, instances(service)};
  auto& all = list.instances;
  all.erase(std::remove_if(all.begin(), all.end(), [](auto& x) { return !x.enabled; }), all.end());
  json_writer out;
  write_list(out, list);
  return prefix + "\"serviceInfo\":" + out.take();
}

void memory_server::on_service_changed(const std::string& service) {
  auto body = "{" + list_body(service, R"("headers":{},"requestId":"1","module":"naming",)") + "}";
  for (auto& [id, x] : clients_)
    if (x.subscribed.count(service))
      x.push("NotifySubscriberRequest", body);
}

// --- configurations ---

answer memory_server::query_config(const config_key& key) const {
  auto found = find_config(key);
  if (!found)
    return refused("ConfigQueryResponse", 300, "config data not exist", error_code::not_found);
  json_writer out;
  out.begin_object().field("resultCode", 200).field("errorCode", 0).field("success", true);
  write_config(out, *found);
  out.end_object();
  return {{}, 0, "ConfigQueryResponse", out.take()};
}

answer memory_server::publish_config(const config_key& key, const json_value& body) {
  auto previous = find_config(key);
  auto cas_md5 = body["casMd5"].as_text();
  if (previous && !cas_md5.empty() && cas_md5 != previous->md5)
    return refused("ConfigPublishResponse", 500, "Cas publish fail, server md5 may have changed.");
  set_config(key, {body["content"].as_text(),
                   body["additionMap"]["type"].as_text(),
                   {},
                   body["additionMap"]["encryptedDataKey"].as_text()});
  return accepted("ConfigPublishResponse");
}

answer memory_server::listen(client& from, const json_value& body) {
  bool on = body["listen"].boolean().value_or(true);
  json_writer out;
  out.begin_array();
  for (auto& x : body["configListenContexts"].elements()) {
    auto key = config_of(x);
    if (!on) {
      from.listens.erase(sdk::text_of(key));
      continue;
    }
    from.listens.insert(sdk::text_of(key));
    auto version = find_config(key);
    if (x["md5"].as_text() != (version ? version->md5 : ""))
      out.begin_object().field("dataId", key.data_id).field("group", key.group).end_object();
  }
  out.end_array();
  return accepted("ConfigChangeBatchListenResponse", ",\"changedConfigs\":" + out.take());
}

void memory_server::set_config(const config_key& key, config x) {
  x.md5 = std::to_string(hash_of(x.content)); // clients only compare it
  configs_[sdk::text_of(key)] = std::move(x);
  on_config_changed(key);
}

void memory_server::remove_config(const config_key& key) {
  if (configs_.erase(sdk::text_of(key)))
    on_config_changed(key);
}

const config* memory_server::find_config(const config_key& key) const {
  auto found = configs_.find(sdk::text_of(key));
  return found == configs_.end() ? nullptr : &found->second;
}

void memory_server::on_config_changed(const config_key& key) {
  json_writer out;
  out.begin_object().key("headers").begin_object().end_object().field("requestId", "1");
  out.field("dataId", key.data_id).field("group", key.group).field("module", "config").end_object();
  auto body = out.take();
  for (auto& [id, x] : clients_)
    if (x.listens.count(sdk::text_of(key)))
      x.push("ConfigChangeNotifyRequest", body);
}

} // namespace nacre::sdk
