// The details and lists of MCP servers.
#include <algorithm>
#include <map>

#include "actors/ai/mcp_storage.hpp"
#include "actors/tables/missing_content.hpp"
#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

/// A content that reaches this node late changes no version, so answers also expire.
constexpr milliseconds answers_last{10'000};

/// A new version has this long to register its address.
constexpr milliseconds version_starts{30'000};
/// A rollback is noticed if it goes back by at most this many versions.
constexpr std::size_t fallbacks_max = 10;

struct endpoint {
  std::string address;
  std::uint16_t port = 0;
};

/// Writes the addresses of one version. @throws too_large
class endpoint_writer {
public:
  endpoint_writer(const node_context& node, const std::string& space, const json_value& remote,
                  bool with_nulls)
    : node_(node), space_(space), remote_(remote), with_nulls_(with_nulls) {}

  /// `remoteServerConfig` as clients get it, which always names the protocol of its service.
  std::string remote_json() {
    auto ref = remote_["serviceRef"];
    if (!ref.is_object() || !ref["transportProtocol"].as_text().empty())
      return json_text(remote_);
    auto protocol = usual_protocol(backends().empty() ? 0 : backends().front().port);
    return with_members(
      remote_, {{"serviceRef", with_members(ref, {{"transportProtocol", json_string(protocol)}})}});
  }

  void write_backends(json_writer& out) {
    write(out, backends(), remote_["serviceRef"]["transportProtocol"].as_text(),
          remote_["exportPath"].as_text(), {});
  }

  void write_frontends(json_writer& out) {
    for (auto& x : remote_["frontEndpointConfigList"].elements()) {
      auto protocol = x["protocol"].as_text();
      auto path = x["path"].as_text();
      if (has_type(x["endpointType"], "DIRECT"))
        write(out, direct(x["endpointData"].as_text(), protocol), protocol, path, x["headers"]);
      else if (has_type(x["endpointType"], "BACKEND"))
        write(out, backends(), protocol, path, x["headers"]);
      else
        write(out, of_service(x["endpointData"]), protocol, path, x["headers"]);
    }
  }

private:
  const std::vector<endpoint>& backends() { return of_service(remote_["serviceRef"]); }

  const std::vector<endpoint>& of_service(const json_value& ref) {
    auto service = service_named(space_, ref);
    auto [known, is_new] = by_service_.try_emplace(service);
    if (is_new && service)
      for (auto& x : usable_instances(node_, service->view()))
        known->second.push_back({x.ip.str(), x.port});
    return known->second;
  }

  /// Without a port, the protocol decides (Nacos `injectFrontendEndpointRef`).
  static std::vector<endpoint> direct(const std::string& text, const std::string& protocol) {
    if (auto address = split_host_port(text))
      return {{std::string(address->host), address->port}};
    if (text.empty())
      return {};
    return {{text, equals_ignore_case(protocol, "http") ? std::uint16_t{80} : std::uint16_t{443}}};
  }

  void write(json_writer& out, const std::vector<endpoint>& all, const std::string& protocol,
             const std::string& path, const json_value& headers) {
    for (auto& x : all) {
      auto before = out.size();
      out.begin_object()
        .field("protocol", protocol.empty() ? usual_protocol(x.port) : protocol)
        .field("address", x.address)
        .field("port", x.port)
        .field("path", path);
      write_field(out, "headers", headers, with_nulls_);
      bytes_ += out.end_object().size() - before;
      if (bytes_ > repeated_bytes_max)
        throw too_large();
    }
  }

  const node_context& node_;
  const std::string& space_;
  const json_value remote_;
  const bool with_nulls_;
  std::map<service_ref, std::vector<endpoint>> by_service_;
  std::size_t bytes_ = 0;
};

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
  endpoint_writer endpoints(node, of.space, remote, x.with_nulls);
  if (remote.is_object())
    out.key("remoteServerConfig").raw(endpoints.remote_json());
  else if (x.with_nulls)
    out.null_field("remoteServerConfig");
  write_field(out, "localServerConfig", server["localServerConfig"], x.with_nulls);
  out.field("enabled", server["enabled"].boolean().value_or(true));
  write_field(out, "status", server["status"], x.with_nulls);
  write_field(out, "capabilities", server["capabilities"], x.with_nulls);
  endpoints.write_backends(out.key("backendEndpoints").begin_array());
  endpoints.write_frontends(out.end_array().key("frontendEndpoints").begin_array());
  out.end_array();
  write_versions(out.key("allVersions"), of);
  auto json = out.end_object().take();
  // Earlier releases of nacre left the parts of a replaced version behind.
  auto read = [&](std::string_view mention, const config_key& key) {
    return server[mention].string() ? read_object(node, key, x.waits) : nullptr;
  };
  add_part(
    json, "toolSpec",
    for_sdks(read("toolsDescriptionRef", tools_key(of.space, of.id, version.version)), tools_type),
    x.with_nulls);
  add_part(json, "resourceSpec",
           for_sdks(read("resourceDescriptionRef", resources_key(of.space, of.id, version.version)),
                    resources_type),
           x.with_nulls);
  return json;
}

/// A version with its content.
struct stored_version {
  const version_record* record = nullptr;
  stored_object_ptr content;
};

/// Adds the services of the version to those that the answer depends on.
stored_version read_version(node_context& node, const server_record& server,
                            const std::string& version, patience waits, poll_answer& answer) {
  auto record =
    std::ranges::find_if(server.versions, [&](auto& one) { return one.version == version; });
  if (record == server.versions.end())
    return {};
  auto content =
    for_sdks(read_object(node, server_key(server.space, server.id, version), waits), server_type);
  if (content)
    for (auto& service : services_in(server.space, content->root()))
      answer.services.emplace_back(service, node.naming.directory.find(service->view()));
  return {&*record, std::move(content)};
}

/// The instances that clients call directly. Nothing if the version is disabled, has a front
/// end, or has no service.
std::optional<std::vector<instance>>
instances_of(const node_context& node, const server_record& server, const stored_version& version) {
  if (!version.content)
    return std::nullopt;
  auto root = version.content->root();
  auto service = service_in(server.space, root);
  if (!service || !root["enabled"].boolean().value_or(true)
      || !root["remoteServerConfig"]["frontEndpointConfigList"].elements().empty())
    return std::nullopt;
  return usable_instances(node, service->view());
}

/// Finds the earlier version that is running after a rollback. SDKs don't report rollbacks.
std::optional<stored_version> running_instead(node_context& node, const server_record& server,
                                              const stored_version& latest, patience waits,
                                              poll_answer& answer) {
  const auto earlier = static_cast<std::size_t>(latest.record - server.versions.data());
  auto own = earlier == 0 ? std::nullopt : instances_of(node, server, latest);
  if (!own || !own->empty() || latest.record->released > time_text(node, version_starts))
    return std::nullopt;
  if (waits == patience::none)
    throw not_in_memory();
  for (std::size_t i = 1; i <= std::min(fallbacks_max, earlier); ++i)
    try {
      auto other = read_version(node, server, server.versions[earlier - i].version, waits, answer);
      // A direct address stays after its server has stopped.
      if (auto all = instances_of(node, server, other);
          all && std::ranges::any_of(*all, &instance::ephemeral))
        return other;
    } catch (const missing_content&) {
      continue; // the status reports it, and this query didn't ask for it
    }
  return std::nullopt;
}

/// Notes the state before it reads it, so that a change in between makes the answer outdated.
std::expected<poll_answer, error> render_details(node_context& node, const mcp_query& x) {
  poll_answer answer;
  answer.configs_version = node.configs.table.version();
  answer.expires = node.clock.steady() + answers_last;
  auto found = find_server(node, x.server, x.waits);
  if (!found)
    return std::unexpected(found.error());
  auto& server = *found;
  auto& wanted = x.version.empty() ? server.latest : x.version;
  auto version = read_version(node, server, wanted, x.waits, answer);
  if (!version.content)
    return std::unexpected(no_version(server, wanted));
  if (x.for_sdk && x.version.empty()) // tools edit and remove what HTTP returns
    if (auto running = running_instead(node, server, version, x.waits, answer))
      version = *std::move(running);
  try {
    answer.json = write_details(node, server, *version.record, version.content->root(), x);
  } catch (const too_large&) {
    return std::unexpected(
      too_large_error("the addresses of this version",
                      "release it with shorter paths and headers, or fewer front ends"));
  }
  return answer;
}

bool still_applies(const node_context& node, const poll_answer& x) {
  return x.configs_version == node.configs.table.version() && node.clock.steady() < x.expires
         && std::ranges::all_of(
           x.services,
           [&](auto& one) { return node.naming.directory.find(one.first->view()) == one.second; });
}

} // namespace

