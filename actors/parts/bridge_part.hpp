#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "actors/base/nacos_network.hpp"
#include "actors/interfaces.hpp"
#include "actors/runtime/cell.hpp"
#include "actors/runtime/clocks.hpp"
#include "actors/tables/missing_names.hpp"
#include "protocol/bridge/bridge_state.hpp"

namespace nacre {

/// Whether the clients of a Nacos cluster need a login. `admin_only`: only its admin API does.
enum class nacos_login : std::uint8_t { unknown, not_required, admin_only, required };

/// The state of one bridge on this node, for metrics and the status.
struct bridge_figures {
  bool is_connected = false;
  /// Copies in nacre, and in Nacos.
  std::size_t from_nacos = 0;
  std::size_t to_nacos = 0;
  /// How long changes in nacre wait until Nacos has confirmed them.
  milliseconds delay{0};
  /// Copies that Nacos no longer lists, and that wait because of a doubt.
  std::size_t removals_waiting = 0;
  /// Nothing if another node compares the two sides.
  std::optional<std::size_t> differences;
  std::uint64_t requests = 0;
  /// Nothing until the first check. A link is only checked if `may_open_nacos` is true.
  std::optional<nacos_login> login;
};

/// The exchange of services and configurations with Nacos clusters.
struct bridge_part {
  /// Never null.
  cell<std::shared_ptr<const bridge_state>> state{std::make_shared<const bridge_state>()};
  /// Null in tests without a network. Then nothing is exchanged.
  std::shared_ptr<nacos_network> network;
  /// By the name of the bridge. Each actor writes its own.
  cell<std::shared_ptr<const std::map<std::string, bridge_figures>>> figures;
  cell<std::shared_ptr<const std::map<std::string, std::size_t>>> config_conflicts;
  missing_names missing;
  cell<service_bridge_actor> services;
  cell<config_bridge_actor> configs;
};

} // namespace nacre
