#pragma once

#include <optional>

#include "actors/base/node_clock.hpp"
#include "actors/messages/node.hpp"
#include "actors/runtime/message_meter.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

/// An actor as the admin API lists it.
struct actor_row : actor_status {
  enum class condition : std::uint8_t { running, unresponsive, restarting, ended };

  /// Sets the state and the summary of an actor that can't describe itself.
  void set_silent(condition x, std::optional<message_meter::running_handler> handler = {});

  /// Higher for actors that operators should see first, 0 for healthy ones.
  int urgency(steady_time now) const;

  /// @param shows_exceptions their texts can name anything
  void write(json_writer& out, const node_clock& clock, bool shows_exceptions) const;

  condition state = condition::running;
  std::optional<message_meter::running_handler> stuck = {};
};

} // namespace nacre
