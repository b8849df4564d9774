#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/base/prober.hpp"
#include "actors/base/ticket.hpp"
#include "actors/runtime/clocks.hpp"
#include "actors/runtime/local_message.hpp"
#include "protocol/access/read_rights.hpp"
#include "protocol/model/client_id.hpp"
#include "protocol/model/service_key.hpp"
#include "protocol/wire/cluster_message.hpp"

/// Messages to the `health_check`, which has persistent instances probed.
namespace nacre {

/// A persistent instance was published or changed.
struct instance_shown {
  service_ref service;
  client_id client;
  std::string cluster;
  /// 0 if it is healthy.
  std::int64_t unhealthy_since_ms = 0;
};

/// A persistent instance was removed.
struct instance_taken {
  service_ref service;
  client_id client;
};

/// Results of the `prober`.
struct targets_probed {
  std::vector<probe_answer> answers;
};

/// Another node suspects a fault of its own, and asks whether this node can reach these targets.
struct second_opinion_wanted {
  std::string from;
  probe_query query;
};

/// Another node's results for targets that fail here.
struct second_opinion {
  /// Empty if no node has answered.
  std::string from;
  std::uint32_t well = 0;
  std::uint32_t failed = 0;
};

/// Completes `answer` with a JSON object for operators.
struct describe_health {
  /// Only instances of this service. Null for all services.
  service_ref service;
  /// Empty for all namespaces.
  std::string namespace_id;
  /// Only instances that have been unhealthy for this long.
  std::optional<milliseconds> dead_for;
  std::size_t offset = 0;
  std::size_t limit = 100;
  /// Other services are left out.
  read_rights rights;
  ticket_ptr answer;
};

} // namespace nacre
