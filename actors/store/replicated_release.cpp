// The effect of `replicated::change_release`.
#include <algorithm>

#include "actors/store/replicated_state.hpp"
#include "protocol/ai/resource.hpp"
#include "protocol/model/naming_rules.hpp"
#include "protocol/review/direct_change.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

class replicated_state::release_applier {
public:
  using release = replicated::change_release;

  release_applier(replicated_state& state, const replicated::request& from,
                  std::vector<replicated::change>& steps)
    : state_(state), from_(from), steps_(steps) {}

  /// Nothing can fail after this.
  outcome check(release& x) {
    bool is_complete = true; // first, so that a refusal leaves no upload behind
    for (auto& part : x.configs)
      if (auto* publish = std::get_if<configs::publish>(&part))
        is_complete = configs::take_upload(state_.configs_, *publish) && is_complete;
    if (!is_complete)
      return {ec::unavailable, "a part of the content is missing, try again"};
    bool is_reviewed = from_.rules >= 3 && ai::is_resource_group(x.list.group);
    for (auto& part : x.configs) {
      if (auto why = state_.mirrors_->refusal_of(key_of(part)))
        return {ec::review_refused, std::move(*why)};
      if (auto why = reviews::refusal_of_part(*state_.reviews_, part, from_.by);
          why && !is_reviewed)
        return {ec::review_refused, std::move(*why)};
    }
    if (!std::ranges::all_of(x.reads, [&](auto& one) { return is_unchanged(one); })
        || has_tag_twice(x))
      return {ec::config_conflict, "other changes keep getting in between, try again"};
    for (auto& address : x.new_addresses)
      if (auto* known = state_.find(address.service);
          known && known->metadata && known->metadata->ephemeral)
        return {ec::kind_conflict,
                kind_conflict_text(address.service.view().grouped_name(), false)};
    return {};
  }

  void run(release& x) {
    for (auto& address : x.old_addresses)
      if (!address.successor.empty())
        hand_over(address);
    for (auto& address : x.new_addresses)
      replace_addresses(address.service, unchecked_service(address.what), {address.what});
    for (auto& part : x.configs) {
      auto change = as_config_change(std::move(part));
      reviews::remove_approver(change);
      auto result = state_.apply_config(std::move(change), from_);
      if (auto* changed = std::get_if<configs::effect>(&result.effect))
        steps_.emplace_back(std::move(*changed));
    }
    for (auto& address : x.old_addresses)
      remove_service(address.service);
  }

private:
  bool is_unchanged(const release::expected& x) const {
    auto* entry = state_.configs_.find(x.key);
    return (entry ? entry->formal.md5 : std::string()) == x.md5;
  }

  bool has_tag_twice(const release& x) const {
    auto& all = state_.configs_.entries;
    auto is_in_group = [&](const config_key& key) {
      return key.namespace_id == x.list.namespace_id && key.group == x.list.group;
    };
    if (x.unique_tag.empty())
      return false;
    for (auto i = all.lower_bound({x.list.namespace_id, x.list.group, {}});
         i != all.end() && is_in_group(i->first); ++i)
      for (auto tag : split(i->second->formal.detail("config_tags"), ','))
        if (tag == x.unique_tag && i->first != x.list)
          return true;
    return false;
  }

  static service_metadata_ptr unchecked_service(const instance& x) {
    return std::make_shared<const service_metadata>(replicated::settings_for_direct_address(x));
  }

  /// @param settings apply if the service has none
  void replace_addresses(const replicated::service_name& service, service_metadata_ptr settings,
                         const std::vector<instance>& wanted) {
    auto& record = state_.services_[service];
    if (settings && (!record.metadata || record.metadata->ephemeral)) {
      record.metadata = std::move(settings);
      steps_.emplace_back(replicated::metadata_changed{service, record.metadata});
    }
    auto before = std::exchange(record.instances, {});
    state_.instances_ += wanted.size() - before.size();
    for (auto& x : wanted) {
      instance_key where{x.ip.str(), x.port};
      before.erase(where);
      auto& place = record.instances[where];
      place = {std::make_shared<const instance>(x), x.healthy ? 0 : from_.at_ms};
      steps_.emplace_back(replicated::instance_put{service, place.what, place.unhealthy_since_ms});
    }
    for (auto& [where, x] : before)
      steps_.emplace_back(replicated::instance_removed{service, where.first, where.second});
  }

  void hand_over(const release::remove_address& x) {
    replicated::service_name successor{x.service.namespace_id, x.service.group, x.successor};
    remove_service(successor); // stored data may have a leftover of this name
    auto* known = state_.find(x.service);
    if (!known || known->instances.empty())
      return;
    std::vector<instance> all;
    for (auto& [where, one] : known->instances)
      all.push_back(*one.what);
    replace_addresses(successor, known->metadata, all);
    if (known->overrides) {
      state_.services_[successor].overrides = known->overrides;
      steps_.emplace_back(replicated::overrides_changed{successor, known->overrides});
    }
  }

  void remove_service(const replicated::service_name& service) {
    if (!state_.find(service))
      return;
    replace_addresses(service, nullptr, {});
    state_.services_.erase(service);
    steps_.emplace_back(replicated::service_removed{service});
  }

  replicated_state& state_;
  const replicated::request& from_;
  std::vector<replicated::change>& steps_;
};

outcome replicated_state::apply_release(replicated::change_release x,
                                        const replicated::request& from,
                                        std::vector<replicated::change>& steps) {
  release_applier applier(*this, from, steps);
  auto checked = applier.check(x);
  if (checked.ok())
    applier.run(x);
  return checked;
}

} // namespace nacre
