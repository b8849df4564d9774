#include "http/api/inspect/active_actors.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "actors/connections/connection_client.hpp"
#include "actors/naming/service.hpp"
#include "http/api/caller_rights.hpp"
#include "protocol/model/naming_rules.hpp"

namespace nacre {

namespace {

/// Keeps the actors with the latest times.
template <class Time>
class latest_actors {
public:
  bool admits(Time at) const { return found_.size() < kept_max || at > found_.begin()->first; }

  void add(Time at, named_child x) {
    if (found_.size() == kept_max)
      found_.erase(found_.begin());
    found_.emplace(at, std::move(x));
  }

  void move_to(std::vector<named_child>& all) {
    for (auto& [at, x] : found_)
      all.push_back(std::move(x));
  }

private:
  /// Several times as many as a report lists, because it lists the busiest of them.
  static constexpr std::size_t kept_max = 32;

  std::multimap<Time, named_child> found_;
};

template <class State, class Handle>
named_child child_of(const Handle& actor, std::string key) {
  return {caf::actor_cast<caf::strong_actor_ptr>(actor), &kind_of<State>, std::move(key)};
}

/// @param full_name as in `service_key::full_name`
service_key_view service_in(std::string_view full_name) {
  auto end = std::min(full_name.find("@@"), full_name.size());
  auto parts = split_grouped_name(full_name.substr(std::min(end + 2, full_name.size())));
  return {full_name.substr(0, end), parts.group, parts.name};
}

} // namespace

member_filter visible_members(const http_call& c) {
  auto rights = rights_of(c);
  if (rights.may_read_all_namespaces())
    return nullptr;
  return [rights](const named_child& x) {
    return x.kind == &kind_of<service_state> && rights.may_read(service_in(x.key));
  };
}

std::vector<named_child> active_actors(const node_context& node, const member_filter& may_see) {
  latest_actors<wall_time> services;
  node.naming.directory.for_each(
    [&](const service_ref& key, const service_actor& actor, const service_view_ptr& view) {
      if (!view || !services.admits(view->ref_time))
        return;
      if (auto x = child_of<service_state>(actor, key->full_name()); !may_see || may_see(x))
        services.add(view->ref_time, std::move(x));
    });
  latest_actors<steady_time> connections;
  node.connections.table.for_each([&](const connection_ptr& x) {
    auto at = x->active.load();
    auto actor = x->actor.get();
    if (!actor || !connections.admits(at))
      return;
    if (auto child = child_of<connection_client_state>(actor, x->info.id);
        !may_see || may_see(child))
      connections.add(at, std::move(child));
  });
  std::vector<named_child> all;
  services.move_to(all);
  connections.move_to(all);
  return all;
}

} // namespace nacre
