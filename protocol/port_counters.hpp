#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>

namespace nacre {

/// How long before a certificate expires the warnings start. Renewals usually come earlier.
inline constexpr std::chrono::days certificate_notice{30};

/// The state of one port's TLS certificate. Any thread.
struct certificate_state {
  /// When it becomes invalid, in seconds since 1970. 0 without TLS.
  std::atomic<std::int64_t> expires_s{0};
  /// That is the end of an authority that has signed it.
  std::atomic<bool> ends_with_authority{false};
  /// The files have changed, but can't be used.
  std::atomic<bool> fails_to_reload{false};
  /// Why a node with the same trusted authorities would reject it. Null if it wouldn't.
  std::atomic<const char*> flaw{nullptr};
  /// Another node has accepted it despite the flaw, so that node trusts other certificates.
  std::atomic<bool> is_excused{false};

  void note_acceptance() { is_excused = flaw.load() != nullptr; }
  /// Why other nodes would reject it. Null if they wouldn't.
  const char* rejection() const { return is_excused ? nullptr : flaw.load(); }
  /// Whether it would be rejected, or has expired. @param now_s since 1970
  bool is_invalid(std::int64_t now_s) const {
    return rejection() || (expires_s != 0 && expires_s <= now_s);
  }
};

/// Counts events on the connections of a gRPC port since the start of the node. Any thread.
struct port_counters {
  std::atomic<std::uint64_t> accepted{0};
  /// Connections that were closed because the client sent too many frames.
  std::atomic<std::uint64_t> floods{0};
  /// Connections that were closed because the client did not send valid HTTP/2.
  std::atomic<std::uint64_t> broken{0};
  /// Connections that were closed because the client did not start HTTP/2 in time.
  std::atomic<std::uint64_t> late{0};
  /// Connections that were closed because the client made no call for too long.
  std::atomic<std::uint64_t> idle{0};
  /// Connections that were closed because the client did not read.
  std::atomic<std::uint64_t> stalled{0};
  /// Calls that failed because incomplete messages used too much memory.
  std::atomic<std::uint64_t> partial_refused{0};
  /// Ignored responses of clients that had not received a request.
  std::atomic<std::uint64_t> answers_unasked{0};
  /// Calls that are being handled now.
  std::atomic<std::int64_t> calls{0};
  certificate_state certificate;
};

} // namespace nacre
