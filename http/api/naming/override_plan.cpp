#include "http/api/naming/override_plan.hpp"

#include <algorithm>
#include <set>

#include "protocol/bridge/bridge_overrides.hpp"
#include "protocol/model/instance_address.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Whether an override with this id belongs to an instance that the operator means. The instance
/// may no longer exist.
bool is_meant(const std::string& metadata_id, const override_wish& wish) {
  std::string_view id = metadata_id;
  auto before_cluster = id.rfind(':');
  auto where = split_host_port(id.substr(0, before_cluster));
  return where && is_address_of(wish.address, where->host, where->port)
         && (wish.cluster.empty() || wish.cluster == id.substr(before_cluster + 1));
}

std::size_t count_usable(const selection_result& x) {
  return static_cast<std::size_t>(
    std::ranges::count_if(x.instances, [](auto& one) { return is_usable(one.effective); }));
}

/// The instances that consumers call, also unhealthy ones that the protection shows as healthy.
std::size_t count_called(const selection_result& x) {
  return static_cast<std::size_t>(std::ranges::count_if(
    x.instances, [](auto& one) { return one.shown_healthy && one.effective.weight > 0; }));
}

/// What callers get, without the instances of stale sites: nobody knows whether those work.
selection_result select_reliable(service_view& x) {
  if (x.foreign) {
    auto choice = *x.foreign;
    std::erase_if(choice.sources, [](auto& one) { return one.state == source_state::stale; });
    x.foreign = x.chosen(std::move(choice));
  }
  return x.select_for_callers({});
}

class planner {
public:
  planner(const service_view& service, const override_wish& wish)
    : service_(service),
      wish_(wish),
      next_(service.overrides ? *service.overrides : override_table()) {}

  override_plan plan(const std::vector<client_id>& doubted) {
    if (wish_.removes)
      remove_overrides();
    else
      set_overrides();
    plan_.service = service_.key;
    plan_.terms = wish_.terms;
    plan_.earlier = service_.overrides;
    if (!plan_.empty())
      compare(doubted);
    return std::move(plan_);
  }

private:
  void remove_overrides() {
    for (auto& [id, x] : next_)
      if (is_meant(id, wish_))
        plan_.removals.push_back(id);
    for (auto& id : plan_.removals)
      next_.erase(id);
    plan_.found = !plan_.removals.empty();
  }

  void set_overrides() {
    std::set<std::string> present;
    service_.publications.for_each([&](const publication_ptr& x) {
      for (auto& one : x->instances)
        if (auto id = one.metadata_id(); is_meant(id, wish_)) {
          present.insert(id);
          change(std::move(id), &one);
        }
    });
    if (service_.overrides)
      for (auto& [id, x] : *service_.overrides)
        if (is_meant(id, wish_) && !present.contains(id) && changes_while_absent(*x))
          change(id, nullptr);
  }

  /// Without its end, the override of an absent instance expires soon, which is the same as
  /// `enabled=true`. A hold belongs to its bridge.
  bool changes_while_absent(const instance_override& x) const {
    bool loses_end = x.until_ms != 0 && wish_.terms.until_ms == 0;
    return !is_hold(x) && (!loses_end || wish_.enabled == true);
  }

  /// @param published null if only the override of the instance is left
  void change(std::string id, const instance* published) {
    plan_.found = true;
    auto known = next_.find(id);
    override_ptr now = known == next_.end() ? nullptr : known->second;
    bool was_overridden = now != nullptr;
    // A change of one field stores all of this if the instance has no override yet.
    instance_override content{wish_.weight.value_or(now ? now->weight : published->weight),
                              wish_.enabled.value_or(now ? now->enabled : published->enabled),
                              wish_.metadata.value_or(metadata_map{})};
    override_changes maker("", 0, wish_.terms);
    std::vector<override_change> steps;
    auto step = [&](bool given, override_change::kind field) {
      if (!given)
        return;
      steps.push_back({id, content, field});
      now = maker.apply(steps.back(), now);
    };
    step(wish_.weight.has_value(), override_change::kind::set_weight);
    step(wish_.enabled.has_value(), override_change::kind::set_enabled);
    step(wish_.metadata.has_value(), override_change::kind::set_metadata);
    // A client that has disabled itself may enable itself again.
    bool keeps_offline = !now->enabled && (was_overridden || wish_.enabled.has_value());
    if (published && !keeps_offline && same_instance(with_override(*published, *now), *published)) {
      if (next_.erase(id) > 0)
        plan_.removals.push_back(std::move(id));
      return;
    }
    if (auto& earlier = next_[id]; earlier && wish_.terms.until_ms == 0)
      plan_.removed_end_ms = std::max(plan_.removed_end_ms, earlier->until_ms);
    if (!now->enabled && !wish_.enabled.has_value())
      plan_.stays_offline = true;
    next_[id] = now;
    std::move(steps.begin(), steps.end(), std::back_inserter(plan_.changes));
  }

  void compare(const std::vector<client_id>& doubted) {
    service_view view(service_);
    auto before = select_reliable(view);
    view.overrides = std::make_shared<const override_table>(std::move(next_));
    for (auto& client : doubted)
      view.publications = view.publications.without(client);
    auto selected = select_reliable(view);
    auto* count = count_usable(before) > 0 ? count_usable : count_called;
    plan_.available_before = count(before);
    plan_.available_after = count(selected);
    plan_.usable_after = count_usable(selected);
    plan_.protect_threshold = service_.protect_threshold();
    plan_.reaches_protection = selected.reaches_protection;
    plan_.subscribers = service_.subscribers.size();
  }

  const service_view& service_;
  const override_wish& wish_;
  override_table next_;
  override_plan plan_;
};

} // namespace

override_plan plan_overrides(const service_view& service, const override_wish& wish,
                             const std::vector<client_id>& doubted) {
  return planner(service, wish).plan(doubted);
}

} // namespace nacre
