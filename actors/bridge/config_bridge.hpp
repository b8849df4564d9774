#pragma once

#include <map>
#include <memory>
#include <string>

#include "actors/bridge/config_exchange.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/runtime/alarm.hpp"

namespace nacre {

/// State of `config_bridge`: one node of the cluster exchanges the configurations of a link.
struct config_bridge_state : actor_state {
  static constexpr const char* name = "config-bridge";
  /// Reading contents from the disk takes time.
  static constexpr bool has_own_thread = true;

  explicit config_bridge_state(config_bridge_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(const describe_bridge& msg);
  void on(const compare_now& msg);
  void on(const accept_removals& msg);
  void on(const bridge_reply auto& msg) { inbox.deliver(msg); }
  void on(const bridge_links_changed& msg);
  void on(const timer_fired& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  struct link {
    bridge_link settings;
    std::unique_ptr<config_exchange> exchange;
  };

  config_bridge_actor::pointer self;
  node_context_ptr context;
  bridge_inbox inbox;
  alarm timer;
  std::map<std::string, link> links;
  /// Their number, as last published.
  std::map<std::string, std::size_t> conflicts;
};

config_bridge_actor::behavior_type
config_bridge(config_bridge_actor::stateful_pointer<config_bridge_state> self,
              node_context_ptr context, start_info_ptr origin);

} // namespace nacre
