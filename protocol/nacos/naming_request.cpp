#include "protocol/nacos/naming_request.hpp"

namespace nacre {

namespace {

void read_names(const object_reader& in, named_request& request) {
  request.namespace_id = in.text_or("namespace", default_namespace);
  request.group = in.text_or("groupName", default_group);
  request.service_name = in.text("serviceName").value_or("");
}

instance_fields read_instance(json_value object) {
  object_reader in(object);
  instance_fields x;
  x.ip = in.text("ip").value_or("");
  x.port = in.integer("port");
  x.weight = in.real("weight", 1.0);
  x.healthy = in.boolean("healthy", true);
  x.enabled = in.boolean("enabled", true);
  x.cluster = in.text_or("clusterName", default_cluster);
  x.metadata = in.map("metadata");
  x.id = in.text("instanceId").value_or("");
  in.text("serviceName"); // unused, but must be a string
  return x;
}

} // namespace

instance_request parse_instance_request(const parsed_body& body) {
  auto& in = body.fields();
  instance_request request;
  read_names(in, request);
  request.type = in.text("type").value_or("");
  if (auto x = in["instance"]; x && !x.is_null())
    request.instance = read_instance(x);
  if (auto elements = in.array("instances")) {
    request.batch.emplace();
    for (auto& x : *elements)
      request.batch->push_back(read_instance(x));
  }
  return request;
}

list_request parse_list_request(const parsed_body& body) {
  auto& in = body.fields();
  list_request request;
  read_names(in, request);
  // Queries use `cluster`, subscriptions `clusters`.
  request.clusters = in.text("cluster").value_or(in.text("clusters").value_or(""));
  request.healthy_only = in.boolean("healthyOnly", false);
  request.subscribe = in.boolean("subscribe", false);
  return request;
}

service_list_request parse_service_list_request(const parsed_body& body) {
  auto& in = body.fields();
  service_list_request request;
  read_names(in, request);
  request.service_name.clear(); // clients may send one, but the list contains the whole group
  request.page_no = in.integer("pageNo");
  request.page_size = in.integer("pageSize");
  return request;
}

fuzzy_watch_request parse_fuzzy_watch_request(const parsed_body& body) {
  auto& in = body.fields();
  fuzzy_watch_request request;
  request.pattern = in.text("groupKeyPattern").value_or("");
  request.watch_type = in.text("watchType").value_or("");
  request.initializing = in.boolean("initializing", false);
  if (auto elements = in.array("receivedGroupKeys"))
    for (auto& x : *elements)
      if (auto key = object_reader::text_of(x))
        request.received_keys.push_back(std::move(*key));
  return request;
}

setup_request parse_setup_request(const parsed_body& body) {
  auto& in = body.fields();
  setup_request request;
  request.client_version = in.text("clientVersion").value_or("");
  request.tenant = in.text("tenant").value_or("");
  request.labels = in.map("labels");
  auto abilities = in["abilityTable"];
  request.has_abilities = abilities && !abilities.is_null();
  if (request.has_abilities && !abilities.is_object())
    throw unreadable_request{};
  if (request.has_abilities)
    for (auto& [name, value] : object_reader::bounded(abilities).members())
      object_reader::boolean_of(value); // throws if any of them is not a boolean
  return request;
}

client_answer parse_client_answer(const parsed_body& body) {
  auto& in = body.fields();
  client_answer answer;
  answer.request_id = in.text("requestId").value_or("");
  answer.ok = in.integer("resultCode") == 200;
  return answer;
}

} // namespace nacre
