#pragma once

#include <string_view>

#include "actors/cluster/readiness.hpp"
#include "http/server/http_call.hpp"

namespace nacre {

/// The node's status as clients see it (Nacos `ServerStatus`): UP once it is ready, unless an
/// operator has set another one. Valid as long as the `http_call`.
struct status_now {
  std::string_view name;
  bool overridden = false;

  bool up() const { return name == "UP"; }
};

inline status_now server_status(const http_call& c) {
  if (auto& x = c.switches()->overridden_server_status; x && !x->empty())
    return {*x, true};
  return {why_no_requests(c.context()) == obstacle::none ? "UP" : "STARTING", false};
}

/// Whether the node really answers clients, whatever status an operator has set.
inline bool answers_clients(const http_call& c) {
  return server_status(c).up() && why_no_requests(c.context()) == obstacle::none;
}

} // namespace nacre
