#include "actors/tables/query_rounds.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace nacre {

struct query_rounds::round {
  explicit round(query_rounds& of) : owner(of) {}

  query_rounds& owner;
  bool has_begun = false;
  std::map<service_ref, std::pair<service_view_ptr, wall_time>> views;
};

thread_local query_rounds::round* query_rounds::running_ = nullptr;

std::function<void(const std::function<void()>&)> query_rounds::join() {
  std::lock_guard guard(lock_);
  auto own = open_.lock();
  if (!own)
    open_ = own = std::make_shared<round>(*this);
  return [this, own](const std::function<void()>& query) {
    if (!std::exchange(own->has_begun, true))
      begin();
    running_ = own.get();
    std::shared_ptr<void> at_end(nullptr, [](void*) { running_ = nullptr; });
    query();
  };
}

void query_rounds::begin() {
  wait_until(next_begin_);
  std::lock_guard guard(lock_);
  open_.reset();
}

void query_rounds::share(service_view_ptr& view, wall_time& least_ref_time,
                         const node_clock& clock) {
  if (!running_)
    return;
  auto& owner = running_->owner;
  auto& [shared_view, shared_time] = running_->views[view->key];
  if (!shared_view || to_ms(std::max(shared_view->ref_time, shared_time)) < owner.pushed_ms_) {
    shared_view = view;
    shared_time = least_ref_time;
    return;
  }
  // Shorter than for subscribers, because the queries of other long lists wait too.
  if (shared_view->revision != view->revision)
    owner.next_begin_ = std::max(owner.next_begin_, clock.steady() + view->rendering_pause() / 3);
  view = shared_view;
  least_ref_time = shared_time;
}

} // namespace nacre
