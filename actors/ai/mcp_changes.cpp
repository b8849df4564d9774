// Releases and removals of MCP servers.
#include <algorithm>

#include "actors/ai/mcp_addresses.hpp"
#include "actors/ai/mcp_specification.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/phrases.hpp"
#include "protocol/text/copy_json.hpp"

namespace nacre::ai {

namespace {

/// They have to fit into one replicated write.
constexpr std::size_t renamed_bytes_max = 4 * 1024 * 1024;

bool is_uuid(std::string_view id) {
  return id.size() == uuid_chars && id.find_first_not_of("0123456789abcdefABCDEF-") == id.npos;
}

/// A server without versions. @param id empty to choose one
std::expected<server_record, error> new_server(release_plan& plan, const std::string& space,
                                               const std::string& name, const std::string& id) {
  auto is_taken = [&](const std::string& x) { return plan.find(list_key(space, x)); };
  if (!id.empty() && !is_uuid(id))
    return std::unexpected(
      error{400, result_code::parameter_validate_error, "`serverSpecification.id` is not a UUID"});
  if (!id.empty() && is_taken(id))
    return std::unexpected(error{409, result_code::resource_conflict,
                                 "mcp server with the id `" + id + "` " + phrases::has_existed});
  server_record x;
  x.space = space;
  x.id = id.empty() ? id_for(space, name) : id;
  while (is_taken(x.id)) // by a server that had this name before
    x.id = id_for(space, x.id);
  return x;
}

/// The server that a release changes or creates, as it is now.
std::expected<server_record, error> server_for(release_plan& plan, const mcp_release& x,
                                               const mcp_specification& wanted) {
  auto& space = x.server.namespace_id;
  auto& name = wanted.name;
  if (x.what != mcp_release::kind::update) {
    auto found = find_server(plan, {space, name});
    if (!found)
      return new_server(plan, space, name, wanted.id);
    if (x.what == mcp_release::kind::create)
      return std::unexpected(error{409, result_code::resource_conflict,
                                   "mcp server `" + name + "` " + phrases::has_existed
                                     + ", please update it rather than create"});
    return found;
  }
  bool has_known_id = !wanted.id.empty() && plan.find(list_key(space, wanted.id));
  auto found = find_server(plan, {space, name, has_known_id ? wanted.id : x.server.id});
  if (found && found->name != name) {
    if (auto refused = check_permission(plan.node, plan.by,
                                        {needs_ai, access_action::write, space, {}, found->name}))
      return std::unexpected(refused);
    if (find_list(plan.node, {space, name}))
      return std::unexpected(error{409, result_code::resource_conflict,
                                   "mcp server `" + name + "` " + phrases::has_existed});
  }
  return found;
}

/// Reads through a plan, which then fails if one of the parts changes.
std::string md5_of_parts(release_plan& plan, const server_record& x) {
  std::string all;
  for (auto& key : {list_key(x.space, x.id), server_key(x.space, x.id, x.latest),
                    tools_key(x.space, x.id, x.latest), resources_key(x.space, x.id, x.latest)}) {
    auto entry = plan.find(key);
    all += (entry ? entry->formal.md5 : "") + ' ';
  }
  return hex_md5(all);
}

/// Publishes the list with the stored version that is the latest.
void publish_list_for_stored(release_plan& plan, const server_record& server) {
  auto latest = plan.read(server_key(server.space, server.id, server.latest));
  publish_list(plan, server, latest ? latest->root() : json_value());
}

/// Plans the release of one version.
class new_version {
public:
  /// @param server as it is after the release
  new_version(release_plan& plan, const mcp_specification& wanted, const server_record& server)
    : plan_(plan), wanted_(wanted), server_(server), services_(plan, server, wanted.version) {}

