#include "actors/tables/history.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace nacre {

namespace {

/// The next capacity of a full ring. Most services have few events, so it grows in small steps, to
/// sizes that waste little memory in the allocator.
constexpr std::size_t next_capacity(std::size_t size) {
  return size < 8 ? std::max<std::size_t>(1, 2 * size)
                  : std::min(history_book::events_max, size + (size < 10 ? 2 : 3));
}

bool involves_instances(change_kind x) {
  using enum change_kind;
  return x == registered || x == removed || x == site_used || x == site_unused;
}

} // namespace

std::string_view to_string(change_kind x) {
  constexpr std::string_view names[] = {
    "registered",       "updated",      "removed",         "unhealthy",       "healthy",
    "subscribed",       "unsubscribed", "rebuilt",         "offline",         "online",
    "weight",           "metadata",     "service created", "service removed", "service settings",
    "cluster settings", "site used",    "site unused"};
  static_assert(std::size(names) == static_cast<std::size_t>(change_kind::site_unused) + 1);
  return names[static_cast<std::size_t>(x)];
}

std::string_view to_string(change_reason x) {
  constexpr std::string_view names[] = {"request",
                                        "beat",
                                        "heartbeats stopped",
                                        "queries stopped",
                                        "restart",
                                        "connection closed",
                                        "connection silent",
                                        "peer",
                                        "node lost",
                                        "service became persistent",
                                        "probe",
                                        "override ended",
                                        "sites",
                                        "list repaired"};
  static_assert(std::size(names) == static_cast<std::size_t>(change_reason::repair) + 1);
  return names[static_cast<std::size_t>(x)];
}

bool is_by_operator(const change_event& x) {
  switch (x.what) {
    case change_kind::offline:
    case change_kind::online:
    case change_kind::weight_changed:
    case change_kind::metadata_changed:
    case change_kind::created:
    case change_kind::deleted:
    case change_kind::settings_changed:
    case change_kind::cluster_changed:
      return x.why == change_reason::request && !x.by.empty();
    default:
      return false;
  }
}

std::string instances_of(const change_event& x) {
  if (x.what == change_kind::cluster_changed)
    return {};
  bool is_subscription = x.what == change_kind::subscribed || x.what == change_kind::unsubscribed;
  if (is_subscription || !x.who || is_connection(x.who->client.kind))
    return x.about;
  return x.who->client.address(); // its only instance
}

history_book::stored_event::stored_event(change_event x)
  : at_ms(to_ms(x.at)),
    what(static_cast<std::int8_t>(x.what)),
    why(static_cast<std::int8_t>(x.why)),
    who(std::move(x.who)),
    details(x.about.empty() ? std::move(x.by) : shared_text(x.by.str() + '\n' + x.about)) {}

change_event history_book::stored_event::event() const {
  change_event x{wall_time(milliseconds(at_ms)), who, details, kind(),
                 static_cast<change_reason>(why)};
  std::string_view text = details;
  if (auto end = text.find('\n'); end != text.npos) {
    x.by = text.substr(0, end);
    x.about = text.substr(end + 1);
  }
  return x;
}

void history_book::add(const service_ref& service, change_event event) {
  std::lock_guard guard(lock_);
  auto [known, is_new] = entries_.try_emplace(service);
  auto& x = known->second;
  if (is_new)
    x.place = services_.insert(services_.end(), service);
  else
    services_.splice(services_.end(), services_, x.place);
  x.had_instances =
    involves_instances(event.what) || (x.had_instances && event.what != change_kind::deleted);
  if (entries_.size() > services_max_) {
    entries_.erase(services_.front());
    services_.pop_front();
  }
  bool by_operator = is_by_operator(event);
  stored_event stored(std::move(event));
  if (by_operator) {
    by_operators_.push_back({known->first, stored});
    if (by_operators_.size() > by_operators_max)
      by_operators_.pop_front();
  }
  new_.push_back({known->first, stored});
  if (new_.size() > new_events_max)
    new_.pop_front();
  if (x.ring.size() < events_max) {
    if (x.ring.size() == x.ring.capacity())
      x.ring.reserve(next_capacity(x.ring.size()));
    x.ring.push_back(std::move(stored));
  } else {
    auto& oldest = x.ring[x.next];
    earlier_.push_back({known->first, std::exchange(oldest, std::move(stored))});
    ++earlier_added_;
    if (earlier_.size() > earlier_max_)
      earlier_.pop_front();
    x.next = (x.next + 1) % events_max;
  }
}

