#include "actors/sites/mirror_copy.hpp"

#include <algorithm>

#include "config/visible_text.hpp"
#include "logging/logs.hpp"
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
  if (!leads_here(*node_))
    for (auto& group : std::exchange(turns_, {}))
      groups_.at(group).to_copy.clear();
  if (unasked_.empty() && now >= next_round_)
    begin_round(now);
  if (!unasked_.empty())
    return ask_for_listings();
  if (!turns_.empty())
    return ask_for_versions(turns_.front());
  client.pause(next_round_ - now);
}

void mirror_copy::add_to(mirror_view& view) const {
  for (auto& [group, state] : groups_) {
    auto& shown = view.groups[group] = state.status;
    if (client.failures() > 0)
      shown.problem = client.problem();
  }
}

const mirror* mirror_copy::find(const mirror_state& all, const config_group& group) const {
  auto* known = all.find(group);
  return known && known->home == client.site().name ? known : nullptr;
}

std::string mirror_copy::doubt_about(const mirror& known, const json_value& answer,
                                     const json_value& part) const {
  if (auto problem = problem_of_group(part); !problem.empty())
    return known.home + ": " + problem;
  if (answer["store"].string() != known.store)
    return known.home + " has lost its data, or was restored from a backup";
  return part["isHome"].boolean() == true ? "" : known.home + " is not the home, but a mirror too";
}

// --- comparing ---

void mirror_copy::begin_round(steady_time now) {
  auto all = node_->sites.mirrors.get();
  auto shown = node_->sites.copies.get();
  auto is_gone = [&](const config_group& group) { return !find(*all, group); };
  std::erase_if(turns_, is_gone);
  std::erase_if(groups_, [&](auto& x) { return is_gone(x.first); });
  for (auto& [group, known] : all->mirrors) {
    if (known.home != client.site().name)
      continue;
    auto earlier = shown->groups.find(group); // from a failed actor, or another home
    auto status = earlier == shown->groups.end() ? mirror_status{now} : earlier->second;
    if (groups_.try_emplace(group, group_state{status, status.equal_at})
          .first->second.to_copy.empty())
      unasked_.push_back(group);
  }
  for (auto& [group, site] : all->former_homes)
    if (site == client.site().name && leads_here(*node_))
      unasked_.push_back(group);
  next_round_ = now + comparison_interval(*node_);
}

void mirror_copy::ask_for_listings() {
  std::map<config_group, std::string> digests;
  for (std::size_t i = 0; i < std::min(unasked_.size(), config_feed_names_max); ++i) {
    auto state = groups_.find(unasked_[i]);
    digests[unasked_[i]] = state == groups_.end() ? std::string(no_listing)
                           : state->second.theirs.digest.empty()
                             ? node_->sites.listings.of(node_->configs.table, unasked_[i])->digest
                             : state->second.theirs.digest;
  }
  client.get(listing_target(digests),
             [this, digests](const json_value& x) { return take_listings(x, digests); });
}

std::string mirror_copy::take_listings(const json_value& answer,
                                       const std::map<config_group, std::string>& asked) {
  auto parts = answer["groups"].elements();
  if (parts.empty() || parts.size() > asked.size())
    return "its answer is not a list of groups";
  std::vector<replicated::command> changes;
  // The answer has the first groups of the request.
  for (auto i = asked.begin(); auto& part : parts) {
    auto& [group, digest] = *i++;
    std::erase(unasked_, group);
    if (digest == no_listing) {
      if (part["isHome"].boolean() == false)
        changes.emplace_back(replicated::change_sites{sites::forget_former_home{group}});
    } else if (auto mark = compare(group, answer, part)) {
      changes.emplace_back(*std::move(mark));
    }
  }
  next_round_ = node_->clock.steady() + comparison_interval(*node_);
  if (!changes.empty())
    client.propose(std::move(changes), [](const outcome&) {}); // or the next round tries again
  return {};
}

