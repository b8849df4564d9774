#include "core/followed_services.hpp"

#include <algorithm>
#include <utility>

#include "core/line_subscriptions.hpp"
#include "messages/names.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre::sdk {

namespace {

/// After a restart of all servers, providers need this long to register again.
constexpr milliseconds doubt{15'000};
/// Lists that change often are written less often.
constexpr milliseconds save_delay{1000};

} // namespace

followed_services::list_ptr followed_services::list_of(std::vector<instance> instances) const {
  return std::make_shared<const service_list>(std::move(instances), own_cluster_);
}

void followed_services::add(const service_key& key, std::shared_ptr<list_events> follower) {
  auto name = text_of(key);
  auto [found, is_new] = services_.try_emplace(name, service{key});
  auto& x = found->second;
  x.followers.push_back(follower);
  if (x.shown)
    follower->on_list(x.shown);
  if (is_new) {
    if (copies_)
      x.use_copy = timers_.at(copy_time_.next(), [this, &x] { use_copy(x); });
    show(x); // if there is a failover file
    for (auto line : lines_)
      line->send(key);
  }
  report(name);
}

void followed_services::remove(const service_key& key, const list_events& follower) {
  auto found = services_.find(text_of(key));
  if (found == services_.end())
    return;
  auto& followers = found->second.followers;
  followers.erase(std::remove_if(followers.begin(), followers.end(),
                                 [&](auto& x) { return x.get() == &follower; }),
                  followers.end());
  if (!followers.empty())
    return;
  save(found->second);
  services_.erase(found);
  for (auto line : lines_)
    line->send(key);
}

void followed_services::use_copy_within(const service_key& key, milliseconds time) {
  auto found = services_.find(text_of(key));
  if (found != services_.end() && found->second.use_copy.is_running())
    found->second.use_copy =
      timers_.at(copy_time_.within(time), [this, &x = found->second] { use_copy(x); });
}

void followed_services::use_copy(service& x) {
  if (x.known)
    return;
  auto copy = read_bare_list(copies_->load(x.key));
  if (!copy || copy->instances.empty())
    return;
  outside_.log(log_level::warning, "no server has sent the instances of " + x.key.name
                                     + ", so the last known ones are used");
  x.known = list_of(std::move(copy->instances));
  show(x);
}

void followed_services::on_failover() {
  for (auto& [name, x] : services_)
    show(x);
}

void followed_services::show(service& x) {
  auto list = x.known;
  if (copies_)
    if (auto failover = read_bare_list(copies_->failover(x.key));
        failover && !failover->instances.empty())
      list = list_of(std::move(failover->instances));
  if (!list || (x.shown && x.shown->has_same_instances(*list)))
    return;
  x.shown = std::move(list);
  for (auto& follower : x.followers)
    follower->on_list(x.shown);
}

void followed_services::take(std::uint64_t line, sent_list list, bool is_answer) {
  auto found = services_.find(text_of(list.service));
  if (found == services_.end())
    return;
  auto& x = found->second;
  if (line < x.line)
    return;
  if (line > x.line) {
    x.doubtful_since.reset();
    x.is_known_there = false;
  } else if (list.last_ref_time < x.last_ref_time && !(is_answer && x.doubts_clock)) {
    x.doubts_clock = true;
    return ask_again(x);
  }
  x.doubts_clock = false;
  bool may_forget = std::any_of(lines_.begin(), lines_.end(), [&](auto each) {
    return each->number() == line && each->server().may_restart_unnoticed;
  });
  x.is_known_there = x.is_known_there || (!list.instances.empty() && !may_forget);
  x.line = line;
  x.last_ref_time = list.last_ref_time;
  if (!list.is_valid)
    return take_placeholder(x);
  if (is_doubtful(x, list))
    return;
  x.doubtful_since.reset();
  x.ask_again.cancel();
  x.use_copy.cancel();
  auto received = list_of(std::move(list.instances));
  bool has_changed = !x.known || !x.known->has_same_instances(*received);
  // Followers keep the list that they got, so an equal one would only need memory.
  if (has_changed)
    x.known = std::move(received);
  if (has_changed && copies_ && !std::exchange(x.is_unsaved, true))
    x.save = timers_.after(save_delay, [this, &x] { save(x); });
  show(x);
}

/// The server doesn't know the instances yet. Without a copy, followers get an empty list, so that
/// applications can start. That list is not saved.
void followed_services::take_placeholder(service& x) {
  x.use_copy.cancel();
  if (copies_)
    use_copy(x);
  if (!x.known)
    x.known = list_of({});
  show(x);
}

/// Whether an empty list would replace others, and its server may not have learnt them yet.
bool followed_services::is_doubtful(service& x, const sent_list& list) {
  if (!list.instances.empty() || !x.known || x.known->begin() == x.known->end())
    return false;
  if (keeps_last_instances_)
    return true;
  if (x.is_known_there)
    return false;
  auto now = outside_.now();
  if (!x.doubtful_since) {
    x.doubtful_since = now;
    x.ask_again = timers_.after(doubt, [this, &x] { ask_again(x); });
  }
  return now - *x.doubtful_since < doubt;
}

void followed_services::ask_again(const service& x) {
  for (auto line : lines_)
    if (line->number() >= x.line)
      line->send(x.key);
}

void followed_services::save_all() {
  for (auto& [name, x] : services_)
    save(x);
}

void followed_services::save(service& x) {
  if (!std::exchange(x.is_unsaved, false))
    return;
  x.save.cancel();
  json_writer out;
  write_list(out, {x.key, x.last_ref_time, {x.known->begin(), x.known->end()}});
  copies_->save(x.key, out.take());
}

void followed_services::attach(line_subscriptions& line) {
  lines_.push_back(&line);
  for (auto& [name, x] : services_)
    line.send(x.key);
}

void followed_services::detach(line_subscriptions& line) {
  lines_.erase(std::remove(lines_.begin(), lines_.end(), &line), lines_.end());
  for (auto& [name, x] : services_) {
    if (x.line == line.number()) {
      // An older connection may be used again. Its lists were ignored.
      x.line = 0;
      for (auto other : lines_)
        other->send(x.key);
    }
    report(name);
  }
}

void followed_services::report(const std::string& service) {
  auto found = services_.find(service);
  if (found == services_.end())
    return;
  bool is_current = false;
  error problem;
  for (auto line : lines_) {
    is_current = is_current || line->is_subscribed(service);
    problem = line->problem(service);
  }
  for (auto& follower : found->second.followers)
    follower->on_source(is_current, problem);
}

} // namespace nacre::sdk