std::vector<change_event> history_book::events(const service_key_view& service) const {
  std::vector<change_event> result;
  auto add = [&](const stored_event& event) { result.push_back(event.event()); };
  std::lock_guard guard(lock_);
  auto known = entries_.find(service);
  if (known == entries_.end())
    return {};
  auto& x = known->second;
  auto split = x.ring.begin() + static_cast<std::ptrdiff_t>(x.next);
  if (x.ring.size() == events_max)
    for (auto& earlier : earlier_)
      if (earlier.service.get() == known->first.get())
        add(earlier.event);
  std::for_each(split, x.ring.end(), add);
  std::for_each(x.ring.begin(), split, add);
  // A node learns some changes late, for example when it starts.
  std::ranges::stable_sort(result, [](auto& a, auto& b) { return a.at < b.at; });
  return result;
}

bool history_book::has_event(const service_key_view& service, wall_time at) const {
  std::lock_guard guard(lock_);
  auto known = entries_.find(service);
  return known != entries_.end()
         && std::ranges::any_of(known->second.ring,
                                [ms = to_ms(at)](auto& x) { return x.at_ms == ms; });
}

bool history_book::had_instances(const service_key_view& service) const {
  std::lock_guard guard(lock_);
  auto known = entries_.find(service);
  return known != entries_.end() && known->second.had_instances;
}

std::vector<std::pair<service_ref, change_event>>
history_book::events_in(std::deque<service_event> stored) {
  std::vector<std::pair<service_ref, change_event>> result;
  result.reserve(stored.size());
  for (auto& x : stored)
    result.emplace_back(std::move(x.service), x.event.event());
  return result;
}

std::vector<std::pair<service_ref, change_event>> history_book::by_operators() const {
  std::deque<service_event> copy;
  {
    std::lock_guard guard(lock_);
    copy = by_operators_;
  }
  auto result = events_in(std::move(copy));
  // A node learns some changes late, for example when it starts.
  std::ranges::stable_sort(result, [](auto& a, auto& b) { return a.second.at < b.second.at; });
  std::ranges::reverse(result);
  return result;
}

std::vector<std::pair<service_ref, change_event>> history_book::take_new() {
  std::deque<service_event> taken;
  {
    std::lock_guard guard(lock_);
    taken.swap(new_);
  }
  return events_in(std::move(taken));
}

std::vector<std::pair<service_ref, change_event>>
history_book::find(const event_filter& is_wanted) const {
  std::vector<service_ref> services;
  {
    std::lock_guard guard(lock_);
    services.assign(services_.begin(), services_.end());
  }
  std::vector<std::pair<service_ref, change_event>> latest;
  // The value of `earlier_added_` when the ring of each service with a match was read.
  std::unordered_map<const service_key*, std::uint64_t> read_at;
  for (auto& service : services) {
    std::lock_guard guard(lock_);
    auto known = entries_.find(service);
    if (known == entries_.end())
      continue;
    auto& x = known->second;
    for (std::size_t i = 0; i < x.ring.size(); ++i)
      if (auto& stored = x.ring[(x.next + i) % x.ring.size()]; is_wanted(service, stored)) {
        latest.emplace_back(service, stored.event());
        read_at.try_emplace(known->first.get(), earlier_added_);
      }
  }
  // Events move from the rings to `earlier_`, so reading that list last can't miss any.
  std::vector<std::pair<service_ref, change_event>> result;
  std::lock_guard guard(lock_);
  auto number = earlier_added_ - earlier_.size();
  for (auto& x : earlier_) {
    if (is_wanted(x.service, x.event)) {
      auto read = read_at.find(x.service.get());
      bool has_moved_since = read != read_at.end() && number >= read->second;
      if (!has_moved_since)
        result.emplace_back(x.service, x.event.event());
    }
    ++number;
  }
  std::ranges::move(latest, std::back_inserter(result));
  return result;
}

} // namespace nacre
