#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/sites/dubbo_copy.hpp"
#include "actors/sites/home_watch.hpp"
#include "actors/sites/mirror_copy.hpp"

namespace nacre {

/// State of `config_mirror`: has a `mirror_copy` and a `home_watch` for each followed site, and a
/// `dubbo_copy` for those that need one. Publishes their states.
struct config_mirror_state : actor_state {
  static constexpr const char* name = "config-mirror";
  /// It compares large groups, and reads from the disk.
  static constexpr bool has_own_thread = true;

  explicit config_mirror_state(config_mirror_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(const sites_changed& msg);
  void on(const site_answered& msg) { pass_on(msg); }
  void on(const site_changes_finished& msg) { pass_on(msg); }
  void on(const timer_fired& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  template <class Message>
  void pass_on(const Message& msg) {
    for (auto& [site, x] : mirrors)
      x->client.take(msg);
    for (auto& [site, x] : watches)
      x->client.take(msg);
    for (auto& [site, x] : dubbo)
      x->client.take(msg);
    run();
  }
  void run();

  config_mirror_actor::pointer self;
  node_context_ptr context;
  // By the name of the site:
  std::map<std::string, std::unique_ptr<mirror_copy>> mirrors;
  std::map<std::string, std::unique_ptr<home_watch>> watches;
  std::map<std::string, std::unique_ptr<dubbo_copy>> dubbo;
  std::uint64_t last_client = 0;
  alarm timer;
};

config_mirror_actor::behavior_type
config_mirror(config_mirror_actor::stateful_pointer<config_mirror_state> self,
              node_context_ptr context, start_info_ptr origin);

} // namespace nacre
