#include "actors/bridge/regular_comparison.hpp"

#include <algorithm>

namespace nacre {

namespace {

constexpr milliseconds comparison_pause{60'000};
constexpr milliseconds comparison_pause_max{300'000};
/// A difference counts if it lasts this long. Also the pause after a failure.
constexpr milliseconds difference_lasts{10'000};
/// More are only counted.
constexpr std::size_t differences_shown = 1'000;

} // namespace

regular_comparison::regular_comparison(const node_context& node, std::string link,
                                       nacos_requests& requests, copy_import& from_nacos,
                                       copy_export& to_nacos, offline_instances& offline)
  : node_(node),
    link_(std::move(link)),
    requests_(requests),
    from_nacos_(from_nacos),
    to_nacos_(to_nacos),
    offline_(offline),
    settings_(node, link_, requests),
    pause_(comparison_pause, comparison_pause_max) {}

void regular_comparison::check(const std::vector<std::string>& namespaces, steady_time now) {
  settings_.check(from_nacos_.working_server());
  if (is_reading_ || now < next_ || (compared_ == never && from_nacos_.waiting() > 0))
    return;
  is_reading_ = true;
  next_ = steady_time::max();
  read_catalog(requests_.pages_of(from_nacos_.working_server()), namespaces,
               [this, now](const nacos_catalog& found) { take(found, now); });
}

void regular_comparison::take(const nacos_catalog& found, steady_time started) {
  auto now = node_.clock.steady();
  is_reading_ = false;
  problem_ = found.problem;
  if (!problem_.empty()) {
    next_ = std::min(next_, now + difference_lasts);
    return;
  }
  std::map<side_difference, steady_time> suspected;
  differences_.clear();
  for (auto& x : compare_sides(node_, found.services)) {
    auto known = suspected_.find(x);
    auto since = known == suspected_.end() ? now : known->second;
    if (now - since >= difference_lasts)
      differences_.push_back(x);
    suspected.emplace(std::move(x), since);
  }
  bool is_unsure = differences_.size() != suspected.size(); // some may only be on their way
  auto pause = pause_.after(now - started);
  next_ = std::min(next_, now + (is_unsure ? difference_lasts : pause));
  // A new bridge must not look complete while other nodes are still copying.
  if (!is_unsure || compared_ != never || !suspected_.empty())
    compared_ = started;
  suspected_ = std::move(suspected);
  instances_in_nacos_ = 0;
  for (auto& one : found.services)
    instances_in_nacos_ += one.hosts.size();
  repair(found);
}

void regular_comparison::repair(const nacos_catalog& found) {
  service_ref last;
  for (auto& x : differences_)
    if (!last || last->view() != x.service->view()) {
      last = x.service;
      from_nacos_.refresh(last);
      to_nacos_.refresh(last);
    }
  bool is_leader = leads();
  std::deque<service_ref> with_settings;
  for (auto& x : found.services) {
    from_nacos_.take_health(x);
    if (is_leader && nacos::is_exchanged(*x.service) && !x.hosts.empty())
      with_settings.push_back(x.service);
  }
  settings_.start(std::move(with_settings));
  offline_.take_catalog(found.services);
}

std::optional<std::size_t> regular_comparison::differences() const {
  return compared_ != never && leads() ? std::optional(differences_.size()) : std::nullopt;
}

std::string regular_comparison::problem() const {
  return problem_.empty() ? settings_.problem() : "the two sides can't be compared: " + problem_;
}

void regular_comparison::write(json_writer& out) const {
  if (!differences())
    return (void)out.null();
  out.begin_object()
    .field("at", to_ms(node_.clock.wall(compared_)))
    .field("ageMs", to_ms(node_.clock.steady() - compared_))
    .field("instancesInNacos", instances_in_nacos_)
    .field("found", differences_.size())
    .field("unconfirmed", suspected_.size() - differences_.size())
    .key("differences")
    .begin_array();
  for (std::size_t i = 0; i < std::min(differences_.size(), differences_shown); ++i) {
    auto& one = differences_[i];
    out.begin_object()
      .field("namespaceId", one.service->namespace_id)
      .field("service", one.service->grouped_name())
      .field("instance", one.instance)
      .field("what", one.what)
      .end_object();
  }
  out.end_array().key("keptSettings").begin_array();
  for (auto& [service, what] : settings_.kept())
    out.begin_object().field("service", service).field("what", what).end_object();
  out.end_array().end_object();
}

} // namespace nacre
