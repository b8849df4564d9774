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

using kind = override_part::kind;
using part_list = std::vector<override_part>;

/// Callers choose the reasons.
constexpr std::ptrdiff_t offline_parts_max = 16;

std::ptrdiff_t count_offline(const part_list& x) {
  return std::ranges::count(x, kind::offline, &override_part::what);
}

/// Null if `all` has no part that `x` would replace.
const override_part* counterpart(const part_list& all, const override_part& x) {
  auto found = std::ranges::find_if(all, [&](auto& one) { return x.replaces(one); });
  return found == all.end() ? nullptr : &*found;
}

/// A part that a wish has set again is another one, so that previews go on listing its instance.
bool is_same_part(const override_part& a, const override_part& b) {
  return a.set_ms == b.set_ms && a.how == b.how && version_of("", a) == version_of("", b);
}

/// Whether the instance is the same without this part.
bool is_needless(const override_part& x, const instance& published) {
  return (x.what == kind::online && published.enabled)
         || (x.what == kind::weight && x.weight == published.weight)
         || (x.what == kind::metadata && x.metadata.empty());
}

/// Callers who give no reason share one entry.
bool shortens_maintenance(const override_part& x, const override_part& old) {
  return x.what == kind::offline && x.set_by != old.set_by
         && x.how != override_part::mode::releasing && x.until_ms != 0
         && (old.until_ms == 0 || old.until_ms > x.until_ms);
}

std::vector<undo_step> way_back(const std::string& id, const part_list& before,
                                const part_list& after) {
  std::vector<undo_step> steps;
  for (const auto& x : after)
    if (const auto* old = counterpart(before, x); !old || version_of(id, *old) != version_of(id, x))
      steps.push_back({{id, old ? *old : x, old == nullptr}, version_of(id, x)});
  for (const auto& old : before)
    if (!counterpart(after, old))
      steps.push_back({{id, old}, std::string(no_version)});
  return steps;
}

} // namespace

version_set override_planner::add(const override_wish& wish) {
  version_set versions;
  std::set<std::string> present;
  service_->publications.for_each([&](const publication_ptr& x) {
    for (auto& one : x->instances)
      if (auto id = one.metadata_id();
          is_meant(id, wish) && (!wish.removes || service_->override_of(one))) {
        present.insert(id);
        change(id, &one, wish, versions);
      }
  });
  if (service_->overrides)
    for (auto& [id, x] : *service_->overrides) // a hold belongs to its bridge
      if (is_meant(id, wish) && !present.contains(id) && (wish.removes || !is_hold(*x)))
        change(id, nullptr, wish, versions);
  return versions;
}

void override_planner::change(const std::string& id, const instance* published,
                              const override_wish& wish, version_set& versions) {
  plan_.found = true;
  const auto* known = override_in(service_->overrides, id);
  auto before = parts_of(known);
  auto& x = edits_.try_emplace(id, edited{published, before}).first->second;
  x.asks_for_state = x.asks_for_state || wish.enabled.has_value();
  auto remove_if = [&](auto is_replaced) {
    std::erase_if(x.parts, is_replaced);
    for (auto& one : before)
      versions.add(version_of(id, one), is_replaced(one));
  };
  override_part part{.how =
                       wish.releases ? override_part::mode::releasing : override_part::mode::own,
                     .weight = wish.weight.value_or(published ? published->weight : known->weight),
                     .set_by = origin_.by,
                     .set_ms = std::max(origin_.at_ms, known ? known->set_ms + 1 : 0),
                     .reason = wish.terms.reason,
                     .until_ms = wish.terms.until_ms};
  auto put = [&](kind what) {
    part.what = what;
    part.metadata =
      what == kind::metadata ? wish.metadata.value_or(metadata_map()) : metadata_map();
    remove_if([&](auto& one) { return part.replaces(one); });
    // An instance that is away will most likely return enabled.
    if (wish.removes
        || (published ? is_needless(part, *published)
                      : what != kind::weight && is_needless(part, instance())))
      return;
    const auto* old = counterpart(before, part);
    if (old && part.until_ms == 0)
      plan_.removed_end_ms = std::max(plan_.removed_end_ms, old->until_ms);
    if (old && !origin_.names_versions && !wish.part && shortens_maintenance(part, *old))
      plan_.refusal = {ec::version_conflict,
                       old->set_by + " has taken " + id
                         + " offline for longer, with the same reason. Give another reason"};
    x.parts.push_back(part);
  };
  if (wish.part)
    return put(*wish.part);
  if (wish.removes || wish.enabled == true)
    remove_if([&](auto& one) { return wish.removes || one.what == kind::offline; });
  if (wish.enabled)
    put(*wish.enabled ? kind::online : kind::offline);
  if (wish.weight)
    put(kind::weight);
  if (wish.metadata)
    put(kind::metadata);
}

override_ptr override_planner::store_parts(const std::string& id, const edited& x) {
  if (count_offline(x.parts) > offline_parts_max)
    plan_.refusal = {ec::illegal_value, "an instance can be offline for at most "
                                          + std::to_string(offline_parts_max) + " reasons"};
  auto before = parts_of(override_in(service_->overrides, id));
  for (auto& old : before)
    if (const auto* next = counterpart(x.parts, old); !next || !is_same_part(*next, old)) {
      plan_.versions.add(version_of(id, old));
      plan_.changes.push_back({id, old, true});
    }
  for (const auto& next : x.parts)
    if (const auto* old = counterpart(before, next); !old || !is_same_part(next, *old))
      plan_.changes.push_back({id, next});
  return override_of_parts(x.parts);
}

override_plan override_planner::finish(const std::vector<client_id>& doubted) && {
  plan_.service = service_->key;
  if (edits_.empty())
    return std::move(plan_);
  auto table = service_->overrides ? *service_->overrides : override_table();
  for (auto& [id, x] : edits_) {
    const auto* known = override_in(service_->overrides, id);
    auto before = parts_of(known);
    if (std::ranges::is_permutation(before, x.parts, is_same_part))
      continue;
    // Nobody has asked for the values that Nacos' calls pin beside the changed one.
    if (x.published && count_offline(x.parts) == 0)
      std::erase_if(x.parts, [&published = *x.published](auto& one) {
        return one.how == override_part::mode::pinned && is_needless(one, published);
      });
    auto next = store_parts(id, x);
    plan_.instances.push_back(id);
    std::ranges::move(way_back(id, before, parts_of(next.get())), std::back_inserter(plan_.undo));
    plan_.set_ms = std::max(plan_.set_ms, known ? known->set_ms : 0);
    plan_.keeps_override = plan_.keeps_override || next != nullptr;
    plan_.stays_offline = plan_.stays_offline || (next && !next->enabled && !x.asks_for_state);
    if (next)
      table[id] = std::move(next);
    else
      table.erase(id);
  }
  if (!plan_.instances.empty())
    compare(std::move(table), doubted);
  return std::move(plan_);
}

void override_planner::compare(override_table next, const std::vector<client_id>& doubted) {
  service_view view(*service_);
  auto before = select_reliable(view);
  view.overrides = std::make_shared<const override_table>(std::move(next));
  for (auto& client : doubted)
    view.publications = view.publications.without(client);
  auto selected = select_reliable(view);
  auto* count = count_usable(before) > 0 ? count_usable : count_called;
  plan_.available_before = count(before);
  plan_.available_after = count(selected);
  plan_.usable_after = count_usable(selected);
  plan_.protect_threshold = service_->protect_threshold();
  plan_.reaches_protection = selected.reaches_protection;
  plan_.subscribers = service_->subscribers.size();
}

} // namespace nacre
