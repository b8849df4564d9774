#include "nacos1/http_instances.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "messages/names.hpp"
#include "nacos1/http_answers.hpp"
#include "protocol/text/text.hpp"
#include "session/message_fields.hpp"
#include "session/nacos_codes.hpp"

namespace nacre::sdk {

using namespace std::chrono_literals;

namespace {

constexpr auto usual_interval = 5000ms;
constexpr auto shortest_interval = 500ms;
constexpr auto longest_interval = 60'000ms;
constexpr auto heartbeat_patience = 3s;
/// Servers then count an instance as unhealthy. An earlier registration would needlessly undo what
/// operators have changed.
constexpr int failed_heartbeats_max = 3;

milliseconds interval_of(std::optional<std::int64_t> ms) {
  return ms ? std::clamp(milliseconds(*ms), shortest_interval, longest_interval) : usual_interval;
}

/// Instances can set the interval themselves.
milliseconds interval_of(const instance& x) {
  auto found = x.metadata.find("preserved.heart.beat.interval");
  return interval_of(found == x.metadata.end() ? std::nullopt : parse_int64(found->second));
}

std::string name_of(const http_service& service, const instance& x) {
  return service.namespace_id + ' ' + text_of(service.key) + ' ' + x.address() + ' ' + x.cluster;
}

/// A server refuses even to deregister an instance with an invalid name, which it can't have.
bool is_invalid_instance(const result<http_response>& got) { return got && got->status == 400; }

} // namespace

struct http_instances::change {
  http_service service;
  std::vector<instance> wanted;
  steady_time deadline;
  http_instances::done done;
  std::size_t calls_left = 0;
  answer first_failure = {};

  void note(const std::string& server, const result<http_response>& got, bool has_succeeded) {
    --calls_left;
    if (!has_succeeded && !first_failure.problem)
      first_failure = failed_answer("InstanceResponse", server, got);
  }
};

void http_instances::set(const http_service& service, const std::vector<instance>& instances,
                         steady_time deadline, done done) {
  auto x = std::make_shared<change>(change{service, instances, deadline, std::move(done)});
  std::set<std::string> wanted;
  for (auto& each : instances)
    wanted.insert(name_of(service, each));
  std::vector<std::string> leaving;
  for (auto& [name, each] : items_)
    if (each.service == service && !wanted.count(name))
      leaving.push_back(name);
  // First of all, because some servers ignore the cluster of the instance that they remove.
  x->calls_left = leaving.size();
  for (auto& name : leaving) {
    auto& each = items_.at(name);
    each.is_leaving = true;
    each.next_heartbeat.reset();
    server_.call(deregister_call(service, each.self), deadline,
                 [this, x, name](const result<http_response>& got) {
                   bool is_gone = is_accepted(got) || is_invalid_instance(got);
                   if (auto found = items_.find(name);
                       is_gone && found != items_.end() && found->second.is_leaving)
                     items_.erase(found);
                   x->note(address_, got, is_gone);
                   if (x->calls_left == 0)
                     register_all(x);
                 });
  }
  if (leaving.empty())
    register_all(x);
}

void http_instances::adopt(const http_service& service, const instance& x) {
  items_.try_emplace(name_of(service, x), item{service, x});
}

void http_instances::register_all(const std::shared_ptr<change>& x) {
  std::vector<instance> changed;
  for (auto& each : x->wanted) {
    auto known = items_.find(name_of(x->service, each));
    if (known == items_.end() || !known->second.is_accepted || known->second.is_leaving
        || known->second.self != each)
      changed.push_back(each);
  }
  if (x->first_failure.problem || changed.empty())
    return x->done(x->first_failure.problem ? x->first_failure
                                            : accepted_answer("InstanceResponse"));
  x->calls_left = changed.size();
  for (auto& each : changed) {
    auto name = name_of(x->service, each);
    items_.insert_or_assign(name, item{x->service, each});
    server_.call(register_call(x->service, each), x->deadline,
                 [this, x, name](const result<http_response>& got) {
                   x->note(address_, got, is_accepted(got));
                   on_registered(name, is_accepted(got));
                   if (x->calls_left == 0)
                     x->done(x->first_failure.problem ? x->first_failure
                                                      : accepted_answer("InstanceResponse"));
                 });
  }
}

/// Heartbeats also start after a failure, because the server may have this version or another one.
void http_instances::on_registered(const std::string& name, bool is_accepted) {
  auto found = items_.find(name);
  if (found == items_.end())
    return;
  found->second.is_accepted = is_accepted;
  plan_heartbeat(name, interval_of(found->second.self));
}

void http_instances::plan_heartbeat(const std::string& name, milliseconds delay) {
  auto found = items_.find(name);
  if (found != items_.end() && !found->second.is_leaving)
    found->second.next_heartbeat =
      server_.at(server_.now() + delay, [this, name] { send_heartbeat(name); });
}

void http_instances::send_heartbeat(const std::string& name) {
  auto& x = items_.at(name);
  server_.call(heartbeat_call(x.service, x.self), server_.now() + heartbeat_patience,
               [this, name](const result<http_response>& got) { on_heartbeat(name, got); });
}

void http_instances::on_heartbeat(const std::string& name, const result<http_response>& got) {
  auto found = items_.find(name);
  if (found == items_.end() || found->second.is_leaving)
    return;
  auto& x = found->second;
  message_fields fields(is_accepted(got) ? std::string_view(got->body) : std::string_view());
  bool is_unknown = fields.integer("code") == nacos_code::instance_is_unknown;
  x.failures = is_accepted(got) && !is_unknown ? 0 : x.failures + 1;
  // Otherwise, the caller of `set` tries again.
  if (is_unknown && !x.is_accepted)
    return;
  auto interval = fields.integer("clientBeatInterval");
  plan_heartbeat(name, interval ? interval_of(interval) : interval_of(x.self));
  if (x.failures >= failed_heartbeats_max) {
    x.is_accepted = false;
    push_(heartbeats_failed, text_of(x.service.key));
  } else if (is_unknown) {
    register_again(name);
  }
}

void http_instances::register_again(const std::string& name) {
  auto& x = items_.at(name);
  if (std::exchange(x.is_returning, true))
    return;
  server_.call(register_call(x.service, x.self), server_.now() + heartbeat_patience,
               [this, name, sent = item{x.service, x.self}](const result<http_response>&) {
                 on_returned(name, sent);
               });
}

/// The call may have overtaken later ones, so that the server has an outdated version.
void http_instances::on_returned(const std::string& name, const item& sent) {
  auto found = items_.find(name);
  if (found == items_.end() || found->second.is_leaving) {
    server_.call(deregister_call(sent.service, sent.self), server_.now() + heartbeat_patience,
                 [](const result<http_response>&) {});
    return;
  }
  found->second.is_returning = false;
  if (found->second.self != sent.self)
    register_again(name);
}

std::vector<http_call> http_instances::farewell() const {
  std::vector<http_call> calls;
  for (auto& [name, x] : items_)
    calls.push_back(deregister_call(x.service, x.self));
  return calls;
}

} // namespace nacre::sdk
