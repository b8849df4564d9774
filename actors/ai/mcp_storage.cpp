#include "actors/ai/mcp_storage.hpp"

#include "actors/tables/missing_content.hpp"
#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

std::expected<server_record, error> server_in(const stored_object_ptr& stored,
                                              const mcp_name& name) {
  if (!stored)
    return std::unexpected(
      error{404, result_code::mcp_server_not_found,
            "mcp server `" + (name.name.empty() ? name.id : name.name) + "` not found"});
  auto root = stored->root();
  server_record x;
  x.space = name.namespace_id;
  x.id = root["id"].as_text();
  x.name = root["name"].as_text();
  x.latest = latest_in(root);
  for (auto& one : listed_versions(root))
    x.versions.push_back({one["version"].as_text(), one["release_date"].as_text()});
  return x;
}

} // namespace

config_key list_key(const std::string& space, const std::string& id) {
  return {space, std::string(lists_group), id + "-mcp-versions.json"};
}
config_key server_key(const std::string& space, const std::string& id, const std::string& version) {
  return {space, std::string(servers_group), id + '-' + version + "-mcp-server.json"};
}
config_key tools_key(const std::string& space, const std::string& id, const std::string& version) {
  return {space, std::string(tools_group), id + '-' + version + "-mcp-tools.json"};
}
config_key resources_key(const std::string& space, const std::string& id,
                         const std::string& version) {
  return {space, std::string(resources_group), id + '-' + version + "-mcp-resources.json"};
}

std::string_view name_in_tags(const config_entry& x) {
  for (auto tag : split(x.formal.detail("config_tags"), ','))
    if (tag.starts_with(name_tag))
      return tag.substr(name_tag.size());
  return {};
}

/// Nacos adds an SDK's release without a date, and doesn't publish it. But it answers queries with
/// the last version (`McpServerOperationService.getMcpServerDetail`), so that one is running.
std::string latest_in(const json_value& list) {
  auto all = listed_versions(list);
  bool is_unpublished = !all.empty() && !all.back()["release_date"].string();
  return (is_unpublished ? all.back()["version"] : list["latestPublishedVersion"]).as_text();
}

bool has_type(const json_value& field, std::string_view type) {
  return equals_ignore_case(field.string().value_or(""), type);
}

void write_versions(json_writer& out, const server_record& x) {
  out.begin_array();
  for (auto& one : x.versions)
    out.begin_object()
      .field("version", one.version)
      .field("release_date", one.released)
      .field("is_latest", one.version == x.latest)
      .end_object();
  out.end_array();
}

/// Servers that were copied from Nacos have other ids than those of nacre.
std::optional<config_key> find_list(node_context& node, const mcp_name& x, patience waits) {
  auto& table = node.configs.table;
  if (!x.id.empty()) {
    auto key = list_key(x.namespace_id, x.id);
    return table.find(key) ? std::optional(key) : std::nullopt;
  }
  auto usual = list_key(x.namespace_id, id_for(x.namespace_id, x.name));
  if (auto entry = table.find(usual); entry && name_in_tags(*entry) == x.name)
    return usual;
  auto all = entries_of(node, x.namespace_id, lists_group);
  for (auto& entry : all)
    if (name_in_tags(*entry) == x.name)
      return entry->key;
  // These come last: earlier releases of nacre didn't find them, and have created a second server.
  for (auto& entry : all)
    if (name_in_tags(*entry).empty() && name_in_content(node, *entry, waits) == x.name)
      return entry->key;
  return std::nullopt;
}

std::expected<server_record, error> find_server(node_context& node, const mcp_name& x,
                                                patience waits) {
  auto key = find_list(node, x, waits);
  return server_in(key ? read_object(node, *key, waits) : nullptr, x);
}

std::expected<server_record, error> find_server(release_plan& plan, const mcp_name& x) {
  auto key = find_list(plan.node, x);
  auto found = server_in(key ? plan.read(*key) : nullptr, x);
  // The server may have been renamed between both reads.
  return found && x.id.empty() && found->name != x.name ? server_in(nullptr, x) : found;
}

error no_version(const server_record& x, const std::string& version) {
  return {404, result_code::mcp_version_not_found,
          "mcp server `" + x.name + "` version `" + version + "` not found"};
}

void publish_list(release_plan& plan, const server_record& x, const json_value& latest) {
  json_writer out;
  out.begin_object().field("id", x.id).field("name", x.name);
  for (auto name : basic_fields)
    write_field(out, name, latest[name], false);
  out.field("enabled", latest["enabled"].boolean().value_or(true));
  write_field(out, "status", latest["status"], false);
  write_field(out, "capabilities", latest["capabilities"], false);
  out.field("latestPublishedVersion", x.latest);
  write_versions(out.key("versionDetails"), x);
  plan.change.list = list_key(x.space, x.id);
  plan.publish(plan.change.list, out.end_object().take(), x.name,
               std::string(mark_tag) + ',' + std::string(name_tag) + x.name);
}

void write_field(json_writer& out, std::string_view name, const json_value& x, bool with_nulls) {
  if (x && !x.is_null())
    copy_json(out.key(name), x);
  else if (with_nulls)
    out.null_field(name);
}

service_ref service_named(const std::string& space, const json_value& ref) {
  auto name = ref["serviceName"].as_text();
  if (name.empty())
    return nullptr;
  auto group = ref["groupName"].as_text();
  return make_service_ref({space, group.empty() ? std::string(default_group) : group, name});
}

service_ref service_in(const std::string& space, const json_value& server) {
  auto remote = server["remoteServerConfig"];
  auto ref = remote["serviceRef"];
  if (auto protocol = server["protocol"]; has_type(protocol, "http") || has_type(protocol, "https"))
    for (auto& x : remote["frontEndpointConfigList"].elements())
      if (has_type(x["endpointType"], "REF")) {
        ref = x["endpointData"];
        break;
      }
  return service_named(space, ref);
}

std::vector<service_ref> services_in(const std::string& space, const json_value& server) {
  auto remote = server["remoteServerConfig"];
  std::vector<json_value> refs{remote["serviceRef"]};
  for (auto& x : remote["frontEndpointConfigList"].elements())
    refs.push_back(x["endpointData"]);
  std::vector<service_ref> all;
  for (auto& ref : refs)
    if (auto service = service_named(space, ref))
      all.push_back(std::move(service));
  std::sort(all.begin(), all.end());
  all.erase(std::unique(all.begin(), all.end()), all.end());
  return all;
}

std::string name_of_mcp_server(node_context& node, const std::string& namespace_id,
                               const std::string& id) {
  auto entry = node.configs.table.find(list_key(namespace_id, id));
  if (!entry)
    return {};
  try {
    auto tagged = name_in_tags(*entry);
    return tagged.empty() ? name_in_content(node, *entry) : std::string(tagged);
  } catch (const missing_content&) {
    return {}; // the handler reports it to those who may read all servers
  }
}

error check_service_of_mcp_server(const node_context& node, const author& by,
                                  const std::string& name, const service_ref& service,
                                  access_action action) {
  auto version = service->name.substr(std::min(name.size() + 2, service->name.size()));
  if (service->group == endpoints_group && service->name == service_name_of(name, version))
    return {};
  return check_permission(
    node, by, {needs_naming, action, service->namespace_id, service->group, service->name});
}

} // namespace nacre::ai
