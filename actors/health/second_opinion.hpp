#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "actors/base/prober.hpp"
#include "actors/interfaces.hpp"
#include "actors/surveys/peer_survey.hpp"
#include "protocol/wire/cluster_message.hpp"

/// If nearly all targets fail, the fault may be on this node. Then it asks another node to probe
/// some of them.
namespace nacre {

/// Creates a request to one peer to probe these targets. `asker` receives a `second_opinion`, which
/// is empty if the peer does not respond.
std::shared_ptr<peer_survey> make_opinion_survey(health_check_actor asker,
                                                 std::vector<probe_target> targets);

/// The probes that this node makes for others. Pure.
class opinion_requests {
public:
  struct request {
    /// The node that asked.
    std::string from;
    probe_findings findings;
    /// Probes without a result yet.
    std::size_t awaited = 0;
  };

  bool is_full() const;

  /// Adds a probe to a request. Call this only if the table is not full.
  void add(std::uint64_t probe_number, const std::shared_ptr<request>& to);

  /// Adds the result of a probe to its request.
  /// @returns the request if this was its last result, otherwise null
  std::shared_ptr<const request> take(std::uint64_t probe_number, const probe_answer& answer);

private:
  std::unordered_map<std::uint64_t, std::shared_ptr<request>> by_probe_;
};

} // namespace nacre
