#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <string_view>

#include "actors/runtime/clocks.hpp"
#include "config/options.hpp"

namespace nacre {

/// Limits UDP pushes to addresses that have not confirmed that they want them. A query can name any
/// address as its subscriber, which would allow attacks on others. An address confirms itself by
/// acknowledging a push, or by sending a query itself over TCP. Until then it gets only few and
/// small datagrams, counted for all its ports and services. Thread-safe.
class udp_targets {
public:
  explicit udp_targets(const push_options& terms) : terms_(terms) {}

  /// Records that the address has confirmed itself.
  void prove(std::string_view ip, steady_time now);

  /// Whether a datagram may be sent to `ip` now. Counts it if so.
  bool admit(std::string_view ip, std::size_t bytes, steady_time now);

  std::size_t size() const;

private:
  /// If there are more, the least recently used ones are dropped.
  static constexpr std::size_t targets_max = 100'000;
  /// How long a confirmation is valid, and how long unconfirmed datagrams are counted.
  static constexpr milliseconds term{3'600'000};

  struct target {
    bool proved = false;
    unsigned sent = 0;
    steady_time last_sent{};
    steady_time used{};
  };

  target& at(std::string_view ip, steady_time now);

  const push_options& terms_;
  mutable std::mutex lock_;
  std::map<std::string, target, std::less<>> targets_;
  std::multimap<steady_time, std::string> by_use_;
};

} // namespace nacre
