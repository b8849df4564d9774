#include "actors/sites/dubbo_copy.hpp"

#include <algorithm>

#include "actors/configs/read_config.hpp"
#include "actors/sites/mirror_copy.hpp"
#include "config/visible_text.hpp"
#include "protocol/bridge/config_sides.hpp"
#include "protocol/model/watch_pattern.hpp"
#include "protocol/sites/dubbo.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr milliseconds metadata_retry{3'000};

} // namespace

dubbo_copy::dubbo_copy(const node_context_ptr& node, const followed_site& site,
                       site_reader_actor::pointer owner, std::uint64_t number)
  : client(node, site, owner, number), node_(node) {
  for (auto& text : site.patterns)
    if (auto pattern = parse_watch_pattern(text))
      mappings_.try_emplace(pattern->namespace_id);
}

void dubbo_copy::step(steady_time now) {
  if (!client.is_due(now))
    return;
  if (requests_.empty() && now >= next_round_)
    begin_round(now);
  if (requests_.empty())
    return client.pause(next_round_ - now);
  auto send = std::move(requests_.front());
  requests_.pop_front();
  send();
}

void dubbo_copy::begin_round(steady_time now) {
  next_round_ = now + comparison_interval(*node_);
  problem_ = std::exchange(problem_of_round_, {});
  if (!leads_here(*node_))
    return;
  std::erase_if(requested_, [&](auto& x) { return now - x.second >= metadata_retry; });
  for (auto& [service, list] : node_->sites.table.waiting_lists_of(client.site().name))
    for (auto& x : list->waiting)
      if (auto key = metadata_config(*service, x);
          key && is_dubbo_revision(key->group) && requested_.try_emplace(*key, now).second)
        requests_.emplace_back(
          [this, key = *key] { copy({key.namespace_id, key.group}, {key.data_id}); });
  for (auto& x : mappings_)
    requests_.emplace_back(
      [this, space = x.first] { compare_mapping({space, std::string(dubbo_mapping_group)}); });
}

void dubbo_copy::compare_mapping(const config_group& group) {
  auto& state = mappings_.at(group.namespace_id);
  auto use = [this, &state, group](const json_value& answer) -> std::string {
    auto parts = answer["groups"].elements();
    if (parts.size() != 1)
      return "its answer is not a list of groups";
    if (auto problem = problem_of_group(parts[0]); !problem.empty())
      problem_of_round_ = std::move(problem);
    if (auto sent = read_listing(parts[0]))
      state.theirs = *std::move(sent);
    std::erase_if(state.merged, [&](auto& x) { return x.second != hashes_of(group.key(x.first)); });
    auto ours = node_->sites.listings.of(node_->configs.table, group);
    std::vector<std::vector<std::string>> batches;
    request_room room;
    for (auto& [data_id, hash] : state.theirs.hashes) {
      if (hash == ours->hash_of(data_id) || state.merged.contains(data_id))
        continue;
      if (!room.take(data_id) || batches.empty()) {
        batches.emplace_back();
        room = request_room();
        room.take(data_id);
      }
      batches.back().push_back(data_id);
    }
    for (auto& batch : batches)
      requests_.emplace_back([this, group, batch] { copy(group, batch); });
    return {};
  };
  client.get(listing_target({{group, state.theirs.digest}}), use);
}

void dubbo_copy::copy(const config_group& group, const std::vector<std::string>& data_ids) {
  auto use = [this, group, data_ids](const json_value& answer) -> std::string {
    auto versions = answer["versions"].elements();
    std::vector<replicated::command> changes;
    for (std::size_t i = 0; i < std::min(versions.size(), data_ids.size()); ++i) {
      if (versions[i]["dataId"].string() != data_ids[i] || versions[i]["exists"].boolean() != true)
        continue;
      auto read = read_version(versions[i], group.key(data_ids[i]), node_->checks,
                               node_->options.configs.content_bytes_max);
      if (!read)
        problem_of_round_ = with_visible_characters(read.error());
      else if (auto addition = addition_for(*std::move(read)))
        changes.emplace_back(replicated::change_config{*std::move(addition)});
    }
    if (!changes.empty())
      client.propose(std::move(changes),
                     [this, group](const outcome& done) { note_result(group, done); });
    return {};
  };
  client.get(versions_target(group, data_ids), use);
}

void dubbo_copy::note_result(const config_group& group, const outcome& done) {
  if (done.code == ec::review_refused && !node_->sites.mirrors.get()->setting_of(group))
    problem_of_round_ = "a review blocks Dubbo's configurations. Add "
                        + user_of_site(client.site().name) + " to nacre review on --exempt-users";
  else if (!done.ok() && done.code != ec::config_conflict)
    problem_of_round_ = done.text;
}

std::optional<configs::publish> dubbo_copy::addition_for(configs::publish theirs) {
  auto hashes = hashes_of(theirs.key); // first, so that a later change here is noticed
  auto ours = node_->configs.table.find(theirs.key);
  theirs.user = user_of_site(client.site().name); // a review can exempt it
  theirs.ip = "site " + client.site().name;
  if (!ours || !ours->formal) {
    theirs.only_if = configs::publish::condition::is_new;
    return theirs;
  }
  auto content =
    theirs.key.group == dubbo_mapping_group ? read_content(*node_, ours->formal) : nullptr;
  if (!content)
    return std::nullopt;
  theirs.content = merged_items(*content, theirs.content);
  if (theirs.content == *content) {
    mappings_.at(theirs.key.namespace_id).merged[theirs.key.data_id] = std::move(hashes);
    return std::nullopt;
  }
  theirs.only_if = configs::publish::condition::same_md5;
  theirs.expected_md5 = ours->formal.md5;
  return theirs;
}

std::string dubbo_copy::hashes_of(const config_key& key) const {
  auto ours = node_->configs.table.find(key);
  return std::string(mappings_.at(key.namespace_id).theirs.hash_of(key.data_id))
         + (ours ? ours->formal.md5 : "");
}

} // namespace nacre
