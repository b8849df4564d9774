#include "core/publications.hpp"

#include <algorithm>
#include <set>

#include "core/line_publications.hpp"
#include "messages/names.hpp"

namespace nacre::sdk {

namespace {

/// Updates within this time are sent together.
constexpr milliseconds merge_time{100};
/// Servers remove an instance after this time without heartbeats.
constexpr milliseconds expiry_time{30'000};

} // namespace

void publications::add(const service_key& service, std::shared_ptr<registration_events> owner,
                       instance self) {
  auto name = text_of(service);
  auto& x = services_.try_emplace(name, publications::service{service, {}, {}, {}}).first->second;
  x.instances.push_back({std::move(owner), std::move(self)});
  // An assignment removes the earlier registration of this address right after this call, so a
  // duplicate is only reported after `merge_time`.
  if (wanted(name, last_local_ip_).back().owner != x.instances.back().owner)
    x.last_sent = outside_.now();
  on_change(name);
}

publication* publications::find(const service_key& service, const registration_events& owner) {
  auto found = services_.find(text_of(service));
  if (found != services_.end())
    for (auto& x : found->second.instances)
      if (x.owner.get() == &owner && !x.is_leaving)
        return &x;
  return nullptr;
}

void publications::update(const service_key& service, const registration_events& owner,
                          instance self) {
  auto x = find(service, owner);
  if (!x)
    return;
  x->self = std::move(self);
  ++x->version;
  on_change(text_of(service));
}

void publications::remove(const service_key& service, const registration_events& owner) {
  auto x = find(service, owner);
  if (!x)
    return;
  x->is_leaving = true;
  outside_.log(log_level::info, "deregistered " + service.name + " "
                                  + with_address(*x, last_local_ip_).address()
                                  + ", as its registration was destroyed");
  on_change(text_of(service));
}

void publications::remove_all() {
  std::vector<std::string> names;
  for (auto& [name, x] : services_) {
    names.push_back(name);
    for (auto& each : x.instances)
      each.is_leaving = true;
  }
  for (auto& name : names)
    send(name);
}

std::size_t publications::most_instances() const {
  std::size_t most = 0;
  for (auto& [name, x] : services_)
    most = std::max(most, wanted(name, last_local_ip_).size());
  return most;
}

std::vector<publication> publications::wanted(const std::string& service,
                                              const std::string& local_ip) const {
  std::vector<publication> result;
  auto found = services_.find(service);
  if (found == services_.end())
    return result;
  std::set<std::string> addresses;
  for (auto& x : found->second.instances) {
    auto self = with_address(x, local_ip);
    if (!x.is_leaving && addresses.insert(self.address()).second)
      result.push_back({x.owner, std::move(self), x.version});
  }
  return result;
}

instance publications::with_address(const publication& x, const std::string& local_ip) const {
  auto self = x.self;
  if (self.ip.empty())
    self.ip = own_ip_.empty() ? local_ip : own_ip_;
  return self;
}

void publications::on_change(const std::string& service) {
  auto& x = services_.at(service);
  if (x.send_later.is_running())
    return;
  auto next = x.last_sent == steady_time::min() ? outside_.now() : x.last_sent + merge_time;
  if (next <= outside_.now())
    send(service);
  else
    x.send_later = timers_.at(next, [this, service] { send(service); });
}

void publications::send(const std::string& service) {
  auto& x = services_.at(service);
  x.send_later.cancel();
  x.last_sent = outside_.now();
  for (auto line : lines_)
    line->send(x.key);
  report(service);
}

void publications::attach(line_publications& line) {
  lines_.push_back(&line);
  last_local_ip_ = line.local_ip();
  for (auto& [name, x] : services_)
    line.send(x.key);
}

void publications::detach(line_publications& line) {
  lines_.erase(std::remove(lines_.begin(), lines_.end(), &line), lines_.end());
  std::vector<std::string> names;
  for (auto& [name, x] : services_)
    names.push_back(name);
  for (auto& name : names)
    abandon(line, name) ? send(name) : report(name);
}

/// Notes the instances that outlive this connection, unless another one has taken them over.
/// @return whether there are any
bool publications::abandon(const line_publications& line, const std::string& service) {
  if (!line.keeps_instances())
    return false;
  auto& all = services_.at(service);
  bool has_any = false;
  for (auto& x : all.instances) {
    auto left = line.may_have(service, *x.owner);
    auto has_it = [&](auto other) { return other->confirmed(service, *x.owner) > 0; };
    if (!left || std::any_of(lines_.begin(), lines_.end(), has_it))
      continue;
    x.abandoned = left->self;
    has_any = true;
  }
  if (has_any)
    all.expire_abandoned = timers_.after(expiry_time, [this, service] {
      forget_abandoned(service, abandoned(service));
      report(service);
    });
  return has_any;
}

std::vector<instance> publications::abandoned(const std::string& service) const {
  std::vector<instance> versions;
  if (auto found = services_.find(service); found != services_.end())
    for (auto& x : found->second.instances)
      if (x.abandoned)
        versions.push_back(*x.abandoned);
  return versions;
}

void publications::forget_abandoned(const std::string& service,
                                    const std::vector<instance>& versions) {
  if (auto found = services_.find(service); found != services_.end())
    for (auto& x : found->second.instances)
      if (x.abandoned && std::count(versions.begin(), versions.end(), *x.abandoned) > 0)
        x.abandoned.reset();
}

registration_report publications::report_of(const std::string& service, const publication& x,
                                            bool is_wanted) const {
  registration_report result;
  result.current = with_address(x, last_local_ip_);
  result.wanted = x.version;
  for (auto line : lines_) {
    result.confirmed = std::max(result.confirmed, line->confirmed(service, *x.owner));
    if (!result.problem)
      result.problem = line->problem(service, *x.owner);
  }
  result.is_registered = result.confirmed > 0;
  if (result.confirmed == result.wanted)
    result.problem = {};
  result.is_gone = x.is_leaving && !may_be_registered(service, x);
  if (!is_wanted && !x.is_leaving)
    result.problem = {error_code::invalid_argument,
                      "this process has already registered " + result.current.address()};
  return result;
}

bool publications::may_be_registered(const std::string& service, const publication& x) const {
  auto may_have = [&](auto line) { return line->may_have(service, *x.owner) != nullptr; };
  return x.abandoned || std::any_of(lines_.begin(), lines_.end(), may_have);
}

void publications::report(const std::string& service) {
  auto found = services_.find(service);
  if (found == services_.end())
    return;
  std::set<const registration_events*> wanted_owners;
  for (auto& x : wanted(service, last_local_ip_))
    wanted_owners.insert(x.owner.get());
  std::vector<publication> kept;
  for (auto& x : found->second.instances) {
    auto result = report_of(service, x, wanted_owners.count(x.owner.get()));
    x.owner->on_report(result);
    if (!result.is_gone)
      kept.push_back(std::move(x));
  }
  found->second.instances = std::move(kept);
  if (found->second.instances.empty())
    services_.erase(found);
}

} // namespace nacre::sdk
