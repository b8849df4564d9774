#include "protocol/sites/home_change.hpp"

#include <algorithm>
#include <limits>

#include "protocol/sites/config_feed.hpp"
#include "protocol/sites/dubbo.hpp"

namespace nacre::sites {

namespace {

/// Beyond these limits, the oldest ones are forgotten.
constexpr std::size_t pasts_max = 10'000;
constexpr std::size_t past_stores_max = 32;

std::vector<config_entry_ptr> stored_entries(const config_state& configs, const config_group& x) {
  auto& all = configs.entries;
  std::vector<config_entry_ptr> found;
  for (auto i = all.lower_bound(x.key()); i != all.end() && x.contains(i->first); ++i)
    found.push_back(i->second);
  return found;
}

std::vector<std::string> stored_groups(const config_state& configs, const config_group& whole) {
  auto& all = configs.entries;
  std::vector<std::string> names;
  for (auto i = all.lower_bound({whole.namespace_id, {}, {}});
       i != all.end() && i->first.namespace_id == whole.namespace_id;
       i = all.lower_bound({whole.namespace_id, names.back() + '\0', {}}))
    names.push_back(i->first.group);
  return names;
}

std::string changed_meanwhile(const config_group& group) {
  return group.text() + " has changed here since the differences were shown. Run the command again";
}

/// Applies one `set_home`.
class home_setter {
public:
  home_setter(mirror_state& state, const set_home& x, const change_context& context)
    : state_(state),
      before_(state),
      x_(x.what),
      keeps_changes_(x.keeps_changes),
      seen_at_(x.seen_at),
      context_(context) {}

  std::optional<std::string> run() {
    std::set<config_group> groups{x_.group};
    if (x_.group.is_whole_namespace()) {
      namespace_groups found(before_, x_.group, x_.home, stored_groups(context_.configs, x_.group));
      groups.merge(found.moving);
      for (auto& group : groups)
        state_.exceptions.erase(group);
      state_.exceptions.merge(found.staying);
    } else {
      note_exception();
    }
    if (auto why = x_.home == this_site ? std::nullopt : hindrance(groups))
      return why;
    for (auto& group : groups)
      x_.home == this_site ? take_over(group) : follow(group);
    if (x_.home != this_site && state_.size() > std::max(mirrors_max, before_.size()))
      return too_many(mirrors_max, "mirrors");
    if (state_.exceptions.size() > mirrors_max)
      return too_many(mirrors_max, "groups with another home than their namespace");
    while (state_.pasts.size() > pasts_max)
      state_.pasts.erase(std::ranges::min_element(state_.pasts, [](auto& a, auto& b) {
        return a.second->changed_at < b.second->changed_at;
      }));
    return std::nullopt;
  }

private:
  /// A failover of single groups is no exception, so that one command can bring them all back.
  void note_exception() {
    auto* whole = before_.find(x_.group.whole_namespace());
    bool is_mirror = before_.find(x_.group) != nullptr;
    if (whole ? whole->home != x_.home
              : x_.home == this_site && !is_mirror && !before_.past_of(x_.group))
      state_.exceptions.insert(x_.group);
    else if (whole || (x_.home != this_site && !is_mirror))
      state_.exceptions.erase(x_.group);
  }

  std::optional<std::string> hindrance(const std::set<config_group>& groups) const {
    for (auto& [id, draft] : context_.reviews.drafts) // its group may have no configuration yet
      if (config_group group{key_of(draft->what).namespace_id, key_of(draft->what).group};
          draft->is_open() && group.whole_namespace() == x_.group
          && state_.follows_namespace(group))
        return hindrance_to_mirror(group, {}, context_.reviews);
    group_listing digests;
    for (auto& group : groups) {
      auto entries = stored_entries(context_.configs, group);
      if (auto why = hindrance_to_mirror(group, entries, context_.reviews))
        return why;
      if (!x_.digest.empty() && (!entries.empty() || !x_.group.is_whole_namespace()))
        digests.hashes[group.group] = listing_of(entries).digest;
    }
    digests.seal();
    if (x_.digest.empty()
        || x_.digest
             == (x_.group.is_whole_namespace() ? digests.digest : digests.hash_of(x_.group.group)))
      return std::nullopt;
    return changed_meanwhile(x_.group);
  }

  /// A past that also has the home which the group has copied until now.
  std::shared_ptr<group_past> end_copying(const config_group& group, const mirror& known) {
    auto past = std::make_shared<group_past>();
    if (auto* earlier = before_.past_of(group))
      past->stores = earlier->stores;
    std::erase(past->stores, known.store);
    if (past->stores.size() >= past_stores_max)
      past->stores.erase(past->stores.begin());
    past->stores.push_back(known.store);
    past->changed_at = context_.index;
    state_.pasts[group] = past;
    return past;
  }