  /// Gives the other versions and their services the new name, so that another server can take the
  /// old one.
  error rename_others() {
    std::vector<std::pair<config_key, stored_object_ptr>> all;
    own_services::versions_by_service named;
    std::size_t bytes = 0;
    for (auto& x : server_.versions) {
      auto key = server_key(server_.space, server_.id, x.version);
      auto stored = x.version == wanted_.version ? nullptr : plan_.read(key);
      if (!stored)
        continue;
      bytes += stored->text->size();
      if (bytes > renamed_bytes_max)
        return {400, result_code::parameter_validate_error,
                "a rename rewrites all versions, which can have at most "
                  + std::to_string(renamed_bytes_max) + " bytes without their tools: remove some"};
      named.merge(services_.named_by(stored->root(), x.version));
      all.emplace_back(std::move(key), std::move(stored));
    }
    for (auto& [service, version] : named)
      services_.move(service, version);
    for (auto& [key, stored] : all)
      plan_.publish(key, renamed(stored->root()), server_.name, mark_tag);
    return {};
  }

  /// @returns the JSON of this version, which names the services as they are afterwards
  std::string change_addresses(const std::string& now) {
    auto& version = wanted_.version;
    auto stored = plan_.read(server_key(server_.space, server_.id, version));
    auto replaced = stored ? stored->root() : json_value();
    auto before = services_.of_stored(replaced, version);
    auto own = services_.next(version, before);
    auto address = wanted_.direct_address();
    auto service = wanted_.named_service(server_.space);
    json_value kept;
    if (!wanted_.is_stdio() && !service && !address) {
      kept = replaced["remoteServerConfig"]["serviceRef"];
      service = service_named(server_.space, kept);
    }
    if (!wanted_.is_stdio() && (!service || service == own))
      service = before && !address ? before : own;
    auto json = wanted_.server_json(server_, service, kept, now);
    json_document made(json, json_numbers::exact);
    auto named = services_in(server_.space, made.root());
    auto had = services_.named_by(replaced, version);
    for (auto& [one, owner] : had) {
      if (!std::ranges::contains(named, one))
        one == before ? services_.remove(one) : services_.remove_leftovers(one);
      else if (services_.next(owner, one) != one && !services_.is_in_use(one))
        services_.move(one, owner);
    }
    if (address)
      services_.put(own, *address);
    else if (!had.contains(own))
      services_.remove_leftovers(own);
    auto has_moved = [&](auto& x) { return services_.successor(x) != x; };
    return std::ranges::any_of(named, has_moved) ? renamed(made.root()) : json;
  }

  /// Refuses a version that shows services which its author may not see.
  error check_services(const json_value& stored) const {
    for (auto& x : services_in(server_.space, stored))
      if (auto refused =
            check_service_of_mcp_server(plan_.node, plan_.by, server_.name, x, access_action::read))
        return refused;
    return {};
  }

private:
  /// A copy of `object` in which the member `key` names the successor of its service.
  std::string with_successor(const json_value& object, std::string_view key) const {
    auto service = service_named(server_.space, object[key]);
    auto successor = services_.successor(service);
    if (!service || successor == service)
      return json_text(object);
    return with_members(
      object, {{key, with_members(object[key], {{"serviceName", json_string(successor->name)}})}});
  }

  std::string renamed(const json_value& stored) const {
    constexpr std::string_view fronts_key = "frontEndpointConfigList";
    auto name = json_string(server_.name);
    if (!stored["remoteServerConfig"].is_object())
      return with_members(stored, {{"name", name}});
    auto remote = with_successor(stored["remoteServerConfig"], "serviceRef");
    if (auto fronts = stored["remoteServerConfig"][fronts_key]; fronts.is_array()) {
      json_writer out;
      out.begin_array();
      for (auto& x : fronts.elements())
        out.raw(with_successor(x, "endpointData"));
      const auto text = std::move(remote);
      json_document with_old_fronts(text, json_numbers::exact);
      remote = with_members(with_old_fronts.root(), {{fronts_key, out.end_array().take()}});
    }
    return with_members(stored, {{"name", name}, {"remoteServerConfig", remote}});
  }

