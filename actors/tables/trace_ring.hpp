#pragma once

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string_view>
#include <vector>

#include "actors/tables/history.hpp"
#include "protocol/wire/cluster_message.hpp"

namespace nacre {

/// Identifies a change on all nodes, so that no trace id has to travel with it.
struct change_id {
  /// The version of a Distro record or, without `state`, a Raft index. 0 if the change is local.
  std::int64_t number = 0;
  std::optional<record_state> state = {};
};

enum class step_action : std::uint8_t {
  committed,
  applied,
  queued,
  sent,
  compared,
  requested,
  loaded,
  notified,
  pushed,
  started,
};

std::string_view to_string(step_action x);

struct step_type {
  const char* actor;
  const char* event;
  step_action action;
};

template <class State, class Event, step_action Action>
inline constexpr step_type step_of{State::name, Event::event, Action};

/// Nacos' names for what the actor of a client starts.
struct registration_started {
  static constexpr const char* event = "RegisterInstanceTraceEvent";
};
struct removal_started {
  static constexpr const char* event = "DeregisterInstanceTraceEvent";
};
struct health_change_started {
  static constexpr const char* event = "HealthStateChangeTraceEvent";
};

/// The step of a client's actor. It travels with the change, and is recorded with the step of the
/// service: only the service knows whether anything has changed.
struct first_step {
  /// Null if the change comes from another node, or from Raft.
  const step_type* type = nullptr;
  std::chrono::microseconds at{};
};

template <class State, class Event>
first_step first_step_of(std::chrono::microseconds at) {
  return {&step_of<State, Event, step_action::started>, at};
}

/// The start of a text, stored in place. So the size of the ring doesn't depend on what clients
/// send.
class clipped_text {
public:
  clipped_text() = default;
  clipped_text(std::string_view x)
    : size_(static_cast<std::uint8_t>(x.copy(bytes_.data(), bytes_.size()))) {}

  bool empty() const { return size_ == 0; }
  /// Ends with an ellipsis if it may be incomplete.
  std::string str() const;

private:
  std::array<char, 47> bytes_{};
  std::uint8_t size_ = 0;
};

/// One actor's step in handling a change.
struct trace_step {
  const step_type* type = nullptr;
  /// Since 1970.
  std::chrono::microseconds at{};
  /// `service_key::hash`. Unused for a snapshot, which concerns all services.
  std::size_t service = 0;
  change_id change = {};
  shared_text peer = {};
  /// `changed_at` of the list that the step has made or pushed.
  wall_time list{};
  /// Changed instances, subscribers of a push, or records of a snapshot.
  std::uint32_t count = 0;
  /// Empty if no instance has changed.
  std::optional<change_kind> what = {};
  change_reason why = change_reason::request;
  bool has_port = false;
  std::uint16_t port = 0;
  clipped_text client = {};
  /// The first changed instance. Empty for an ip:port client, which has only one.
  clipped_text instance = {};
  /// The `first_step`, in less space.
  std::uint32_t micros_since_first = 0;
  const step_type* first_type = nullptr;

  void set_first(const first_step& x) {
    first_type = x.type;
    micros_since_first =
      static_cast<std::uint32_t>(std::clamp<std::int64_t>((at - x.at).count(), 0, UINT32_MAX));
  }

  void set_client(const client_id& x) {
    client = x.ip.view();
    has_port = !is_connection(x.kind);
    port = x.port;
  }
};

/// The latest steps of all services. Thread-safe.
class trace_ring {
public:
  static constexpr std::size_t steps_max = 11'000;
  static_assert(steps_max * sizeof(trace_step) <= 2'000'000);

  void add(trace_step&& x);

  /// Adds a step about the record of a client.
  void add(const step_type& type, std::chrono::microseconds at, const lease& of, change_id change,
           const shared_text& peer);

  struct excerpt {
    /// Oldest first.
    std::vector<trace_step> steps;
    /// Steps up to this time may be missing. Zero if none are.
    std::chrono::microseconds lost_until{};
  };

  /// The latest steps of a service. A `first_step` is listed right before the step that has it.
  excerpt find(const service_key& service, std::size_t limit) const;

private:
  mutable std::mutex lock_;
  std::vector<trace_step> steps_;
  /// The oldest step, once the ring is full.
  std::size_t oldest_ = 0;
  std::chrono::microseconds lost_until_{};
};

} // namespace nacre