std::optional<replicated::copy_configs> mirror_copy::compare(const config_group& group,
                                                             const json_value& answer,
                                                             const json_value& listing) {
  auto all = node_->sites.mirrors.get();
  auto* known = find(*all, group);
  if (!known)
    return std::nullopt;
  auto& state = groups_.at(group);
  state.status.has_other_store = answer["store"].string() != known->store;
  if (auto doubt = doubt_about(*known, answer, listing); !doubt.empty()) {
    if (std::exchange(state.status.problem, doubt) != doubt)
      logs::sites.warn("mirror-stopped {}: {}", group.text(), doubt);
    return std::nullopt;
  }
  auto ours = node_->sites.listings.of(node_->configs.table, group);
  if (auto sent = read_listing(listing))
    state.theirs = *std::move(sent);
  bool is_equal = state.theirs.digest.empty() || state.theirs.digest == ours->digest;
  if (is_equal)
    state = {{client.asked_at()}};
  else
    note_differences(group, state, *ours);
  state.status.is_compared = true;
  state.compared_at = client.asked_at();
  auto last_change = last_change_of(answer).value_or(0);
  if (!is_equal || known->home_change > 0 || last_change == 0 || !leads_here(*node_))
    return std::nullopt;
  return replicated::copy_configs{group, known->counter, {}, last_change};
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
  state.status.problem =
    !state.refused.empty() ? state.refused.begin()->second.second : state.write_problem;
  if (!state.to_copy.empty())
    turns_.push_back(group);
}

// --- copying ---

void mirror_copy::ask_for_versions(const config_group& group) {
  auto& to_copy = groups_.at(group).to_copy;
  auto count = std::min(to_copy.size(), config_feed_names_max);
  // Noted before the home is read, see `copy_configs`.
  auto all = node_->sites.mirrors.get();
  auto* known = find(*all, group);
  auto counter = known ? known->counter : 0;
  client.get(
    versions_target(group, {to_copy.begin(), to_copy.begin() + static_cast<std::ptrdiff_t>(count)}),
    [=, this](const json_value& x) { return take_versions(group, counter, count, x); });
}

std::string mirror_copy::take_versions(const config_group& group, std::uint64_t counter,
                                       std::size_t asked, const json_value& answer) {
  auto& state = groups_.at(group);
  auto versions = answer["versions"].elements();
  for (std::size_t i = 0; i < versions.size(); ++i)
    if (i >= asked || versions[i]["dataId"].string() != state.to_copy[i]
        || !versions[i]["exists"].boolean())
      return "its answer has other configurations than the request";
  auto last_change = last_change_of(answer);
  if (!versions.empty() && !last_change)
    return "its answer has no valid lastChange";
  turns_.pop_front();
  auto all = node_->sites.mirrors.get();
  auto* known = find(*all, group);
  if (!known || versions.empty() || !doubt_about(*known, answer, answer).empty()) {
    state.to_copy.clear(); // the next comparison reports the reason
    return {};
  }
  replicated::copy_configs copies{group, counter, {}, last_change.value_or(0)};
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
    } else {
      then.to_copy.clear();
      std::erase(turns_, group);
    }
  });
  return {};
}

std::optional<proposal> mirror_copy::change_for(group_state& state, const config_key& key,
                                                const json_value& version) const {
  auto source = "site " + client.site().name;
  auto ours = node_->configs.table.find(key);
  if (version["exists"].boolean() == false)
    return ours ? std::optional<proposal>(configs::remove{key, {}, {}, source}) : std::nullopt;
  if (ours && version["hash"].string() == version_hash(ours->formal))
    return std::nullopt; // the listing came from a lagging node
  auto read = read_version(version, key, node_->checks, node_->options.configs.content_bytes_max);
  if (auto* why = std::get_if<std::string>(&read)) {
    state.refused[key.data_id] = {
      std::string(state.theirs.hash_of(key.data_id)),
      with_visible_characters(shortened(key.data_id, 256) + " is refused here: " + *why)};
    return std::nullopt;
  }
  auto& publish = std::get<configs::publish>(read);
  publish.ip = source;
  return std::move(publish);
}

} // namespace nacre