  void take_over(const config_group& group) {
    auto* known = before_.setting_of(group);
    if (!known)
      return;
    if (state_.mirrors.erase(group) > 0)
      state_.former_homes[group] = known->home;
    if (known->is_leaving())
      return; // it has copied nothing, so its past still holds
    auto past = end_copying(group, *known);
    past->hashes = listing_of(stored_entries(context_.configs, group)).hashes;
    // An incomplete copy may have versions that its home has never had. No home reaches this
    // number.
    past->home_change = known->stage == mirror_stage::complete
                          ? known->home_change
                          : std::numeric_limits<std::uint64_t>::max();
    past->own_change = context_.configs.last_number;
  }

  void follow(const config_group& group) {
    auto* known = before_.setting_of(group);
    bool has_copied = known && !known->is_leaving();
    if (has_copied && known->store != x_.store)
      end_copying(group, *known);
    auto is_newer = [&](const group_past* x) { return x && x->changed_at > seen_at_; };
    bool keeps = keeps_changes_ || is_newer(before_.past_of(group))
                 || is_newer(before_.past_of(group.whole_namespace()));
    state_.former_homes.erase(group);
    state_.mirrors[group] = {x_.home,
                             x_.store,
                             context_.index,
                             0,
                             keeps && !has_copied ? mirror_stage::leaving : mirror_stage::loading,
                             context_.index};
  }

  mirror_state& state_;
  const mirror_state before_;
  const put_home& x_;
  const bool keeps_changes_;
  const std::uint64_t seen_at_;
  const change_context& context_;
};

} // namespace

std::optional<std::string> apply_home(mirror_state& state, const put_home& x,
                                      const change_context& context) {
  auto* known = state.find(x.group);
  if (x.home == this_site) {
    if (known)
      state.former_homes[x.group] = known->home;
    state.mirrors.erase(x.group);
    return std::nullopt;
  }
  auto entries = stored_entries(context.configs, x.group);
  if (auto why = hindrance_to_mirror(x.group, entries, context.reviews))
    return why;
  if (!x.digest.empty() && x.digest != listing_of(entries).digest)
    return changed_meanwhile(x.group);
  if (!known && !state.former_homes.contains(x.group) && state.size() >= mirrors_max)
    return too_many(mirrors_max, "mirrors");
  state.former_homes.erase(x.group);
  state.mirrors[x.group] = {x.home, x.store, context.index};
  return std::nullopt;
}

std::optional<std::string> apply_home(mirror_state& state, const set_home& x,
                                      const change_context& context) {
  return home_setter(state, x, context).run();
}

std::optional<std::string> apply_home(mirror_state& state, const advance_mirror& x,
                                      const change_context& context) {
  auto found = state.mirrors.find(x.group);
  if (found == state.mirrors.end() || found->second.set_at != x.set_at)
    return x.group.text() + " has changed since its home was read";
  auto& known = found->second;
  for (auto& name : x.new_groups) {
    config_group group{x.group.namespace_id, name};
    if (state.find(group) || !state.follows_namespace(group))
      continue;
    state.former_homes.erase(group);
    if (state.size() >= mirrors_max)
      return too_many(mirrors_max, "mirrors");
    state.mirrors[group] = {known.home,
                            known.store,
                            context.index,
                            0,
                            known.is_leaving() ? mirror_stage::leaving : mirror_stage::loading,
                            context.index};
  }
  if (x.ends_stage && known.is_leaving()) {
    known.stage = mirror_stage::loading;
    known.set_at = context.index;
  } else if (x.ends_stage) {
    known.stage = mirror_stage::complete;
  }
  return std::nullopt;
}

namespace_groups::namespace_groups(const mirror_state& state, const config_group& whole,
                                   const std::string& home,
                                   const std::vector<std::string>& filled) {
  auto* former = state.find(whole);
  auto add = [&](const config_group& group) {
    if (group.namespace_id != whole.namespace_id || group == whole)
      return;
    auto* known = state.find(group);
    bool is_exception = state.exceptions.contains(group);
    if (!known && is_written_by_providers(group.group))
      return;
    bool has_other_home = known && home != this_site && !known->is_leaving()
                          && (!former || former->home != known->home);
    bool stays = (is_exception || has_other_home) && (!known || known->home != home);
    (stays ? staying : moving).insert(group);
  };
  for (auto& name : filled)
    add({whole.namespace_id, name});
  for (auto& x : state.mirrors)
    add(x.first);
  for (auto& x : state.former_homes)
    add(x.first);
  std::ranges::for_each(state.exceptions, add);
}

std::optional<std::string> hindrance_to_mirror(const config_group& group,
                                               const std::vector<config_entry_ptr>& entries,
                                               const review_state& reviews) {
  if (group.group == dubbo_mapping_group)
    return "the group mapping can't be a mirror, because Dubbo's providers write to it. Use nacre "
           "sites add --dubbo instead";
  for (auto& x : entries)
    if (!x->grays.empty())
      return x->key.data_id + " has a gray version here. Publish or remove it first";
  for (auto& [id, draft] : reviews.drafts)
    if (draft->is_open() && group.contains(key_of(draft->what)))
      return group.text() + " has the open draft " + std::to_string(id)
             + " here. Approve or withdraw it first";
  return std::nullopt;
}

} // namespace nacre::sites
