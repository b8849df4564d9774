#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <set>
#include <vector>

#include "actors/bridge/config_requests.hpp"
#include "actors/bridge/nacos_channel.hpp"
#include "actors/bridge/request_budget.hpp"

namespace nacre {

/// Asks Nacos which configurations have changed, and to report later changes. Owns the connections
/// of a `config_exchange`. Part of an actor.
class config_listening {
public:
  struct events {
    /// The last known version in Nacos. Nothing if the key should be skipped.
    std::function<std::optional<nacos::known_config>(const config_key&)> known_version;
    /// Nacos has this version.
    std::function<void(const nacos::known_config&)> on_confirmed;
    std::function<void(const config_key&)> on_changed;
    std::function<void(const config_key&, const std::string& why)> on_refused;
    /// A connection is new, so Nacos has forgotten its listeners.
    std::function<void()> on_open;
  };

  config_listening(nacos_requests& requests, std::size_t servers, request_budget& budget,
                   events user);

  /// Call this regularly.
  void check(steady_time now);

  void ask_about(const config_key& key) { lanes_[lane_of(key)].unheard.insert(key); }

  /// Whether Nacos has answered about all keys.
  bool is_done() const;

  /// The connection for requests about this key.
  nacos_channel& channel_of(const config_key& key) { return *lanes_[lane_of(key)].channel; }

  /// A server with an open connection.
  std::optional<std::size_t> working_server() const;

  /// Why Nacos doesn't report changes. Empty if it does.
  std::string problem() const;

private:
  struct lane {
    std::unique_ptr<nacos_channel> channel;
    std::set<config_key> unheard = {};
    /// Lower after Nacos has refused a request, to find out because of which key.
    std::size_t keys_max = items_per_page;
    bool is_asking = false;
    steady_time ask_at = never;
    std::string problem = {};
  };

  std::size_t lane_of(const config_key& key) const;
  void ask(lane& x);
  void take_refusal(lane& x, const std::vector<nacos::known_config>& asked,
                    const nacos_answer& answer);

  request_budget& budget_;
  const events user_;
  std::deque<lane> lanes_;
  steady_time now_ = never;
};

} // namespace nacre
