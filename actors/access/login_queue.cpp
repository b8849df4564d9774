#include "actors/access/login_queue.hpp"

#include <algorithm>

#include "protocol/access/crypto.hpp"
#include "protocol/access/outside_user.hpp"
#include "protocol/text/letters.hpp"

namespace nacre {

namespace {

constexpr std::size_t logins_max = 200;
/// Further equal logins take another place.
constexpr std::size_t sharing_max = 1'000;
/// Shorter than the timeouts of most clients, and longer than `wait_max`.
constexpr milliseconds login_patience{6'000};

/// A check that many have asked for outlasts them, so that its result is known when they try again.
/// Meanwhile, it gives way to all others.
constexpr milliseconds shared_check_patience{30'000};

/// Failures without a wait.
constexpr unsigned free_failures = 5;
/// The wait after the next failure. It doubles with each further one.
constexpr milliseconds first_wait{500};
constexpr milliseconds wait_max{4'000};
/// After this time without a failure, all earlier ones are forgotten.
constexpr milliseconds failures_kept_for{600'000};
constexpr std::size_t failures_max = 50'000;

milliseconds wait_after(unsigned failures) {
  if (failures <= free_failures)
    return milliseconds(0);
  auto doublings = std::min(failures - free_failures - 1, 10U);
  return std::min(first_wait * (1 << doublings), wait_max);
}

/// LDAP servers accept many spellings of a name, which must not give more attempts.
std::pair<std::string, std::string> failure_key(const check_login& x) {
  auto name = x.user.substr(x.user.starts_with(ldap_prefix) ? ldap_prefix.size() : 0);
  return {x.address, folded_case(name)};
}

} // namespace

class login_queue::shared_answer : public ticket {
public:
  ~shared_answer() override { complete_if_dropped(); }

  /// With their arrival, the oldest first.
  std::deque<std::pair<steady_time, ticket_ptr>> callers;
  bool was_shared = false;

private:
  void deliver(outcome result) override {
    for (auto& x : std::exchange(callers, {}))
      nacre::complete(x.second, result);
  }
};

std::optional<check_login> login_queue::add(check_login x, steady_time now) {
  if (share(x, now))
    return std::nullopt;
  auto all = std::make_shared<shared_answer>();
  all->callers.emplace_back(now, std::exchange(x.answer, all));
  insert({std::move(x), std::move(all), now, 0});
  if (++size_ <= logins_max || drop_abandoned())
    return std::nullopt;
  return remove_last_of_longest();
}

std::list<login_queue::lane>::iterator login_queue::lane_of(const std::string& address) {
  return std::ranges::find(lanes_, address, &lane::address);
}

bool login_queue::share(check_login& x, steady_time now) {
  auto is_equal = [&](const entry& other) {
    return other.what.user == x.user && same_secret(other.what.password, x.password)
           && other.all->callers.size() < sharing_max;
  };
  for (auto there = lanes_.begin(); there != lanes_.end(); ++there) {
    auto equal = std::ranges::find_if(there->entries, is_equal);
    if (equal == there->entries.end())
      continue;
    equal->all->callers.emplace_back(now, std::move(x.answer));
    equal->all->was_shared = true;
    equal->since = now;
    // It moves to the better place, or a busy or failing address would hold up all others.
    auto here = lane_of(x.address);
    if (std::pair(has_to_wait(x, now), here == lanes_.end() ? 1 : here->entries.size() + 1)
        < std::pair(has_to_wait(equal->what, now), there->entries.size())) {
      auto moved = std::move(*equal);
      there->entries.erase(equal);
      if (there->entries.empty())
        lanes_.erase(there);
      moved.what.address = x.address;
      insert(std::move(moved));
    }
    return true;
  }
  return false;
}

void login_queue::insert(entry x) {
  auto place = lane_of(x.what.address);
  if (place == lanes_.end())
    place = lanes_.insert(place, {x.what.address, {}});
  auto& entries = place->entries;
  x.round = entries.empty() ? 0 : entries.front().round;
  for (auto& other : entries)
    if (other.what.user == x.what.user)
      x.round = std::max(x.round, other.round + 1);
  auto next_round =
    std::ranges::find_if(entries, [&](auto& other) { return other.round > x.round; });
  entries.insert(next_round, std::move(x));
}

bool login_queue::drop_abandoned() {
  return take_first([](const entry& x) { return x.all->callers.empty(); }).has_value();
}

check_login login_queue::remove_last_of_longest() {
  auto longest = std::max_element(lanes_.rbegin(), lanes_.rend(), [](auto& a, auto& b) {
    return a.entries.size() < b.entries.size();
  });
  auto removed = std::move(longest->entries.back().what);
  longest->entries.pop_back();
  --size_;
  if (longest->entries.empty())
    lanes_.erase(std::next(longest).base());
  return removed;
}

std::optional<check_login> login_queue::take(steady_time now, std::span<const check_login> beside) {
  auto is_due = [&](const entry& x) {
    return !has_to_wait(x.what, now) && std::ranges::none_of(beside, [&](auto& other) {
      return failure_key(other) == failure_key(x.what);
    });
  };
  auto awaited = take_first([&](const entry& x) { return !x.all->callers.empty() && is_due(x); });
  return awaited ? awaited : take_first(is_due);
}

std::optional<check_login> login_queue::take_first(const std::function<bool(const entry&)>& fits) {
  for (auto lane = lanes_.begin(); lane != lanes_.end(); ++lane) {
    auto& entries = lane->entries;
    auto next = std::ranges::find_if(entries, fits);
    if (next == entries.end())
      continue;
    auto taken = std::move(next->what);
    entries.erase(next);
    --size_;
    if (entries.empty())
      lanes_.erase(lane);
    else
      lanes_.splice(lanes_.end(), lanes_, lane);
    return taken;
  }
  return std::nullopt;
}

std::vector<ticket_ptr> login_queue::take_expired(steady_time now) {
  std::vector<ticket_ptr> expired;
  for (auto& [address, entries] : lanes_) {
    for (auto& x : entries)
      for (auto& all = x.all->callers; !all.empty() && now - all.front().first >= login_patience;
           all.pop_front())
        expired.push_back(std::move(all.front().second));
    size_ -= std::erase_if(entries, [&](auto& x) {
      return now - x.since >= (x.all->was_shared ? shared_check_patience : login_patience);
    });
  }
  lanes_.remove_if([](auto& lane) { return lane.entries.empty(); });
  return expired;
}

bool login_queue::has_to_wait(const check_login& x, steady_time now) const {
  auto known = failures_.find(failure_key(x));
  return known != failures_.end() && now - known->second.last < wait_after(known->second.count);
}

void login_queue::note_result(const check_login& x, bool is_right, steady_time now) {
  auto key = failure_key(x);
  if (is_right) {
    failures_.erase(key);
    return;
  }
  if (failures_.size() >= failures_max)
    std::erase_if(failures_,
                  [&](auto& other) { return now - other.second.last >= failures_kept_for; });
  if (failures_.size() >= failures_max)
    failures_.clear();
  auto& known = failures_[key];
  if (now - known.last >= failures_kept_for)
    known.count = 0;
  ++known.count;
  known.last = now;
}

} // namespace nacre
