// The part of `connection_client` that watches services and configurations by pattern (Nacos
// `NamingFuzzyWatchSyncNotifier`, `ConfigFuzzyWatchSyncNotifier`).
#include <algorithm>

#include "actors/cluster/readiness.hpp"
#include "actors/connections/connection_client.hpp"
#include "actors/connections/watched_keys.hpp"

namespace nacre {

namespace {

/// Maximum number of patterns per connection, and of keys per pattern (Nacos
/// `FUZZY_WATCH_PATTERN_OVER_LIMIT`, `FUZZY_WATCH_PATTERN_MATCH_COUNT_OVER_LIMIT`).
constexpr std::size_t patterns_max = 20;
constexpr std::size_t matches_max = 500;

template <class Keys>
std::size_t bytes_of(const Keys& keys) {
  std::size_t bytes = 0;
  for (const std::string& key : keys)
    bytes += key.size();
  return bytes;
}

/// For a pattern with too many matches: those that the client knows, and others while there is
/// room.
std::set<std::string> known_keys_first(const node_context& node, const watch_pattern& pattern,
                                       const std::vector<std::string>& received) {
  std::set<std::string_view> known(received.begin(), received.end());
  std::set<std::string> keys;
  std::vector<std::string> others;
  for_each_watched(node, pattern, [&](std::string key) {
    if (known.contains(key))
      keys.insert(std::move(key));
    else if (others.size() < matches_max)
      others.push_back(std::move(key));
    return true;
  });
  for (auto& key : others)
    if (keys.size() < matches_max)
      keys.insert(std::move(key));
  return keys;
}

} // namespace

void connection_client_state::on(const start_watch& msg) {
  auto is_too_long = [](const std::string& text) { return text.size() > watch_text_bytes_max; };
  auto pattern =
    is_too_long(msg.pattern) ? std::nullopt : parse_watch_pattern(msg.pattern, msg.kind);
  auto& watches = connection->rows.watches;
  watch_id id{msg.kind, msg.pattern};
  auto& received = msg.received_keys;
  auto refuse = [&](ec limit, std::string why) {
    context->push.refused_subscribers.add(context->clock.steady(), why);
    complete(msg.answer, {limit, std::move(why)});
  };
  if (!pattern)
    return complete(msg.answer, {ec::illegal_value, "groupKeyPattern is illegal"});
  bool is_new = !watches.contains(id);
  if (is_new && watches.size() >= patterns_max)
    return refuse(ec::watch_patterns_limit, "fuzzy watch pattern over limit");
  // No client can know this many keys from a watch.
  if (received.size() > watch_notices::queued_max)
    return refuse(ec::watch_matches_limit, "fuzzy watch: too many receivedGroupKeys");
  if (std::ranges::any_of(received, is_too_long))
    return complete(msg.answer, {ec::illegal_value, "receivedGroupKeys is illegal"});
  // Subscribe before reading: a change in between may be reported twice, never missed.
  auto& watch = watches[id];
  watch.pattern = std::move(*pattern);
  notify_fuzzy_watch();
  auto matched = present_keys(watch.pattern);
  // The SDK compares its keys every few minutes, and relies on the watch even if that is refused.
  auto refuse_sync = [&](const char* why) {
    if (is_new)
      on(cancel_watch{id, nullptr});
    refuse(ec::watch_matches_limit, why);
  };
  constexpr auto over_limit = "fuzzy watch pattern matched count over limit";
  bool overflows = matched.size() > matches_max;
  if (overflows && received.empty())
    return refuse_sync(over_limit);
  // As in Nacos, the watch works despite the error. A client that reconnects needs the removals.
  if (overflows)
    matched = known_keys_first(*context, watch.pattern, received);
  if (!notices->has_room_for(matched.size() + received.size(),
                             bytes_of(matched) + bytes_of(received)))
    return refuse_sync("fuzzy watch: too many unacknowledged notices");
  sync_watch(msg, matched);
  while (matched.size() > matches_max) // the next comparison covers these
    matched.erase(matched.begin());
  watch.told = std::move(matched);
  watch.overflows = overflows;
  if (overflows)
    refuse(ec::watch_matches_limit, over_limit);
  else
    complete(msg.answer);
  send_notices(context->clock.steady());
}

std::set<std::string> connection_client_state::present_keys(const watch_pattern& x) const {
  std::set<std::string> keys;
  for_each_watched(*context, x, [&](std::string key) {
    keys.insert(std::move(key));
    return keys.size() <= matches_max;
  });
  return keys;
}

void connection_client_state::sync_watch(const start_watch& msg,
                                         const std::set<std::string>& matched) {
  std::vector<watch_change> changes;
  std::set<std::string> received(msg.received_keys.begin(), msg.received_keys.end());
  for (auto& key : matched)
    if (!received.contains(key))
      changes.push_back({key, true});
  // The SDK repeats this comparison every few minutes.
  auto may_return = [&](const std::string& key) {
    return msg.kind == watch_kind::services
           && why_withheld(*context, connection->as_caller(), parse_watched_service(key), nullptr)
                != obstacle::none;
  };
  for (auto& key : received)
    if (!matched.contains(key) && !may_return(key))
      changes.push_back({key, false});
  auto now = context->clock.steady();
  for (auto& x : sync_messages({msg.kind, msg.pattern}, msg.initializing, std::move(changes)))
    notices->add(std::move(x), now);
}

void connection_client_state::notify_fuzzy_watch() {
  bool watches = !connection->rows.watches.empty();
  if (connection->watches.exchange(watches) != watches)
    self->send(context->push.fuzzy_watch.get(), watcher_changed{connection->info.id, watches});
}

void connection_client_state::on(const fuzzy_watch_restarted&) {
  auto now = context->clock.steady();
  for (auto& [id, watch] : connection->rows.watches) {
    std::set<std::string> still, others;
    for_each_watched(*context, watch.pattern, [&, &watch = watch](std::string key) {
      if (watch.told.contains(key))
        still.insert(std::move(key));
      else if (others.size() <= matches_max)
        others.insert(std::move(key));
      return true;
    });
    for (auto& key : watch.told)
      if (!still.contains(key))
        notices->add(change_message(watch.pattern.kind, {key, false}), now);
    watch.told = std::move(still);
    watch.overflows = false;
    for (auto& key : others)
      if (send_more(watch, key))
        notices->add(change_message(watch.pattern.kind, {key, true}), now);
  }
  send_notices(now);
}

void connection_client_state::on(const cancel_watch& msg) {
  auto now = context->clock.steady();
  if (connection->rows.watches.erase(msg.watch) > 0)
    notices->forget(msg.watch, now);
  notify_fuzzy_watch();
  complete(msg.answer);
  if (auto due = notices->next_due())
    arm(*due);
}

/// As in Nacos, the limit also applies to keys that are added later.
bool connection_client_state::send_more(connection_rows::watch& watch, const std::string& key) {
  if (watch.told.size() < matches_max)
    return watch.told.insert(key).second;
  watch.overflows = true;
  return false;
}

void connection_client_state::make_up(connection_rows::watch& watch, steady_time now) {
  if (!watch.overflows || watch.told.size() >= matches_max)
    return;
  watch.overflows = false;
  for (auto& key : present_keys(watch.pattern))
    if (send_more(watch, key))
      notices->add(change_message(watch.pattern.kind, {key, true}), now);
}

void connection_client_state::on(const presence_changed& msg) {
  report_presence(watch_kind::services, msg.service->view(), msg.present);
}

void connection_client_state::on(const config_presence_changed& msg) {
  report_presence(watch_kind::configs, {msg.key.namespace_id, msg.key.group, msg.key.data_id},
                  msg.present);
}

void connection_client_state::report_presence(watch_kind kind, const service_key_view& key,
                                              bool present) {
  std::set<std::string> news; // patterns may write the namespace in different ways
  for (auto& [id, watch] : connection->rows.watches)
    if (id.kind == kind && watch.pattern.matches(key))
      if (auto text = watch.pattern.text_of(key);
          present ? send_more(watch, text) : watch.told.erase(text) > 0)
        news.insert(std::move(text));
  if (news.empty())
    return;
  auto now = context->clock.steady();
  if (notices->is_full())
    return close(change_reason::connection_silent, "too many unacknowledged fuzzy watch notices");
  for (auto& text : news)
    notices->add(change_message(kind, {text, present}), now);
  for (auto& [id, watch] : connection->rows.watches)
    make_up(watch, now);
  send_notices(now);
}

void connection_client_state::send_notices(steady_time now) {
  auto& watches = connection->rows.watches;
  bool may_watch =
    notices->size() == 0 || std::ranges::all_of(watches, [this](auto& x) {
      auto& pattern = x.second.pattern;
      return may_read({pattern.namespace_id, pattern.group, pattern.name},
                      pattern.kind == watch_kind::configs ? needs_config : needs_naming);
    });
  if (!may_watch)
    return arm(now + context->options.connections.push_retry_delay);
  if (auto request = notices->take(context->push.last_request_id + 1, now)) {
    ++context->push.last_request_id;
    connection->link->send(std::move(*request));
  }
  if (auto due = notices->next_due())
    arm(*due);
}

} // namespace nacre
