#include "actors/runtime/message_meter.hpp"

#include <algorithm>
#include <functional>

#include <boost/core/demangle.hpp>
#include <caf/atom.hpp>

namespace nacre {

namespace {

constinit std::size_t message_types = 0;
constinit std::atomic<std::uint64_t> last_meter_id{0};

} // namespace

message_type::message_type(const actor_kind& receiver, const std::type_info& message,
                           const char* event_name) noexcept
  : kind(receiver), type(message), event(event_name), index(message_types++) {}

std::string message_type::name() const {
  if (type == typeid(caf::tick_atom))
    return "tick";
  auto full = boost::core::demangle(type.name());
  return full.substr(full.rfind(':') + 1);
}

message_meter::thread_figures::thread_figures() : by_type(message_types) {}

message_meter::message_meter() : id_(++last_meter_id) {}

message_meter::thread_figures& message_meter::of_this_thread() {
  thread_local std::uint64_t meter = 0;
  thread_local thread_figures* figures = nullptr;
  if (meter != id_) {
    std::lock_guard guard(lock_);
    figures = &threads_[std::this_thread::get_id()];
    meter = id_;
  }
  return *figures;
}

message_meter::measurement::measurement(message_meter& meter, const message_type& type,
                                        std::uint64_t actor, nanoseconds& lasted)
  : figures_(meter.of_this_thread()), lasted_(lasted) {
  figures_.actor.store(actor, std::memory_order_release);
  figures_.running.store(&type, std::memory_order_release);
  figures_.since.store(precise_steady_now(), std::memory_order_release);
}

message_meter::measurement::~measurement() {
  lasted_ = precise_steady_now() - figures_.since.load(relaxed);
  figures_.since.store({}, relaxed);
  auto* type = figures_.running.load(relaxed);
  auto& x = figures_.by_type[type->index];
  x.count.store(x.count.load(relaxed) + 1, relaxed);
  x.busy.store(x.busy.load(relaxed) + lasted_, relaxed);
  x.slowest.store(std::max(x.slowest.load(relaxed), lasted_), relaxed);
  x.type.store(type, std::memory_order_release);
}

std::vector<message_meter::total> message_meter::totals() const {
  std::vector<total> all(message_types);
  // A stuck handler may never end.
  for (auto& [actor, x] : running_for(std::chrono::seconds(1))) {
    auto& sum = all[x.type->index];
    sum = {x.type, 0, sum.busy + x.lasts, std::max<nanoseconds>(sum.slowest, x.lasts)};
  }
  std::lock_guard guard(lock_);
  for (auto& [thread, figures] : threads_)
    for (auto& x : figures.by_type)
      if (auto* type = x.type.load()) {
        auto& sum = all[type->index];
        sum = {type, sum.count + x.count, sum.busy + x.busy.load(),
               std::max(sum.slowest, x.slowest.load())};
      }
  std::erase_if(all, [](auto& x) { return !x.type; });
  std::ranges::sort(all, std::greater(), &total::busy);
  return all;
}

std::map<std::uint64_t, message_meter::running_handler>
message_meter::running_for(milliseconds time) const {
  std::map<std::uint64_t, running_handler> found;
  auto now = precise_steady_now();
  std::lock_guard guard(lock_);
  for (auto& [thread, x] : threads_) {
    auto since = x.since.load();
    auto actor = x.actor.load();
    auto* type = x.running.load();
    bool still_runs = since != nanoseconds() && since == x.since.load();
    if (still_runs && now - since >= time)
      found[actor] = {type, std::chrono::duration_cast<milliseconds>(now - since)};
  }
  return found;
}

} // namespace nacre
