#include "actors/ai/mcp_addresses.hpp"

namespace nacre::ai {

namespace {

/// Whether the service has the settings that the registry gives it for a direct address.
bool is_for_direct_address(const node_context& node, const service_ref& service) {
  auto settings = node.naming.metadata.metadata(service->view());
  return settings && !settings->ephemeral
         && cluster_of(settings, std::string(default_cluster)).checker.type
              == health_checker::kind::none;
}

} // namespace

service_ref own_services::of_stored(const json_value& stored, const std::string& version) const {
  auto service = service_named(server_.space, stored["remoteServerConfig"]["serviceRef"]);
  if (!service || service->group != endpoints_group)
    return nullptr;
  auto name = stored["name"].as_text();
  auto own = service_name_of(name, version);
  bool is_own = service->name == own || service->name == own + '#' + server_.id
                || service->name == name + "::" + version;
  return is_own ? service : nullptr;
}

own_services::versions_by_service own_services::named_by(const json_value& stored,
                                                         const std::string& version) const {
  versions_by_service all;
  auto name = stored["name"].as_text();
  for (auto& service : services_in(server_.space, stored)) {
    std::string_view usual = service->name;
    if (usual.ends_with('#' + server_.id))
      usual.remove_suffix(1 + server_.id.size());
    auto owner = usual.substr(std::min(name.size() + 2, usual.size()));
    if (service->group == endpoints_group && usual == service_name_of(name, owner)
        && !owner.contains('#'))
      all[service] = owner;
  }
  if (auto own = of_stored(stored, version))
    all[own] = version;
  return all;
}

bool own_services::is_in_use(const service_ref& service) {
  if (!named_) {
    named_.emplace();
    for (auto& x : server_.versions)
      if (auto stored = x.version == changed_
                          ? nullptr
                          : plan_.read(server_key(server_.space, server_.id, x.version)))
        for (auto& one : services_in(server_.space, stored->root()))
          named_->insert(one);
  }
  return named_->contains(service)
         || std::ranges::any_of(successors_, [&](auto& x) { return x.second == service; });
}

bool own_services::belongs_to_another_server(const service_ref& service) {
  constexpr std::string_view end = "-mcp-server.json";
  if (!others_) {
    others_.emplace();
    for (auto& x : entries_of(plan_.node, server_.space, servers_group)) {
      std::string_view id = x->key.data_id;
      if (!id.starts_with(server_.id) && id.size() > uuid_chars + end.size() && id.ends_with(end))
        others_->insert(
          service_name_of(x->formal.detail("appName"),
                          id.substr(uuid_chars + 1, id.size() - uuid_chars - 1 - end.size())));
    }
  }
  return others_->contains(service->name);
}

service_ref own_services::next(const std::string& version, const service_ref& before) {
  auto service =
    make_service_ref({server_.space, endpoints_group, service_name_of(server_.name, version)});
  auto unique =
    make_service_ref({server_.space, endpoints_group, service->name + '#' + server_.id});
  // Other versions can still have the address that an earlier version with this number had.
  // That stays so after a rename.
  bool is_taken = before ? before->name.ends_with('#' + server_.id)
                         : is_for_direct_address(plan_.node, service) && is_in_use(service);
  return is_taken || belongs_to_another_server(service) ? unique : service;
}

void own_services::put(const service_ref& service, const instance& address) {
  plan_.change.new_addresses.push_back({replicated::name_of(*service), address});
}

void own_services::remove(const service_ref& service) {
  if (!belongs_to_another_server(service) && !is_in_use(service) && removed_.insert(service).second)
    plan_.change.old_addresses.push_back({replicated::name_of(*service), {}});
}

void own_services::remove_leftovers(const service_ref& service) {
  if (is_for_direct_address(plan_.node, service))
    remove(service);
}

void own_services::move(const service_ref& before, const std::string& version) {
  auto service = next(version, before);
  if (service == before || successors_.contains(before) || belongs_to_another_server(before)
      || is_in_use(service))
    return;
  successors_[before] = service;
  plan_.change.old_addresses.push_back({replicated::name_of(*before), service->name});
}

service_ref own_services::successor(const service_ref& service) const {
  auto found = service ? successors_.find(service) : successors_.end();
  return found == successors_.end() ? service : found->second;
}

} // namespace nacre::ai
