#include "actors/node/restartable_kinds.hpp"

#include <algorithm>

namespace nacre {

namespace {

/// tests/clients/sdks/actor_restarts_test.py restarts each of them under real clients.
constexpr std::string_view restartable_kinds[] = {"service",     "push-engine",   "distro-peer",
                                                  "distro-sync", "distro-verify", "distro-load"};

} // namespace

bool can_restart(std::string_view kind) { return std::ranges::count(restartable_kinds, kind) > 0; }

std::string why_no_restart(std::string_view kind) {
  std::string kinds;
  for (auto x : restartable_kinds)
    kinds.append(kinds.empty() ? "" : ", ").append(x);
  return "restarting an actor of kind " + std::string(kind)
         + " could interrupt clients. These kinds can be restarted: " + kinds;
}

} // namespace nacre
