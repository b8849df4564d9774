#include "core/line_publications.hpp"

#include <algorithm>

#include "core/mistakes.hpp"
#include "messages/names.hpp"

namespace nacre::sdk {

namespace {

const publication* find(const std::vector<publication>& all, const registration_events& owner) {
  auto found =
    std::find_if(all.begin(), all.end(), [&](auto& x) { return x.owner.get() == &owner; });
  return found == all.end() ? nullptr : &*found;
}

bool is_same_version(const publication& a, const publication& b) {
  return a.owner == b.owner && a.version == b.version;
}

bool contains(const std::vector<publication>& all, const publication& x) {
  return std::any_of(all.begin(), all.end(), [&](auto& each) { return is_same_version(each, x); });
}

} // namespace

line_publications::line_publications(line& line, timers& timers, surroundings& outside,
                                     publications& all, const naming_requests& requests,
                                     std::size_t lane)
  : line_(line), timers_(timers), outside_(outside), all_(all), requests_(requests), lane_(lane) {
  all_.attach(*this);
}

line_publications::~line_publications() { all_.detach(*this); }

std::vector<publication> line_publications::wanted(const std::string& service) const {
  auto all = all_.wanted(service, local_ip());
  if (line_.server().takes_batches)
    return all;
  if (lane_ >= all.size())
    return {};
  return {all[lane_]};
}

/// A request over gRPC only affects the instances of its own connection.
std::vector<instance> line_publications::abandoned(const std::string& service) const {
  return keeps_instances() ? all_.abandoned(service) : std::vector<instance>();
}

void line_publications::send(const service_key& service) {
  auto name = text_of(service);
  auto found = items_.find(name);
  if (found == items_.end()) {
    if (wanted(name).empty() && abandoned(name).empty())
      return;
    found = items_.emplace(name, item{service}).first;
    auto& x = found->second;
    x.sending = std::make_unique<redo>(
      line_, timers_, outside_,
      [this, &x] {
        auto next = make(x);
        return with_abandoned(std::move(next), x.sent.abandoned);
      },
      [this, &x](const answer& got) { return take(x, got); });
  }
  found->second.sending->start();
}

void line_publications::check(const std::string& service) {
  if (auto found = items_.find(service); found != items_.end()) {
    found->second.is_doubted = true;
    found->second.sending->start();
  }
}

/// A change that has to wait is replaced by the version that the server has confirmed, if any.
line_publications::batch line_publications::next_batch(const item& x) const {
  batch next;
  next.abandoned = abandoned(text_of(x.service));
  for (auto& one : wanted(text_of(x.service))) {
    bool is_changed = !contains(x.confirmed, one);
    bool is_refused = std::any_of(x.refused.begin(), x.refused.end(), [&](auto& each) {
      return !each.is_due && is_same_version(each.what, one);
    });
    if (is_changed && (is_refused || (x.changes_singly && !next.changed.empty()))) {
      if (auto earlier = find(x.confirmed, *one.owner))
        next.all.push_back(*earlier);
      continue;
    }
    if (is_changed)
      next.changed.push_back(one);
    next.all.push_back(one);
  }
  return next;
}

request line_publications::make(item& x) {
  auto all = wanted(text_of(x.service));
  std::erase_if(x.refused, [&](auto& each) { return !contains(all, each.what); });
  x.sent = next_batch(x);
  if (x.sent.all.empty())
    return requests_.deregister(x.service, x.confirmed.empty() ? x.last : x.confirmed.front().self);
  x.last = x.sent.all.front().self;
  std::vector<instance> instances;
  for (auto& each : x.sent.all)
    instances.push_back(each.self);
  return requests_.register_all(x.service, instances);
}

error line_publications::take(item& x, const answer& got) {
  auto name = text_of(x.service);
  // The report includes what this function returns.
  timers_.soon(alive_.guard([this, name] {
    forget(name);
    all_.report(name);
  }));
  bool has_nothing_to_remove = x.sent.all.empty() && x.confirmed.empty();
  if (is_invalid(got) && !x.sent.changed.empty()) {
    take_refusal(x, got.problem);
  } else if (!got.problem || (is_invalid(got) && has_nothing_to_remove)) {
    x.confirmed = x.sent.all;
    all_.forget_abandoned(name, x.sent.abandoned);
    x.is_problem_logged = x.is_doubted = false;
    std::erase_if(x.refused, [&](auto& each) { return contains(x.confirmed, each.what); });
  } else {
    if (got.problem.code != error_code::unavailable && !std::exchange(x.is_problem_logged, true))
      outside_.log(log_level::warning,
                   "can't register " + x.service.name + " yet: " + got.problem.message);
    return got.problem;
  }
  if (x.changes_singly) {
    auto next = next_batch(x);
    x.changes_singly =
      !next.changed.empty() || next.all.size() != x.confirmed.size() || x.is_doubted;
    if (x.changes_singly)
      x.sending->start();
  }
  return {};
}

void line_publications::take_refusal(item& x, const error& why) {
  x.changes_singly = true;
  if (x.sent.changed.size() > 1)
    return;
  auto& invalid = x.sent.changed.front();
  bool was_logged =
    std::erase_if(x.refused, [&](auto& each) { return is_same_version(each.what, invalid); }) > 0;
  if (!was_logged)
    outside_.log(log_level::warning, "can't register " + x.service.name + " "
                                       + invalid.self.address() + " yet: " + why.message);
  x.refused.push_back({invalid, why});
  x.try_refused = timers_.after(x.refused_delay.next(outside_.random()), [&x] {
    for (auto& each : x.refused)
      each.is_due = true;
    x.sending->start();
  });
}

void line_publications::forget(const std::string& service) {
  auto found = items_.find(service);
  if (found == items_.end())
    return;
  if (auto& x = found->second; x.sending->is_final() && x.confirmed.empty() && x.refused.empty())
    items_.erase(found);
}

bool line_publications::is_done() const {
  return std::all_of(items_.begin(), items_.end(),
                     [](auto& x) { return x.second.sending->is_done(); });
}

const publication* line_publications::may_have(const std::string& service,
                                               const registration_events& owner) const {
  auto found = items_.find(service);
  if (found == items_.end())
    return nullptr;
  auto known = find(found->second.confirmed, owner);
  return known ? known : find(found->second.sent.all, owner);
}

std::uint64_t line_publications::confirmed(const std::string& service,
                                           const registration_events& owner) const {
  auto found = items_.find(service);
  auto x = found == items_.end() ? nullptr : find(found->second.confirmed, owner);
  return x && !found->second.is_doubted ? x->version : 0;
}

error line_publications::problem(const std::string& service,
                                 const registration_events& owner) const {
  auto found = items_.find(service);
  if (found == items_.end())
    return {};
  auto all = wanted(service);
  for (auto& x : found->second.refused)
    if (x.what.owner.get() == &owner && contains(all, x.what))
      return x.why;
  return found->second.sending->problem();
}

} // namespace nacre::sdk
