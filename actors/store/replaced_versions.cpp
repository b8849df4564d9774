#include "actors/store/replaced_versions.hpp"

#include <algorithm>

namespace nacre {

namespace {

template <class T, class... All>
concept any_of_types = (std::same_as<T, All> || ...);

/// One `add` for each change that replaces a record with a version.
class version_collector {
public:
  explicit version_collector(const replicated_state& state) : state_(state) {}

  version_set found;

  template <class... Changes>
  void add(const std::variant<Changes...>& x) {
    std::visit([this](auto& change) { this->add(change); }, x);
  }

  /// For commands that only wrap a change. Others have no record.
  template <class Change>
  void add(const Change& x) {
    if constexpr (any_of_types<Change, replicated::change_config, replicated::change_review,
                               reviews::submit, reviews::submit_with_account>)
      add(x.what);
  }

  void add(const replicated::change_release& x) {
    for (const auto& part : x.configs)
      add(part);
  }

  void add(const configs::publish& x) { add_config(x.key, x.gray == rollout_name ? "" : x.gray); }
  void add(const configs::finish_rollout& x) { add_config(x.key, {}); }
  void add(const configs::remove& x) { add_config(x.key, x.gray, x.gray.empty()); }

  void add(const any_of_types<reviews::put_policy, reviews::remove_policy> auto& x) {
    const auto& all = state_.reviews().policies;
    if (auto known = all.find(x.namespace_id); known != all.end())
      found.add(version_of(known->second));
  }

  void add(const any_of_types<replicated::create_service, replicated::update_service,
                              replicated::put_cluster, replicated::remove_service> auto& x) {
    if (const auto* known = state_.find(x.service); known && known->metadata)
      found.add(version_of(*known->metadata));
  }

  void add(const replicated::put_instance& x) { add_instance(x.service, x.what.ip, x.what.port); }
  void add(const replicated::remove_instance& x) { add_instance(x.service, x.ip, x.port); }

  void add(const replicated::change_parts& x) {
    const auto* known = state_.find(x.service);
    for (const auto& change : x.changes)
      for (auto& part :
           parts_of(known ? override_in(known->overrides, change.metadata_id) : nullptr))
        found.add(version_of(change.metadata_id, part), change.part.replaces(part));
  }

  void add(const replicated::put_overrides& x) {
    const auto* known = state_.find(x.service);
    for (const auto& [id, content, how] : x.changes)
      for (auto& part : parts_of(known ? override_in(known->overrides, id) : nullptr))
        found.add(version_of(id, part));
  }

  void add(const replicated::put_namespace& x) { add_namespace(x.record.id); }
  void add(const replicated::remove_namespace& x) {
    add_namespace(x.id);
    if (has_contents(x.id))
      found.add("contents"); // no read returns this version
  }

  void add(const replicated::change_role& x) {
    const auto& access = state_.access();
    std::vector<std::string> users;
    for (const auto& [user, roles] : access.roles)
      if (std::ranges::contains(roles, x.what.role))
        users.push_back(user);
    auto known = access.permissions.find(x.what.role);
    // The leftovers of a removed user don't hinder a new one.
    if (!users.empty() || x.what.first.empty())
      found.add(version_of(users, known == access.permissions.end() ? std::vector<permission>()
                                                                    : known->second));
  }

private:
  void add_config(const config_key& key, std::string_view gray, bool replaces_all = false) {
    const auto* entry = state_.configs().find(key);
    if (!entry)
      return;
    found.add(version_of(*entry, {}), gray.empty());
    for (const auto& x : entry->grays)
      found.add(version_of(*entry, x.name), replaces_all || x.name == gray);
  }

  void add_instance(const replicated::service_name& service, std::string_view ip,
                    std::uint16_t port) {
    if (const auto* known = state_.find(service))
      if (auto one = known->instances.find({std::string(ip), port}); one != known->instances.end())
        found.add(version_of(*one->second.what));
  }

  void add_namespace(const std::string& id) {
    if (auto known = state_.namespaces().find(id); known != state_.namespaces().end())
      found.add(version_of(known->second));
  }

  bool has_contents(const std::string& id) const {
    const auto& configs = state_.configs().entries;
    if (auto x = configs.lower_bound({id, {}, {}});
        x != configs.end() && x->first.namespace_id == id)
      return true;
    const auto& services = state_.services();
    for (auto x = services.lower_bound({id, {}, {}});
         x != services.end() && x->first.namespace_id == id; ++x)
      if (x->second.metadata || !x->second.instances.empty())
        return true;
    return std::ranges::any_of(state_.reviews().drafts, [&](auto& x) {
      return x.second->is_open() && key_of(x.second->what).namespace_id == id;
    });
  }

  const replicated_state& state_;
};

} // namespace

version_set versions_for(const replicated_state& state, const replicated::command& x) {
  version_collector all(state);
  all.add(x);
  return std::move(all.found);
}

} // namespace nacre
