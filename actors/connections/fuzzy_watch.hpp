#pragma once

#include <set>

#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"

namespace nacre {

/// State of `fuzzy_watch`: which connections watch patterns (Nacos
/// `NamingFuzzyWatchContextService`, `ConfigFuzzyWatchContextService`). Each connection matches its
/// own patterns.
struct fuzzy_watch_state : actor_state {
  static constexpr const char* name = "fuzzy-watch";

  explicit fuzzy_watch_state(fuzzy_watch_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(const watcher_changed& msg);
  void on(const presence_changed& msg);
  void on(const config_presence_changed& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  template <class Message>
  void send_to_watchers(const Message& msg);

  fuzzy_watch_actor::pointer self;
  node_context_ptr context;
  std::set<std::string> watchers;
};

/// A restarted actor has all watching connections look for changes that it may have missed.
fuzzy_watch_actor::behavior_type
fuzzy_watch(fuzzy_watch_actor::stateful_pointer<fuzzy_watch_state> self, node_context_ptr context,
            start_info_ptr origin);

} // namespace nacre
