// The details and lists of MCP servers.
#include <algorithm>

#include "actors/ai/mcp_storage.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

/// A content that reaches this node late changes no version, so answers also expire.
constexpr milliseconds answers_last{10'000};

struct endpoint {
  std::string address;
  std::int64_t port = 0;
};

void write_endpoints(json_writer& out, const std::vector<endpoint>& all,
                     const std::string& protocol, const std::string& path, bool with_nulls) {
  for (auto& x : all) {
    out.begin_object()
      .field("protocol", protocol)
      .field("address", x.address)
      .field("port", x.port)
      .field("path", path);
    if (with_nulls)
      out.null_field("headers");
    out.end_object();
  }
}

std::vector<endpoint> endpoints_of(const node_context& node, const service_ref& service) {
  std::vector<endpoint> all;
  if (service)
    for (auto& x : usable_instances(node, service->view()))
      all.push_back({x.ip.str(), x.port});
  return all;
}

void write_frontends(json_writer& out, const node_context& node, const std::string& space,
                     const json_value& remote, const std::vector<endpoint>& backends,
                     bool with_nulls) {
  for (auto& x : remote["frontEndpointConfigList"].elements()) {
    auto type = text_of(x["endpointType"]);
    std::vector<endpoint> all;
    if (type == "BACKEND") {
      all = backends;
    } else if (type == "DIRECT") {
      if (auto address = split_host_port(text_of(x["endpointData"])))
        all.push_back({std::string(address->host), address->port});
    } else {
      all = endpoints_of(node, service_named(space, x["endpointData"]));
    }
    auto protocol = text_of(x["protocol"]);
    write_endpoints(out, all, protocol.empty() ? "http" : protocol, text_of(x["path"]), with_nulls);
  }
}

// --- details ---

/// Adds a field to a JSON object. These parts are long, so their text is copied as it is.
void add_part(std::string& object, std::string_view name, const stored_object_ptr& part,
              bool with_nulls) {
  if (!part && !with_nulls)
    return;
  auto json = part ? std::string_view(*part->text) : "null";
  object.pop_back();
  object.append(",\"").append(name).append("\":").append(json).append("}");
}

std::string write_details(node_context& node, const server_record& of,
                          const version_record& version, const json_value& server,
                          const mcp_query& x) {
  json_writer out;
  out.begin_object().field("namespaceId", of.space).field("id", of.id).field("name", of.name);
  for (auto name : basic_fields)
    write_field(out, name, server[name], x.with_nulls);
  bool is_latest = x.for_sdk ? x.version.empty() : version.version == of.latest;
  out.key("versionDetail")
    .begin_object()
    .field("version", version.version)
    .field("release_date", version.released)
    .field("is_latest", is_latest)
    .end_object();
  out.field("version", version.version);
  auto remote = server["remoteServerConfig"];
  write_field(out, "remoteServerConfig", remote, x.with_nulls);
  write_field(out, "localServerConfig", server["localServerConfig"], x.with_nulls);
  out.field("enabled", server["enabled"].boolean().value_or(true));
  write_field(out, "status", server["status"], x.with_nulls);
  write_field(out, "capabilities", server["capabilities"], x.with_nulls);
  auto backends = endpoints_of(node, service_in(of.space, server));
  auto protocol = text_of(remote["serviceRef"]["transportProtocol"]);
  write_endpoints(out.key("backendEndpoints").begin_array(), backends,
                  protocol.empty() ? "http" : protocol, text_of(remote["exportPath"]),
                  x.with_nulls);
  out.end_array().key("frontendEndpoints").begin_array();
  write_frontends(out, node, of.space, remote, backends, x.with_nulls);
  out.end_array();
  write_versions(out.key("allVersions"), of);
  auto json = out.end_object().take();
  auto read = [&](const config_key& key) { return read_object(node, key, x.waits); };
  add_part(json, "toolSpec", read(tools_key(of.space, of.id, version.version)), x.with_nulls);
  add_part(json, "resourceSpec", read(resources_key(of.space, of.id, version.version)),
           x.with_nulls);
  return json;
}

/// Notes the state before it reads it, so that a change in between makes the answer outdated.
std::variant<poll_answer, error> render_details(node_context& node, const mcp_query& x) {
  poll_answer answer;
  answer.configs_version = node.configs.table.version();
  answer.expires = node.clock.steady() + answers_last;
  auto found = find_server(node, x.server, x.waits);
  if (auto* missing = std::get_if<error>(&found))
    return *missing;
  auto& server = std::get<server_record>(found);
  auto& wanted = x.version.empty() ? server.latest : x.version;
  auto version = std::find_if(server.versions.begin(), server.versions.end(),
                              [&](auto& one) { return one.version == wanted; });
  auto stored = version == server.versions.end()
                  ? nullptr
                  : read_object(node, server_key(server.space, server.id, wanted), x.waits);
  if (!stored)
    return error{404, version_is_missing,
                 "mcp server `" + server.name + "` version `" + wanted + "` not found"};
  for (auto& service : services_in(server.space, stored->root()))
    answer.services.emplace_back(service, node.naming.directory.find(service->view()));
  answer.json = write_details(node, server, *version, stored->root(), x);
  return answer;
}

bool still_applies(const node_context& node, const poll_answer& x) {
  return x.configs_version == node.configs.table.version() && node.clock.steady() < x.expires
         && std::all_of(x.services.begin(), x.services.end(), [&](auto& one) {
              return node.naming.directory.find(one.first->view()) == one.second;
            });
}

} // namespace

