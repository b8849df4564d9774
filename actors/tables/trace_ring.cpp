#include "actors/tables/trace_ring.hpp"

#include <algorithm>

#include "protocol/text/text.hpp"

namespace nacre {

std::string_view to_string(step_action x) {
  constexpr std::string_view names[] = {"committed", "applied", "queued",   "sent",  "compared",
                                        "requested", "loaded",  "notified", "pushed"};
  return names[static_cast<std::size_t>(x)];
}

std::string clipped_text::str() const {
  std::string text(bytes_.data(), size_);
  make_valid_utf8(text);
  return size_ == bytes_.size() ? text + "…" : text;
}

void trace_ring::add(trace_step&& x) {
  std::lock_guard guard(lock_);
  if (steps_.size() < steps_max) {
    steps_.reserve(steps_max);
    steps_.push_back(std::move(x));
    return;
  }
  lost_until_ = steps_[oldest_].at;
  steps_[oldest_] = std::move(x);
  oldest_ = (oldest_ + 1) % steps_max;
}

void trace_ring::add(const step_type& type, std::chrono::microseconds at, const lease& of,
                     change_id change, const shared_text& peer) {
  trace_step step{&type, at, of.service->hash, change, peer};
  step.set_client(of.client);
  add(std::move(step));
}

trace_ring::excerpt trace_ring::find(const service_key& service, std::size_t limit) const {
  std::lock_guard guard(lock_);
  excerpt found{{}, lost_until_};
  for (auto i = steps_.size(); i-- > 0;) {
    auto& x = steps_[(oldest_ + i) % steps_max];
    if (x.service != service.hash && x.type->action != step_action::loaded)
      continue;
    if (found.steps.size() == limit) {
      found.lost_until = x.at;
      break;
    }
    found.steps.push_back(x);
  }
  std::ranges::reverse(found.steps);
  return found;
}

} // namespace nacre
