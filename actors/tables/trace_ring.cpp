#include "actors/tables/trace_ring.hpp"

#include <algorithm>

#include "protocol/text/text.hpp"

namespace nacre {

namespace {

trace_step step_before(const trace_step& x) {
  return {.type = x.first_type,
          .at = x.at - std::chrono::microseconds(x.micros_since_first),
          .service = x.service,
          .has_port = x.has_port,
          .port = x.port,
          .client = x.client};
}

} // namespace

std::string_view to_string(step_action x) {
  constexpr std::string_view names[] = {"committed", "applied", "queued",   "sent",   "compared",
                                        "requested", "loaded",  "notified", "pushed", "started"};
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
  auto take = [&](const trace_step& x) {
    bool fits = found.steps.size() < limit;
    if (fits)
      found.steps.push_back(x);
    else
      found.lost_until = x.at;
    return fits;
  };
  for (auto i = steps_.size(); i-- > 0;) {
    auto& x = steps_[(oldest_ + i) % steps_max];
    if (x.service != service.hash && x.type->action != step_action::loaded)
      continue;
    if (!take(x) || (x.first_type && !take(step_before(x))))
      break;
  }
  std::ranges::reverse(found.steps);
  return found;
}

} // namespace nacre
