#pragma once

#include <memory>
#include <string>

#include "protocol/time.hpp"
#include "protocol/wire/cluster_message.hpp"

namespace nacre {

/// Sends a question to all other nodes and collects the answers. Each `distro_peer` gets a
/// reference in `ask_peer`, and releases it after the answer or a timeout. Releasing the last
/// reference calls the destructor, which completes a ticket with the result. Any thread.
class peer_survey {
public:
  peer_survey() = default;
  peer_survey(const peer_survey&) = delete;
  peer_survey& operator=(const peer_survey&) = delete;
  virtual ~peer_survey() = default;

  /// The message for one peer. The peer repeats `id` in its answer.
  virtual cluster_message question(std::uint64_t id) const = 0;

  /// How long to wait for an answer.
  virtual milliseconds patience() const { return milliseconds(2'000); }

  /// Receives the answer of `node`. May be called by several threads at the same time.
  virtual void take(const std::string& node, cluster_message answer) = 0;
};

} // namespace nacre