std::variant<std::string, error> describe_mcp_server(node_context& node, const mcp_query& x) {
  // Neither namespaces nor names contain commas.
  auto query = x.server.namespace_id + ',' + x.server.name + ',' + x.version;
  if (auto known = x.for_sdk ? node.configs.mcp_answers.find(query) : nullptr;
      known && still_applies(node, *known))
    return known->json;
  auto made = render_details(node, x);
  if (auto* missing = std::get_if<error>(&made))
    return *missing;
  auto& answer = std::get<poll_answer>(made);
  if (x.for_sdk)
    node.configs.mcp_answers.keep(query, answer);
  return std::move(answer.json);
}

std::variant<std::vector<service_ref>, error>
services_of_mcp_server(node_context& node, const mcp_name& name, const std::string& version) {
  auto found = find_server(node, name);
  if (auto* missing = std::get_if<error>(&found))
    return *missing;
  auto& server = std::get<server_record>(found);
  std::vector<service_ref> services;
  for (auto& x : server.versions)
    if (version.empty() || x.version == version)
      if (auto stored = read_object(node, server_key(server.space, server.id, x.version)))
        if (auto service = service_in(server.space, stored->root()))
          services.push_back(std::move(service));
  if (services.empty() && !version.empty())
    return server.has(version)
             ? error{404, has_no_service,
                     "mcp server `" + server.name + "` has no endpoint service"}
             : error{404, version_is_missing,
                     "mcp server `" + server.name + "` version `" + version + "` not found"};
  return services;
}

mcp_list list_mcp_servers(node_context& node, const std::string& namespace_id,
                          const std::string& name, bool is_part, std::size_t offset,
                          std::size_t limit) {
  std::vector<std::pair<std::string, config_key>> all;
  for (auto& x : entries_of(node, namespace_id, lists_group)) {
    auto own = name_in_tags(*x);
    if (name.empty() || own == name || (is_part && own.find(name) != own.npos))
      all.emplace_back(own, x->key);
  }
  std::sort(all.begin(), all.end());
  mcp_list found{{}, all.size()};
  for (auto i = offset; i < std::min(all.size(), offset + limit); ++i)
    if (auto stored = read_object(node, all[i].second))
      found.items.push_back(*stored->text);
  return found;
}

} // namespace nacre::ai
