#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "actors/runtime/clocks.hpp"
#include "actors/runtime/local_message.hpp"
#include "actors/tables/publication.hpp"
#include "actors/tables/service_view.hpp"

/// Messages to the actors of `push/`.
namespace nacre {

/// A service changed in a way that matters to subscribers.
struct service_changed {
  static constexpr const char* event = "ServiceChangedEvent";
  service_ref service;
  /// `changed_at` of the new list.
  wall_time list{};
};

/// A new subscriber needs the current state.
struct service_subscribed {
  static constexpr const char* event = "ServiceSubscribedEvent";
  subscriber_ptr who;
  /// The view whose long list it shares with others. Null means the newest one.
  service_view_ptr view = nullptr;
};

/// A restarted channel has lost its pending pushes, so all of its subscribers get the current
/// state.
struct push_channel_restarted {};

/// Sends a list to a 1.x client in a datagram.
struct udp_push_task {
  static constexpr const char* event = "PushExecuteTask";
  subscriber_ptr who;
  /// The selection of clusters that the list is for.
  std::string clusters;
  /// `lastRefTime` of the list. An older list never follows a newer one.
  wall_time list_ref_time{};
  /// `lastRefTime` of the datagram. The acknowledgement repeats it.
  std::int64_t packet_ref_time = 0;
  /// Null if the list is too long for a datagram. The task then only cancels older ones.
  std::shared_ptr<const std::string> packet;
  /// When the pushed change happened.
  steady_time changed_at{};
  bool empty = false;
  list_id list = {};
};

/// A 1.x client acknowledged a datagram.
struct udp_ack {
  std::string ip;
  std::uint16_t port = 0;
  std::int64_t packet_ref_time = 0;
};

} // namespace nacre
