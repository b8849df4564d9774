#pragma once

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <unordered_map>

#include "actors/tables/publication.hpp"

namespace nacre {

/// The addresses that gRPC clients have recently registered on any node, even if they have
/// deregistered since. A client often moves before the cluster knows that its node is down.
/// Thread-safe.
class recent_registrations {
public:
  void add(const publication& x, std::int64_t version, steady_time now);

  /// Whether more than half of these addresses were registered again after this version.
  bool has_later(const publication& x, std::int64_t version, steady_time now);

private:
  /// Entries stay for one or two generations, which end at whichever limit comes first.
  static constexpr milliseconds generation_length{60'000};
  static constexpr std::size_t generation_size = 50'000;

  void forget_old(steady_time now);

  std::mutex lock_;
  /// The latest version, by a hash of service and address.
  std::unordered_map<std::size_t, std::int64_t> current_, previous_;
  steady_time began_ = never;
};

} // namespace nacre
