#pragma once

#include <atomic>
#include <cstdint>

namespace nacre {

/// What a node knows about the certificate of one port. Any thread.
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
};

} // namespace nacre
