#include "actors/sites/mirror_copy.hpp"

#include <algorithm>

#include "actors/sites/feed_page.hpp"
#include "config/visible_text.hpp"
#include "logging/logs.hpp"
#include "protocol/sites/copied_change.hpp"
#include "protocol/sites/mirror_step.hpp"
#include "protocol/sites/move_evidence.hpp"
#include "protocol/sites/rules.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::optional<std::uint64_t> last_change_of(const json_value& answer) {
  if (!sites::holds(sites::rule::read_linearizably)) // or a lagging node would seem restored
    return 0;
  auto number = parse_int64(answer["lastChange"].string().value_or("")).value_or(-1);
  return number < 0 ? std::nullopt : std::optional(static_cast<std::uint64_t>(number));
}

std::size_t doubled(std::size_t names) { return std::min(2 * names, config_feed_names_max); }

} // namespace

milliseconds comparison_interval(const node_context& node) {
  return std::max(milliseconds(1'000), node.options.sites.interval);
}

bool leads_here(const node_context& node) {
  auto group = node.store.view.get();
  return group && group->leads_here;
}

mirror_copy::mirror_copy(const node_context_ptr& node, const followed_site& site,
                         site_reader_actor::pointer owner, std::uint64_t number)
  : client(node, site, owner, number), node_(node) {}

void mirror_copy::step(steady_time now) {
  if (!client.is_due(now))
    return;
  if (on_failure_)
    std::exchange(on_failure_, nullptr)();
  take_settings(now);
  if (!leads_here(*node_))
    for (auto& group : std::exchange(turns_, {}))
      groups_.at(group).to_copy.clear();
  is_in_round_ = is_in_round_ && !unasked_.empty();
  if (unasked_.empty() && now >= next_round_)
    begin_round(now);
  if (!unasked_.empty())
    return ask_for_listings();
  if (!turns_.empty())
    return ask_for_versions(turns_.front());
  client.pause(next_round_ - now);
}

void mirror_copy::wake() {
  if (client.failures() == 0)
    client.pause({});
}

void mirror_copy::add_to(mirror_view& view) const {
  auto latest = node_->sites.mirrors.get();
  for (auto& [group, state] : groups_) {
    auto* known = latest->find(group);
    if (!known || known->set_at != state.set_at)
      continue;
    auto& shown = view.groups[group] = state.status;
    if (client.failures() > 0)
      shown.problem = client.problem();
  }
}

const mirror* mirror_copy::find(const config_group& group) const {
  auto* known = homes_->find(group);
  return known && known->home == client.site().name ? known : nullptr;
}

// --- comparing ---

void mirror_copy::take_settings(steady_time now) {
  auto before = std::exchange(homes_, node_->sites.mirrors.get());
  if (before == homes_)
    return;
  std::erase_if(groups_, [&](auto& x) {
    auto* known = find(x.first);
    return !known || known->set_at != x.second.set_at;
  });
  std::erase_if(turns_, [&](auto& x) { return !groups_.contains(x); });
  auto shown = node_->sites.copies.get();
  std::set<config_group> changed;
  for (auto& [group, known] : homes_->mirrors) {
    if (known.home != client.site().name)
      continue;
    bool is_loading = known.stage != mirror_stage::complete;
    auto earlier = shown->groups.find(group); // from a failed actor, or another home
    auto status = earlier == shown->groups.end() || is_loading
                    ? mirror_status{.equal_at = now, .is_loading = is_loading}
                    : earlier->second;
    if (groups_.try_emplace(group, group_state{status, known.set_at, now, status.equal_at}).second
        || before->find(group)->stage != known.stage)
      changed.insert({group, group.whole_namespace()});
  }
  for (auto& group : changed)
    if (groups_.contains(group))
      ask_again(group);
}

void mirror_copy::ask_again(const config_group& group) {
  if (groups_.at(group).to_copy.empty() && !std::ranges::contains(unasked_, group))
    unasked_.push_back(group);
}

void mirror_copy::begin_round(steady_time now) {
  is_in_round_ = true;
  for (auto& [group, state] : groups_)
    if (state.to_copy.empty())
      unasked_.push_back(group);
  for (auto& [group, site] : homes_->former_homes)
    if (site == client.site().name && leads_here(*node_))
      unasked_.push_back(group);
  next_round_ = now + comparison_interval(*node_);
}

std::string mirror_copy::question_about(const config_group& group) const {
  auto* known = find(group);
  if (!known)
    return std::string(no_listing);
  auto digest = groups_.at(group).theirs.digest;
  if (digest.empty())
    digest = node_->sites.listings.of(node_->configs.table, group)->digest;
  return known->is_leaving() ? move_question(digest, store_id(*node_)) : digest;
}

void mirror_copy::ask_for_listings() {
  std::map<config_group, std::string> asked;
  request_room room(listings_max_);
  bool may_end_a_stage = false;
  for (auto& group : unasked_) {
    auto question = question_about(group);
    if (!room.take(group, question))
      break;
    asked[group] = std::move(question);
    auto* known = find(group);
    may_end_a_stage = may_end_a_stage || (known && known->stage != mirror_stage::complete);
  }
  on_failure_ = [this, count = asked.size()] {
    listings_max_ = std::max<std::size_t>(1, count / 2);
    if (count > 1)
      return;
    if (auto state = groups_.find(unasked_.front()); state != groups_.end())
      state->second.status.problem = client.problem();
    unasked_.pop_front();
    if (!turns_.empty())
      next_round_ = node_->clock.steady() + comparison_interval(*node_);
  };
  client.get(listing_target(asked, may_end_a_stage),
             [this, asked](const json_value& x) { return take_listings(x, asked); });
}

std::string mirror_copy::take_listings(const json_value& answer,
                                       const std::map<config_group, std::string>& asked) {
  auto parts = answer["groups"].elements();
  if (parts.empty() || parts.size() > asked.size())
    return "its answer is not a list of groups";
  on_failure_ = nullptr;
  listings_max_ = doubled(listings_max_);
  proposals changes;
  // The answer has the first groups of the request.
  for (auto i = asked.begin(); auto& part : parts) {
    auto& group = i++->first;
    std::erase(unasked_, group);
    if (find(group))
      compare(group, answer, part, changes);
    else if (part["isHome"].boolean() == false && homes_->former_homes.contains(group))
      changes.emplace_back(replicated::change_sites{sites::forget_former_home{group}});
  }
  if (is_in_round_)
    next_round_ = node_->clock.steady() + comparison_interval(*node_);
  if (!changes.empty() && leads_here(*node_))
    client.propose(std::move(changes), [](const outcome&) {}); // or the next round tries again
  return {};
}

void mirror_copy::note_stop(const config_group& group, const std::string& why) {
  if (std::exchange(groups_.at(group).status.problem, why) != why)
    logs::sites.warn("mirror-stopped {}: {}", group.text(), why);
}

void mirror_copy::compare(const config_group& group, const json_value& answer,
                          const json_value& part, proposals& changes) {
  auto& known = *find(group);
  auto& state = groups_.at(group);
  state.status.has_other_store = answer["store"].string() != known.store;
  state.status.is_loading = known.stage != mirror_stage::complete;
  if (auto doubt = doubt_about(known, answer, part); !doubt.empty())
    return note_stop(group, doubt);
  // A group that is leaving always asks with its own digest.
  if (auto sent = read_listing(part); sent && (!known.is_leaving() || group.is_whole_namespace()))
    state.theirs = *std::move(sent);
  if (!group.is_whole_namespace() && !known.is_leaving())
    return compare_configs(group, answer, changes);
  auto next =
    group.is_whole_namespace()
      ? step_of_namespace(*homes_, group, state.theirs, other_role(part))
      : step_of_leaving(*homes_, group, entries_of(node_->configs.table, group), answer, part);
  state.status.is_compared = true;
  state.status.different = next.different;
  if (next.problem.empty()) {
    state.status.problem.clear();
    if (next.different == 0)
      state.status.equal_at = client.asked_at();
  } else {
    note_stop(group, next.problem);
  }
  if (next.change.ends_stage || !next.change.new_groups.empty())
    changes.emplace_back(replicated::change_sites{std::move(next.change)});
}

void mirror_copy::compare_configs(const config_group& group, const json_value& answer,
                                  proposals& changes) {
  auto& known = *find(group);
  auto& state = groups_.at(group);
  auto ours = node_->sites.listings.of(node_->configs.table, group);
  bool is_equal = state.theirs.digest.empty() || state.theirs.digest == ours->digest;
  if (is_equal)
    state = {{.equal_at = client.asked_at(), .is_loading = state.status.is_loading},
             state.set_at,
             state.began};
  else
    note_differences(group, state, *ours);
  state.status.is_compared = true;
  state.compared_at = client.asked_at();
  // A mirror that has never needed a copy records the home's last change too. Without it, a home
  // that goes back to old data can't be noticed.
  if (auto last = last_change_of(answer).value_or(0);
      is_equal && known.home_change == 0 && last > 0)
    changes.emplace_back(replicated::copy_configs{group, known.counter, {}, last});
  if (known.stage == mirror_stage::loading && (is_equal || state.status.equal_at > state.began))
    changes.emplace_back(
      replicated::change_sites{sites::advance_mirror{group, known.set_at, true}});
}

/// A configuration that changes faster than it is copied never equals the home's. It is only as old
/// as its last copy.
void mirror_copy::note_differences(const config_group& group, group_state& state,
                                   const group_listing& ours) {
  listing_differences found(ours, state.theirs);
  std::erase_if(state.refused,
                [&](auto& x) { return x.second.first != state.theirs.hash_of(x.first); });
  auto before = std::exchange(state.differences, {});
  auto oldest = client.asked_at();
  // Removals come first, because they make room.
  for (auto* part : {&found.removed, &found.replaced, &found.added})
    for (auto& data_id : *part) {
      difference x{std::string(ours.hash_of(data_id)), state.compared_at};
      if (auto known = before.find(data_id); known != before.end() && known->second.hash == x.hash)
        x.since = known->second.since;
      oldest = std::min(oldest, x.since);
      state.differences.emplace(data_id, std::move(x));
      if (leads_here(*node_) && !state.refused.contains(data_id))
        state.to_copy.push_back(data_id);
    }
  state.status.equal_at = oldest;
  state.status.different = state.differences.size();
  std::erase_if(state.missing, [&](auto& x) { return !state.differences.contains(x); });
  state.status.lacks_content = !state.missing.empty();
  if (!state.refused.empty())
    state.status.problem = state.refused.begin()->second.second;
  else if (state.status.lacks_content)
    state.status.problem = with_visible_characters(shortened(*state.missing.begin(), 256))
                           + " has no intact content at " + client.site().name
                           + ", see nacre status there";
  else
    state.status.problem = state.write_problem;
  if (!state.to_copy.empty())
    turns_.push_back(group);
}

// --- copying ---

void mirror_copy::ask_for_versions(const config_group& group) {
  std::vector<std::string> data_ids;
  request_room room(versions_max_);
  for (auto& x : groups_.at(group).to_copy) {
    if (!room.take(x))
      break;
    data_ids.push_back(x);
  }
  auto count = data_ids.size();
  on_failure_ = [this, group, count] {
    auto& state = groups_.at(group);
    versions_max_ = std::max<std::size_t>(1, count / 2);
    state.write_problem = client.problem();
    if (count == 1)
      state.to_copy.pop_front();
    turns_.pop_front();
    if (!state.to_copy.empty())
      turns_.push_back(group);
  };
  auto latest = latest_copy(*find(group), entries_of(node_->configs.table, group));
  client.get(
    versions_target(group, data_ids) + "&change=" + std::to_string(latest.number),
    [=, this](const json_value& x) { return take_versions(group, count, latest.hash, x); });
}

std::string mirror_copy::take_versions(const config_group& group, std::size_t asked,
                                       const std::string& copied_hash, const json_value& answer) {
  auto& state = groups_.at(group);
  auto versions = answer["versions"].elements();
  for (std::size_t i = 0; i < versions.size(); ++i)
    if (i >= asked || versions[i]["dataId"].string() != state.to_copy[i]
        || (!versions[i]["exists"].boolean() && !is_missing(versions[i])))
      return "its answer has other configurations than the request";
  auto last_change = last_change_of(answer);
  if (!versions.empty() && !last_change)
    return "its answer has no valid lastChange";
  on_failure_ = nullptr;
  versions_max_ = doubled(versions_max_);
  turns_.pop_front();
  auto& known = *find(group);
  if (versions.empty() || !doubt_about(known, answer, answer).empty()) {
    state.to_copy.clear(); // the next comparison reports the reason
    return {};
  }
  replicated::copy_configs copies{group, known.counter, {}, last_change.value_or(0)};
  if (auto hash = answer["changeHash"].string(); hash && hash != copied_hash)
    copies.home_change = 0; // like any number that has fallen, this stops the mirror
  for (auto& x : versions) {
    if (auto part = change_for(state, group.key(state.to_copy.front()), x))
      copies.configs.push_back(*std::move(part));
    state.to_copy.pop_front();
  }
  if (!state.to_copy.empty())
    turns_.push_back(group);
  if (copies.configs.empty())
    return {};
  auto count = copies.configs.size();
  std::vector<replicated::command> changes;
  changes.emplace_back(std::move(copies));
  client.propose(std::move(changes), [this, group, count](const outcome& done) {
    auto& then = groups_.at(group);
    then.write_problem = done.code == ec::config_conflict ? "" : done.text;
    if (done.ok()) {
      then.status.different -= std::min(count, then.status.different);
      if (then.status.is_loading)
        ask_again(group);
    } else {
      then.to_copy.clear();
      std::erase(turns_, group);
    }
  });
  return {};
}

std::optional<proposal> mirror_copy::change_for(group_state& state, const config_key& key,
                                                const json_value& version) const {
  if (is_missing(version)) {
    state.missing.insert(key.data_id);
    return std::nullopt;
  }
  state.missing.erase(key.data_id);
  auto source = "site " + client.site().name;
  auto ours = node_->configs.table.find(key);
  if (version["exists"].boolean() == false)
    return ours ? std::optional<proposal>(configs::remove{key, {}, {}, source}) : std::nullopt;
  if (ours && version["hash"].string() == version_hash(ours->formal))
    return std::nullopt; // the listing came from a lagging node
  auto read = read_version(version, key, node_->checks, node_->options.configs.content_bytes_max);
  if (!read) {
    state.refused[key.data_id] = {
      std::string(state.theirs.hash_of(key.data_id)),
      with_visible_characters(shortened(key.data_id, 256) + " is refused here: " + read.error())};
    return std::nullopt;
  }
  auto& publish = *read;
  auto number = parse_int64(version["change"].text()).value_or(0);
  publish.ip = source_of_copy(*find({key.namespace_id, key.group}), std::to_string(number));
  return std::move(publish);
}

} // namespace nacre