std::expected<std::string, error> describe_mcp_server(node_context& node, const mcp_query& x) {
  // Neither namespaces nor names contain commas.
  auto query = x.server.namespace_id + ',' + x.server.name + ',' + x.version;
  if (auto known = x.for_sdk ? node.configs.mcp_answers.find(query) : nullptr;
      known && still_applies(node, *known))
    return known->json;
  auto made = render_details(node, x);
  if (!made)
    return std::unexpected(made.error());
  auto& answer = *made;
  if (x.for_sdk)
    node.configs.mcp_answers.keep(query, std::make_shared<const poll_answer>(answer),
                                  answer.json.size());
  return std::move(answer.json);
}

std::expected<std::vector<service_ref>, error>
services_of_mcp_server(node_context& node, const mcp_name& name, const std::string& version) {
  auto found = find_server(node, name);
  if (!found)
    return std::unexpected(found.error());
  auto& server = *found;
  std::vector<service_ref> services;
  for (auto& x : server.versions)
    if (version.empty() || x.version == version)
      if (auto stored = read_object(node, server_key(server.space, server.id, x.version)))
        if (auto service = service_in(server.space, stored->root()))
          services.push_back(std::move(service));
  if (services.empty() && !version.empty())
    return std::unexpected(server.has(version)
                             ? error{404, result_code::mcp_endpoint_service_not_found,
                                     "mcp server `" + server.name + "` has no endpoint service"}
                             : no_version(server, version));
  return services;
}

std::string latest_mcp_version(node_context& node, const mcp_name& server) {
  auto found = find_server(node, server);
  return found ? found->latest : std::string();
}

std::expected<page, error> list_mcp_servers(node_context& node, const page_query& x) {
  return read_page(node, x, lists_group, server_type, name_in_tags, [&](const json_value& list) {
    auto latest = latest_in(list);
    std::string detail;
    for (auto& one : listed_versions(list))
      if (one["version"].as_text() == latest)
        detail = with_members(one, {{"is_latest", "true"}});
    return with_members(list, {{"namespaceId", json_string(x.namespace_id)},
                               {"latestPublishedVersion", json_string(latest)},
                               {"version", json_string(latest)},
                               {"versionDetail", detail}});
  });
}

} // namespace nacre::ai
