#include "actors/node/restart_rules.hpp"

#include <algorithm>
#include <array>

#include "config/join_list.hpp"

namespace nacre {

namespace {

/// tests/clients/sdks/actor_restarts_test.py restarts each of them under real clients.
constexpr auto restartable_kinds = std::to_array<std::string_view>(
  {"service", "push-engine", "distro-peer", "distro-sync", "distro-verify", "distro-load"});

} // namespace

bool can_restart(std::string_view kind) { return std::ranges::contains(restartable_kinds, kind); }

std::string why_no_restart(const restart_case& x) {
  if (!can_restart(x.kind))
    return "restarting an actor of kind " + std::string(x.kind)
           + " could interrupt clients. These kinds can be restarted: "
           + join_list(restartable_kinds, ", ");
  if (x.is_relayed && x.kind == "distro-peer")
    return "this restart interrupts a link between nodes. Send it directly to the actor's node";
  if (x.is_looping)
    return "the actor has failed four times in a row, so another restart would be delayed. Wait a "
           "minute";
  return {};
}

} // namespace nacre
