#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "actors/runtime/clocks.hpp"
#include "protocol/model/service_metadata.hpp"

namespace nacre {

/// A request to check the health of one target (Nacos `HealthCheckProcessorV2`).
struct probe_order {
  /// Chosen by the caller. The answer repeats it.
  std::uint64_t number = 0;
  /// A numeric address. Without a `checker`, the host name to look up.
  std::string ip;
  std::uint16_t port = 0;
  /// The check to make, never NONE. Null to only look up the host name in `ip`.
  std::shared_ptr<const health_checker> checker;
  /// The name that led to `ip`, for HTTP's `Host`. Empty if there is none.
  std::string host_name = {};
};

/// The result of a probe.
struct probe_answer {
  enum class kind : std::uint8_t {
    ok,
    /// An instance becomes unhealthy after several consecutive failures.
    failed,
    /// An instance becomes unhealthy immediately, because it refused the connection or reported a
    /// failure.
    failed_for_sure,
  };
  /// How long to wait until the next probe.
  enum class pace : std::uint8_t {
    /// The interval follows from the duration of this probe.
    measured,
    /// The interval doubles.
    slower,
    /// The maximum interval.
    slowest,
  };
  std::uint64_t number = 0;
  kind what = kind::ok;
  pace next = pace::measured;
  milliseconds took{0};
  /// A short, printable reason for operators, for example `connected`, `status 503` or `refused`.
  std::string why;
  /// For look-ups: the address of the host, preferably IPv4. Empty if none was found.
  std::string address{};
};

/// Checks targets over the network. Implemented in `outbound/probe/`; tests have their own.
class prober {
public:
  /// Receives one or more answers. Called on any thread.
  using listener = std::function<void(std::vector<probe_answer>)>;

  virtual ~prober() = default;

  /// Starts the probes. Each of them gets exactly one answer: probes within seconds, look-ups once
  /// the name servers have answered or timed out. Thread-safe, never blocks.
  virtual void probe(std::vector<probe_order> orders, const listener& answers) = 0;
};

} // namespace nacre
