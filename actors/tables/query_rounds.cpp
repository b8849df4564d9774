#include "actors/tables/query_rounds.hpp"

#include <algorithm>
#include <thread>
#include <tuple>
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
  std::this_thread::sleep_for(next_begin_ - steady_now());
  std::erase_if(rendered_, [now = steady_now()](auto& x) { return x.second < now; });
  std::lock_guard guard(lock_);
  open_.reset();
}

void query_rounds::share(service_view_ptr& view, wall_time& least_ref_time) {
  if (!running_)
    return;
  auto [shared, is_first] = running_->views.try_emplace(view->key, view, least_ref_time);
  std::tie(view, least_ref_time) = shared->second;
  if (is_first)
    running_->owner.note_rendering(*view);
}

void query_rounds::note_rendering(const service_view& view) {
  // Shorter than for subscribers, because the queries of other long lists wait too.
  auto pause = view.rendering_pause() / 3;
  auto now = steady_now();
  if (!rendered_.insert_or_assign(view.key, now + 2 * pause).second)
    next_begin_ = std::max(next_begin_, now + pause);
}

} // namespace nacre
