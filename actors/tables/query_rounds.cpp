#include "actors/tables/query_rounds.hpp"

#include <map>
#include <tuple>
#include <utility>

namespace nacre {

struct query_rounds::round {
  bool has_begun = false;
  std::map<service_ref, std::pair<service_view_ptr, wall_time>> views;
};

thread_local query_rounds::round* query_rounds::running_ = nullptr;

std::function<void(const std::function<void()>&)> query_rounds::join() {
  std::lock_guard guard(lock_);
  auto own = open_.lock();
  if (!own)
    open_ = own = std::make_shared<round>();
  return [this, own](const std::function<void()>& query) {
    if (!std::exchange(own->has_begun, true)) {
      std::lock_guard closing(lock_);
      open_.reset();
    }
    running_ = own.get();
    std::shared_ptr<void> at_end(nullptr, [](void*) { running_ = nullptr; });
    query();
  };
}

void query_rounds::share(service_view_ptr& view, wall_time& least_ref_time) {
  if (running_)
    std::tie(view, least_ref_time) =
      running_->views.try_emplace(view->key, view, least_ref_time).first->second;
}

} // namespace nacre
