#include "actors/tables/address_budget.hpp"

#include <algorithm>

namespace nacre {

// --- the use by one address, one connection, or all ---

bool address_budget::usage::has_room(const amount& x, std::size_t max, std::size_t own) const {
  if (bytes == own)
    return true;
  // A part that is already counted may be larger than the limit, and must still admit others.
  if (holders.contains(x.shared))
    return bytes - x.shared.size + x.own <= max;
  return bytes + x.own + x.shared.size <= max;
}

void address_budget::usage::add(const amount& x) {
  bytes += x.own;
  if (x.shared.size > 0 && holders[x.shared]++ == 0)
    bytes += x.shared.size;
}

void address_budget::usage::remove(const amount& x) {
  bytes -= x.own;
  if (auto i = holders.find(x.shared); i != holders.end() && --i->second == 0) {
    bytes -= x.shared.size;
    holders.erase(i);
  }
}

bool address_budget::has_room(const usages& all, const std::string& key, const amount& x,
                              std::size_t max, std::size_t own) {
  auto known = all.find(key);
  return known == all.end() || known->second.has_room(x, max, own);
}

void address_budget::remove(usages& all, const std::string& key, const amount& x) {
  auto known = all.find(key);
  if (known == all.end())
    return;
  known->second.remove(x);
  if (known->second.bytes == 0)
    all.erase(known);
}

// --- shares ---

address_budget::share address_budget::take(const std::string& address, amount wanted,
                                           const std::string& connection, waiter* otherwise) {
  share x(this, address, connection.empty() ? std::string() : address + ' ' + connection);
  if (!reserve(x, wanted, otherwise))
    x.budget_ = nullptr;
  return x;
}

bool address_budget::resize(share& x, const std::string& address, std::size_t size) {
  if (size == 0) {
    x = share();
    return true;
  }
  if (!x)
    return static_cast<bool>(x = take(address, size));
  if (size > x.size())
    return reserve(x, size - x.size(), nullptr);
  give_back(x, x.size() - size);
  x.amount_.own = size;
  return true;
}

bool address_budget::reserve(share& x, const amount& more, waiter* otherwise) {
  std::unique_lock guard(lock_);
  auto own = x.amount_.own;
  const char* full = nullptr;
  if (!all_.has_room(more, max_.all, own) && !fits_spare(x.address_, more))
    full = " in total";
  else if (!has_room(by_address_, x.address_, more, max_.address, own))
    full = " per address";
  else if (!has_room(by_connection_, x.connection_, more, max_.connection, own))
    full = " per connection";
  if (full) {
    if (otherwise && !otherwise->place_) {
      auto& queue = waiting_[x.address_];
      otherwise->address_ = x.address_;
      otherwise->wanted_ = more;
      otherwise->place_ = queue.insert(queue.end(), otherwise);
    }
    guard.unlock();
    refusals_.add(steady_tick(),
                  "too many " + std::string(what_) + full + ", last from " + x.address_);
    return false;
  }
  all_.add(more);
  peak_ = std::max(peak_, all_.bytes);
  by_address_[x.address_].add(more);
  if (!x.connection_.empty())
    by_connection_[x.connection_].add(more);
  x.amount_.own += more.own;
  if (more.shared.size > 0)
    x.amount_.shared = more.shared;
  return true;
}

bool address_budget::fits_spare(const std::string& address, const amount& x) const {
  constexpr std::size_t addresses = 32;
  auto known = by_address_.find(address);
  auto wanted = (known == by_address_.end() ? 0 : known->second.bytes) + x.own + x.shared.size;
  return wanted <= max_.spare / addresses && all_.has_room(x, max_.all + max_.spare);
}

void address_budget::give_back(const share& x, const amount& part) {
  std::vector<std::function<void()>> notices;
  {
    std::lock_guard guard(lock_);
    all_.remove(part);
    remove(by_address_, x.address_, part);
    remove(by_connection_, x.connection_, part);
    if (!waiting_.empty())
      notices = take_waiters_with_room();
  }
  for (auto& notify : notices)
    notify();
}

// --- waiters ---

address_budget::waiter::~waiter() {
  std::lock_guard guard(budget_.lock_);
  if (!place_)
    return;
  auto queue = budget_.waiting_.find(address_);
  queue->second.erase(*place_);
  if (queue->second.empty())
    budget_.waiting_.erase(queue);
}

/// Counts what each waiter will take, so that only as many are woken as have room.
std::vector<std::function<void()>> address_budget::take_waiters_with_room() {
  std::vector<std::function<void()>> notices;
  std::vector<const waiter*> woken;
  for (auto i = waiting_.begin(); i != waiting_.end();) {
    auto& [address, queue] = *i;
    if (!all_.has_room(queue.front()->wanted_, max_.all))
      break;
    while (!queue.empty() && all_.has_room(queue.front()->wanted_, max_.all)
           && has_room(by_address_, address, queue.front()->wanted_, max_.address)) {
      auto* x = queue.front();
      queue.pop_front();
      x->place_.reset();
      all_.add(x->wanted_);
      by_address_[address].add(x->wanted_);
      woken.push_back(x);
    }
    i = queue.empty() ? waiting_.erase(i) : std::next(i);
  }
  for (auto* x : woken) {
    all_.remove(x->wanted_);
    remove(by_address_, x->address_, x->wanted_);
    notices.push_back(x->notify_);
  }
  return notices;
}

address_budget::figures address_budget::now() const {
  std::lock_guard guard(lock_);
  figures x{max_, all_.bytes, peak_, refusals_.total(), "", 0};
  for (auto& [address, use] : by_address_)
    if (use.bytes > x.largest_use) {
      x.largest_user = address;
      x.largest_use = use.bytes;
    }
  return x;
}

} // namespace nacre
