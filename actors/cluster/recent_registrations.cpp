#include "actors/cluster/recent_registrations.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace nacre {

namespace {

/// Copies from Nacos only replace other copies.
std::size_t address_hash(const lease& of, const instance& x) {
  auto hash = of.service->hash;
  for (std::size_t part : {keyed_hash(x.ip), keyed_hash(x.cluster_name), std::size_t{x.port},
                           std::size_t{of.client.is_bridge()}})
    hash = (hash ^ part) * 0x9E3779B97F4A7C15ull;
  return hash;
}

} // namespace

void recent_registrations::forget_old(steady_time now) {
  if (now - began_ < generation_length && current_.size() < generation_size)
    return;
  previous_ = std::exchange(current_, {});
  if (now - std::exchange(began_, now) >= 2 * generation_length)
    previous_.clear();
}

void recent_registrations::add(const publication& x, std::int64_t version, steady_time now) {
  std::lock_guard guard(lock_);
  forget_old(now);
  for (auto& one : x.instances) {
    auto& latest = current_[address_hash(*x.lease, one)];
    latest = std::max(latest, version);
  }
}

bool recent_registrations::has_later(const publication& x, std::int64_t version, steady_time now) {
  std::lock_guard guard(lock_);
  forget_old(now);
  auto is_later = [&](const instance& one) {
    return std::ranges::any_of(std::array{&current_, &previous_}, [&](auto* generation) {
      auto known = generation->find(address_hash(*x.lease, one));
      return known != generation->end() && known->second > version;
    });
  };
  return 2 * std::ranges::count_if(x.instances, is_later) > std::ssize(x.instances);
}

} // namespace nacre
