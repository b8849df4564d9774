#pragma once

#include <map>
#include <memory>
#include <set>
#include <tuple>
#include <unordered_map>

#include "actors/configs/config_polls.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "protocol/configs/visible_config.hpp"

namespace nacre {

/// State of `config_listeners`: who listens to which configuration, and which version each client
/// has (Nacos `ConfigChangeListenContext`, `LongPollingService`).
///
/// A notification only says that something has changed. Clients then send a listen request, which
/// shows that they received it. Without one, the notification is repeated a few times.
struct config_listeners_state : actor_state {
  static constexpr const char* name = "config-listeners";

  explicit config_listeners_state(config_listeners_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(listen_to_configs& msg);
  void on(poll_configs& msg);
  void on(const release_polls& msg);
  void on(const became_current& msg);
  void on(const config_data_changed& msg);
  void on(const config_push_answered& msg);
  void on(const listening_client_gone& msg);
  void on(const list_config_listeners& msg);
  void on(const describe_config& msg);
  void on(const count_config_listeners& msg);
  void on(const list_listened_configs& msg);
  void on(const list_awaited_configs& msg);
  void on(const timer_fired& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  struct seen_version {
    /// Empty if there is none.
    std::string md5;
    bool is_gray = false;
  };

  static config_reader reader_of(const connection& x);
  /// The version that a client should see.
  seen_version visible_version(const config_reader& who, const config_key& key) const;
  std::string visible_md5(const config_reader& who, const config_key& key) const {
    return visible_version(who, key).md5;
  }
  void stop_listening(const connection_ptr& client, const config_key& key);
  /// Notifies a client if it doesn't know the current version.
  void notify_of_change(const connection_ptr& client, const config_key& key);
  void notify(const connection_ptr& client, const config_key& key, listened_config& x);
  void repeat_notifications(steady_time now);
  /// When a new long poll ends without a change.
  steady_time end_of_poll(milliseconds patience) const;
  void end_polls(steady_time until);
  void arm();

  config_listeners_actor::pointer self;
  node_context_ptr context;
  std::map<config_key, std::set<connection_ptr>> clients;
  /// Counts `clients`, but not the long polls.
  listener_counts counts;
  config_polls polls;
  /// Notifications that may have to be repeated, by time.
  std::multimap<steady_time, std::tuple<std::weak_ptr<connection>, config_key, std::uint64_t>>
    unconfirmed;
  /// When to look for long polls whose clients have gone.
  steady_time next_sweep{};
  alarm timer;
};

/// A restarted actor continues with the data in the connections. Long polls end with an error, and
/// their clients repeat them.
config_listeners_actor::behavior_type
config_listeners(config_listeners_actor::stateful_pointer<config_listeners_state> self,
                 node_context_ptr context, start_info_ptr origin);

} // namespace nacre
