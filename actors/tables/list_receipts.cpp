#include "actors/tables/list_receipts.hpp"

namespace nacre {

namespace {

/// Also if the revisions have wrapped around.
bool is_earlier_list(list_id x, list_id than) {
  return than.revision != 0 && static_cast<std::int32_t>(x.revision - than.revision) < 0;
}

} // namespace

list_receipts::list_receipts(std::size_t selections)
  : others_(selections > 1 ? std::make_unique<std::atomic<list_id>[]>(selections - 1) : nullptr) {}

void list_receipts::confirm(std::size_t selection, list_id x, steady_time now) {
  auto known = at(selection).load();
  auto next = x;
  do {
    bool is_same = known.digest == x.digest;
    if (is_earlier_list(x, known) && !is_same)
      return;
    next = is_earlier_list(x, known) ? known : x;
    next.is_acknowledged = x.is_acknowledged || (is_same && known.is_acknowledged);
  } while (!at(selection).compare_exchange_weak(known, next));
  confirmed_at_.store(seconds_of(now), std::memory_order_relaxed);
  due_since_.store(0, std::memory_order_relaxed);
}

void list_receipts::note_sent(std::size_t selection, list_id x) {
  auto known = at(selection).load();
  while (known.digest != x.digest && !is_earlier_list(x, known))
    if (at(selection).compare_exchange_weak(known, {x.revision, 0}))
      return;
}

void list_receipts::note_due(steady_time changed_at) {
  if (due_since_ == 0)
    due_since_.store(seconds_of(changed_at), std::memory_order_relaxed);
}

void list_receipts::copy(std::size_t selection, const list_receipts& from,
                         std::size_t its_selection) {
  at(selection) = from.confirmed(its_selection);
  confirmed_at_ = from.confirmed_at_.load();
  due_since_ = from.due_since_.load();
}

std::uint32_t list_receipts::seconds_of(steady_time x) {
  return static_cast<std::uint32_t>(to_ms(x) / 1'000 + 1);
}

std::optional<steady_time> list_receipts::time_of(std::uint32_t seconds) {
  if (seconds == 0)
    return std::nullopt;
  return steady_time(std::chrono::seconds(seconds - 1));
}

} // namespace nacre
