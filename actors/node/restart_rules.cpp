#include "actors/node/restart_rules.hpp"

#include <algorithm>

namespace nacre {

namespace {

/// tests/clients/sdks/actor_restarts_test.py restarts each of them under real clients.
constexpr std::string_view restartable_kinds[] = {"service",     "push-engine",   "distro-peer",
                                                  "distro-sync", "distro-verify", "distro-load"};

std::string restartable_kinds_text() {
  std::string text;
  for (auto x : restartable_kinds)
    text.append(text.empty() ? "" : ", ").append(x);
  return text;
}

} // namespace

bool can_restart(std::string_view kind) { return std::ranges::count(restartable_kinds, kind) > 0; }

std::string why_no_restart(const restart_case& x) {
  if (!can_restart(x.kind))
    return "restarting an actor of kind " + std::string(x.kind)
           + " could interrupt clients. These kinds can be restarted: " + restartable_kinds_text();
  if (x.is_relayed && x.kind == "distro-peer")
    return "this restart interrupts a link between nodes. Send it directly to the actor's node";
  if (x.is_looping)
    return "the actor has failed four times in a row, so another restart would be delayed. Wait a "
           "minute";
  return {};
}

} // namespace nacre
