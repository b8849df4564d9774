#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/configs/rollout_addresses.hpp"

/// The listeners that a rollout concerns: whom a step chooses, and whether they are still there.
namespace nacre::cli {

struct listener_group {
  /// The ids of gRPC connections.
  std::set<std::string> connections;
  std::size_t polls = 0;
  /// The listeners that have not received the version of the rollout.
  std::size_t behind = 0;

  std::size_t size() const { return connections.size() + polls; }
};

/// The listeners of a configuration on all nodes, without those that see another gray version.
struct listener_reading {
  /// @param json the answer of `/nacre/admin/configs?node=all`
  explicit listener_reading(const std::string& json);

  /// Only those for which `is_rollout_address` holds.
  std::map<std::string, listener_group, std::less<>> by_address;
  listener_group all;
  /// Empty if there is no formal version.
  std::string formal_md5;
  /// The same version, for `ifVersion`.
  std::string formal_version;
  /// Names a node that has not answered, with the reason. Empty if all have.
  std::string missing_node;
};

/// A number or a percentage of addresses.
struct rollout_step {
  std::size_t number = 0;
  bool is_percentage = false;

  bool is_for_all() const;
};

/// Reads a list such as `1,25%,100%`. Nothing if it is invalid.
std::optional<std::vector<rollout_step>> parse_steps(std::string_view text);

/// Adds addresses to `present` until the step is reached, in an order that differs between
/// rollouts. `100%` is `all_addresses`.
address_set choose_addresses(const listener_reading& now, address_set present, rollout_step step,
                             std::uint64_t id);

/// Compares the readings of one step with that from before the step.
class listener_watch {
public:
  struct finding {
    /// Empty if nothing is wrong.
    std::string problem{};
    /// A long poll is missing for the first time, so it may only be between two requests.
    bool is_open = false;
  };

  explicit listener_watch(const listener_reading& before) : before_(before), previous_(before) {}

  finding judge(listener_reading now, const address_set& chosen);

private:
  finding compare(const std::string& address, const listener_reading& now) const;

  const listener_reading before_;
  listener_reading previous_;
};

} // namespace nacre::cli
