#include "core/line_listeners.hpp"

#include <algorithm>

#include "core/mistakes.hpp"
#include "messages/names.hpp"
#include "session/nacos_codes.hpp"

namespace nacre::sdk {

namespace {

constexpr std::size_t keys_per_request = 3000;
/// Finds changes whose notice was lost.
constexpr milliseconds refresh_time{180'000};

} // namespace

line_listeners::line_listeners(line& line, timers& timers, surroundings& outside,
                               watched_configs& all, const config_requests& requests,
                               std::uint64_t number)
  : line_(line),
    timers_(timers),
    outside_(outside),
    all_(all),
    requests_(requests),
    number_(number),
    keys_max_(keys_per_request),
    listen_(
      line, timers, outside, [this] { return make_listen(); },
      [this](const answer& got) { return take_listen(got); }) {
  all_.attach(*this);
  refresh();
}

line_listeners::~line_listeners() { all_.detach(*this); }

void line_listeners::send(const config_key& key) {
  auto name = text_of(key);
  if (!all_.contains(name)) {
    if (auto old = items_.extract(name); old && old.mapped().is_sent) {
      leaving_.emplace(name, key);
      listen_.start();
    }
    return;
  }
  auto [found, is_new] = items_.try_emplace(name, item{key});
  auto& x = found->second;
  if (!is_new)
    return;
  x.query = std::make_unique<redo>(
    line_, timers_, outside_, [this, &x] { return requests_.query(x.key); },
    [this, &x](const answer& got) { return take_query(x, got); });
  if (all_.known_md5(name))
    listen(x);
  else
    x.query->start();
}

void line_listeners::listen(item& x) {
  x.must_listen = true;
  listen_.start();
}

void line_listeners::check(const config_key& key) {
  if (auto found = items_.find(text_of(key)); found != items_.end())
    listen(found->second);
}

void line_listeners::check_all() {
  for (auto& [name, x] : items_)
    if (x.is_listening)
      listen(x);
}

void line_listeners::refresh() {
  check_all();
  refresh_ = timers_.after(refresh_time, [this] { refresh(); });
}

/// Only one request is under way, so that starting and stopping can't overtake each other.
request line_listeners::make_listen() {
  asked_.clear();
  std::vector<known_version> versions;
  is_asked_to_listen_ = leaving_.empty();
  for (auto& [name, key] : leaving_)
    if (versions.size() < keys_per_request) {
      asked_.push_back(name);
      versions.push_back({key, ""});
    }
  if (is_asked_to_listen_)
    for (auto& [name, x] : items_)
      if (x.must_listen && versions.size() < keys_max_) {
        asked_.push_back(name);
        x.must_listen = false;
        x.is_sent = true;
        auto md5 = all_.known_md5(name);
        versions.push_back({x.key, md5 ? *md5 : ""});
      }
  return requests_.listen(versions, is_asked_to_listen_);
}

error line_listeners::take_listen(const answer& got) {
  if (is_final_refusal(got)) {
    take_refusal(got.problem);
    start_if_needed();
    return {};
  }
  bool was_logged = std::exchange(is_problem_logged_, static_cast<bool>(got.problem));
  if (got.problem && got.problem.code != error_code::unavailable && !was_logged)
    outside_.log(log_level::warning, "can't watch configurations yet: " + got.problem.message);
  auto changed = got.problem ? std::nullopt : read_changed_configs(got.body);
  if (!got.problem)
    line_.note_readable(changed.has_value());
  std::set<std::string> changed_names;
  if (changed)
    for (auto& key : *changed)
      changed_names.insert(text_of(key));
  for (auto& name : asked_) {
    if (auto found = items_.find(name); found != items_.end() && is_asked_to_listen_)
      take_listen(found->second, changed.has_value(), changed_names.count(name));
    else if (changed && !is_asked_to_listen_)
      leaving_.erase(name);
    all_.report(name);
  }
  if (got.problem)
    return got.problem;
  if (!changed)
    return {error_code::server_error, line_.address() + " sent an invalid list of changes"};
  keys_max_ = std::min(keys_max_ * 2, keys_per_request);
  start_if_needed();
  return {};
}

void line_listeners::start_if_needed() {
  if (!leaving_.empty()
      || std::any_of(items_.begin(), items_.end(), [](auto& x) { return x.second.must_listen; }))
    listen_.start();
}

/// Servers refuse a whole request because of one key.
void line_listeners::take_refusal(const error& why) {
  if (!is_asked_to_listen_) { // the client ignores notices for these keys
    for (auto& name : asked_)
      leaving_.erase(name);
    return;
  }
  keys_max_ = std::max<std::size_t>(1, asked_.size() / 2);
  for (auto& name : asked_) {
    auto found = items_.find(name);
    if (found == items_.end())
      continue;
    auto& x = found->second;
    x.must_listen = asked_.size() > 1;
    if (x.must_listen)
      continue;
    x.is_listening = false;
    if (!std::exchange(x.refusal, why))
      outside_.log(log_level::warning, "can't watch " + x.key.data_id + " yet: " + why.message);
    x.listen_later =
      timers_.after(x.refused_delay.next(outside_.random()), [this, &x] { listen(x); });
    all_.report(name);
  }
}

void line_listeners::take_listen(item& x, bool succeeded, bool has_changed) {
  x.must_listen = x.must_listen || !succeeded;
  x.is_listening = succeeded;
  if (succeeded) {
    x.refusal = {};
    x.refused_delay.reset();
  }
  if (has_changed)
    x.query->start();
  else if (succeeded)
    x.loop_delay.reset();
}

error line_listeners::take_query(item& x, const answer& got) {
  auto name = text_of(x.key);
  timers_.soon(alive_.guard([this, name] { all_.report(name); }));
  bool is_missing =
    got.server_code == nacos_code::config_is_missing && got.type == "ConfigQueryResponse";
  x.is_outdated = true; // unless the answer has a version
  if (got.problem && !is_missing) {
    if (must_try_later(got)) // `redo` asks again soon, and `wait` continues to wait
      return {error_code::unavailable, got.problem.message};
    if (got.problem.code != error_code::unavailable && !std::exchange(x.is_problem_logged, true))
      outside_.log(log_level::warning,
                   "can't read " + x.key.data_id + " yet: " + got.problem.message);
    return got.problem;
  }
  std::shared_ptr<const config> version;
  if (!is_missing) {
    auto found = read_config(got.body);
    line_.note_readable(found.has_value());
    if (!found)
      return {error_code::server_error, line_.address() + " sent an invalid configuration"};
    version = std::make_shared<const config>(std::move(*found));
  }
  x.is_problem_logged = x.is_outdated = false;
  bool has_changed = all_.take(number_, x.key, std::move(version));
  if (!has_changed && x.is_listening)
    x.listen_later = timers_.after(x.loop_delay.next(outside_.random()), [this, &x] { listen(x); });
  else
    listen(x);
  return {};
}

void line_listeners::on_push(const std::string& body) {
  auto key = read_change_notice(body);
  line_.note_readable(key.has_value());
  if (!key)
    return;
  auto found = items_.find(text_of(*key));
  if (found != items_.end())
    found->second.query->start();
}

bool line_listeners::is_done() const {
  return listen_.is_done() && std::all_of(items_.begin(), items_.end(), [](auto& x) {
           return x.second.is_listening && x.second.query->is_done();
         });
}

bool line_listeners::is_current(const std::string& config) const {
  auto found = items_.find(config);
  return found != items_.end() && found->second.is_listening && !found->second.is_outdated;
}

error line_listeners::problem(const std::string& config) const {
  auto found = items_.find(config);
  if (found == items_.end())
    return {};
  auto& x = found->second;
  return x.query->problem() ? x.query->problem() : x.refusal ? x.refusal : listen_.problem();
}

} // namespace nacre::sdk
