#include "actors/tables/lease.hpp"

#include <utility>

namespace nacre {

renewal_result lease_table::renew(const hashed_service_key& service, std::string_view ip,
                                  std::uint16_t port, steady_time now) const {
  address key{service.view, ip, port, hash_of(service.hash, ip, port)};
  auto& part = stripe_of(key.hash);
  std::shared_lock guard(part.lock);
  auto known = part.leases.find(key, key.hash);
  if (!known)
    return {};
  const lease& x = **known;
  x.renewed.store(now, std::memory_order_relaxed);
  if (!x.has_beaten.load(std::memory_order_relaxed))
    x.has_beaten.store(true, std::memory_order_relaxed);
  if (x.responsible_elsewhere.load(std::memory_order_relaxed)
      || x.told_round.load(std::memory_order_relaxed) != round_.load(std::memory_order_relaxed))
    forward(*known);
  renewal_result result;
  result.state = x.healthy.load(std::memory_order_relaxed) ? renewal::renewed : renewal::unhealthy;
  if (x.own_interval.load(std::memory_order_relaxed))
    result.beat_interval = x.beat_interval.load(std::memory_order_relaxed);
  return result;
}

renewal lease_table::renew_for_peer(const hashed_service_key& service, std::string_view ip,
                                    std::uint16_t port, steady_time now, bool all_know) const {
  address key{service.view, ip, port, hash_of(service.hash, ip, port)};
  auto& part = stripe_of(key.hash);
  std::shared_lock guard(part.lock);
  auto known = part.leases.find(key, key.hash);
  if (!known)
    return renewal::unknown;
  const lease& x = **known;
  x.renewed = now;
  if (!x.responsible_elsewhere)
    x.has_beaten = true;
  if (all_know)
    x.told_round = round();
  return x.healthy ? renewal::renewed : renewal::unhealthy;
}

void lease_table::forward(const lease_ptr& x) const {
  if (x->passing_on.exchange(true))
    return;
  std::lock_guard guard(forwarded_lock_);
  forwarded_.push_back(x);
  if (forwarded_.size() == 1)
    on_first_forward_();
}

void lease_table::on_first_forward(std::function<void()> f) {
  std::lock_guard guard(forwarded_lock_);
  on_first_forward_ = std::move(f);
}

std::vector<lease_ptr> lease_table::take_forwarded() {
  std::vector<lease_ptr> taken;
  {
    std::lock_guard guard(forwarded_lock_);
    taken.swap(forwarded_);
  }
  for (auto& x : taken)
    x->passing_on = false;
  return taken;
}

void lease_table::insert(const lease_ptr& x) {
  auto& part = stripe_of(hash_of(*x));
  std::unique_lock guard(part.lock);
  part.leases.put(x);
}

std::size_t lease_table::size() const {
  std::size_t n = 0;
  for (auto& part : stripes_) {
    std::shared_lock guard(part.lock);
    n += part.leases.size();
  }
  return n;
}

} // namespace nacre
