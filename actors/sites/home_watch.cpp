#include "actors/sites/home_watch.hpp"

#include "actors/sites/feed_page.hpp"
#include "actors/sites/mirror_copy.hpp"
#include "protocol/sites/move_evidence.hpp"

namespace nacre {

namespace {

/// Then the other site may be lost, and this one is the only home.
constexpr milliseconds home_silence_max{10'000};

} // namespace

void home_watch::step(steady_time now) {
  if (!client.is_due(now))
    return;
  auto homes = node_->sites.mirrors.get();
  std::erase_if(found_, [&](auto& x) {
    return now - answered_ > home_silence_max
           || !homes->may_be_taken_over(x.first, client.site().name);
  });
  if (auto asked = next_questions(); asked.empty())
    client.pause(comparison_interval(*node_));
  else
    client.get(listing_target(asked),
               [this, asked](const json_value& x) { return take(x, asked); });
}

std::map<config_group, std::string> home_watch::next_questions() {
  auto homes = node_->sites.mirrors.get();
  auto question = move_question(std::string(no_listing), store_id(*node_));
  std::map<config_group, std::string> asked;
  for (request_room room;;) {
    config_group next;
    node_->configs.table.for_each_from({last_asked_.namespace_id, last_asked_.group + '\0', {}},
                                       [&](auto& x) {
                                         next = {x->key.namespace_id, x->key.group};
                                         return false;
                                       });
    if (!next.group.empty() && homes->may_be_taken_over(next, client.site().name)) {
      if (!room.take(next, question))
        return asked;
      asked[next] = question;
    }
    last_asked_ = std::move(next);
    if (last_asked_.group.empty())
      return asked;
  }
}

std::string home_watch::take(const json_value& answer,
                             const std::map<config_group, std::string>& asked) {
  auto parts = answer["groups"].elements();
  if (parts.size() > asked.size())
    return "its answer is not a list of groups";
  auto homes = node_->sites.mirrors.get();
  for (auto i = asked.begin(); auto& part : parts) {
    const auto& group = i++->first;
    auto moved = part["tookOverFromYou"].text();
    if (other_role(part).accepts_changes
        && (moved == "group" || (moved == "namespace" && homes->follows_namespace(group))))
      found_[group] = {client.site().name, answer["store"].text()};
    else
      found_.erase(group);
  }
  answered_ = node_->clock.steady();
  client.pause(comparison_interval(*node_));
  return {};
}

void home_watch::add_to(mirror_view& view) const {
  view.newer_homes.insert(found_.begin(), found_.end());
}

} // namespace nacre