  release_plan& plan_;
  const mcp_specification& wanted_;
  const server_record& server_;
  own_services services_;
};

error plan_release(release_plan& plan, const mcp_release& x) {
  mcp_specification wanted(x);
  if (auto invalid = wanted.check(plan.node))
    return invalid;
  auto found = server_for(plan, x, wanted);
  if (!found)
    return found.error();
  auto& server = *found;
  if (!x.expected_md5.empty() && x.expected_md5 != md5_of_parts(plan, server))
    return {409, result_code::resource_conflict, phrases::mcp_server_changed};
  auto& version = wanted.version;
  plan.is_repeated = x.what == mcp_release::kind::release && server.has(version);
  if (plan.is_repeated)
    return {409, result_code::mcp_version_exists,
            "mcp server `" + wanted.name + "` version `" + version + "` " + phrases::has_existed};
  bool has_new_name = std::exchange(server.name, wanted.name) != wanted.name;
  auto now = time_text(plan.node);
  if (!server.has(version))
    server.versions.push_back({version, now});
  if (server.latest.empty() || wanted.asks_to_be_latest())
    server.latest = version;
  plan.id = server.id;

  new_version made(plan, wanted, server);
  if (has_new_name) {
    plan.change.unique_tag = std::string(name_tag) + server.name;
    if (auto refused = made.rename_others())
      return refused;
  }
  auto json = made.change_addresses(now);
  json_document stored(json, json_numbers::exact);
  if (auto refused = made.check_services(stored.root()))
    return refused;
  auto tools = tools_key(server.space, server.id, version);
  auto resources = resources_key(server.space, server.id, version);
  if (!x.tools.empty())
    plan.publish(tools, wanted.tools_json(), server.name, mark_tag);
  if (!x.resources.empty())
    plan.publish(resources, x.resources, server.name, mark_tag);
  plan.publish(server_key(server.space, server.id, version), std::move(json), server.name,
               mark_tag);
  // Readers start with the list, so they never find a version without its parts.
  if (server.latest == version)
    publish_list(plan, server, stored.root());
  else
    publish_list_for_stored(plan, server);
  if (x.tools.empty())
    plan.remove(std::move(tools));
  if (x.resources.empty())
    plan.remove(std::move(resources));
  return {};
}

error plan_removal(release_plan& plan, const mcp_name& name, const std::string& version,
                   const std::string& expected_md5) {
  auto found = find_server(plan, name);
  if (!found)
    return found.error();
  auto& server = *found;
  // A rename may have come after the check of the request.
  if (auto refused = check_permission(
        plan.node, plan.by, {needs_ai, access_action::write, server.space, {}, server.name}))
    return refused;
  if (!expected_md5.empty() && expected_md5 != md5_of_parts(plan, server))
    return {409, result_code::resource_conflict, phrases::mcp_server_changed};
  if (!version.empty() && !server.has(version))
    return no_version(server, version);
  auto is_removed = [&](auto& x) { return version.empty() || x.version == version; };
  auto before = server.versions;
  std::erase_if(server.versions, is_removed);
  // The list changes first, so that no reader looks for a removed version.
  if (server.versions.empty()) {
    plan.remove(list_key(server.space, server.id));
  } else {
    if (server.latest == version)
      server.latest = highest_version(server.versions);
    publish_list_for_stored(plan, server);
  }
  own_services services(plan, server);
  for (auto& x : before) {
    if (!is_removed(x))
      continue;
    auto stored = plan.read(server_key(server.space, server.id, x.version));
    if (auto own = stored ? services.of_stored(stored->root(), x.version) : nullptr)
      services.remove(own);
    else
      services.remove_leftovers(services.next(x.version, nullptr));
    for (auto& named : services.named_by(stored ? stored->root() : json_value(), x.version))
      services.remove_leftovers(named.first);
    for (auto key_of_part : {server_key, tools_key, resources_key})
      plan.remove(key_of_part(server.space, server.id, x.version));
  }
  return {};
}

} // namespace

std::string md5_of_mcp_server(node_context& node, const mcp_name& server) {
  auto found = find_server(node, server);
  const author nobody;
  release_plan reader(node, nobody);
  return found ? md5_of_parts(reader, *found) : "";
}

void store_mcp_server(const node_context_ptr& node, mcp_release x, release_done done) {
  auto by = x.by;
  carry_out(
    node, std::move(by), [x = std::move(x)](release_plan& plan) { return plan_release(plan, x); },
    std::move(done));
}

void remove_mcp_server(const node_context_ptr& node, const mcp_name& server,
                       const std::string& version, const author& by, release_done done,
                       const std::string& expected_md5) {
  carry_out(
    node, by, [=](release_plan& plan) { return plan_removal(plan, server, version, expected_md5); },
    std::move(done));
}

} // namespace nacre::ai
