#include "core/watched_configs.hpp"

#include <algorithm>

#include "core/line_listeners.hpp"
#include "messages/names.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre::sdk {

namespace {

bool are_equal(const std::shared_ptr<const config>& a, const std::shared_ptr<const config>& b) {
  return a && b ? a->md5 == b->md5 && a->content == b->content : a == b;
}

} // namespace

void watched_configs::add(const config_key& key, std::shared_ptr<config_events> watcher) {
  auto name = text_of(key);
  auto [found, is_new] = configs_.try_emplace(name, entry{key});
  auto& x = found->second;
  x.watchers.push_back(watcher);
  if (x.is_shown)
    watcher->on_config(x.shown);
  if (is_new) {
    if (copies_)
      x.use_copy = timers_.at(copy_time_.next(), [this, &x] { use_copy(x); });
    show(x); // if there is a failover file
    for (auto line : lines_)
      line->send(key);
  }
  report(name);
}

void watched_configs::remove(const config_key& key, const config_events& watcher) {
  auto found = configs_.find(text_of(key));
  if (found == configs_.end())
    return;
  auto& watchers = found->second.watchers;
  watchers.erase(
    std::remove_if(watchers.begin(), watchers.end(), [&](auto& x) { return x.get() == &watcher; }),
    watchers.end());
  if (!watchers.empty())
    return;
  configs_.erase(found);
  for (auto line : lines_)
    line->send(key);
}

const std::string* watched_configs::known_md5(const std::string& config) const {
  auto found = configs_.find(config);
  return found != configs_.end() && found->second.is_known ? &found->second.md5 : nullptr;
}

void watched_configs::use_copy_within(const config_key& key, milliseconds time) {
  auto found = configs_.find(text_of(key));
  if (found != configs_.end() && found->second.use_copy.is_running())
    found->second.use_copy =
      timers_.at(copy_time_.within(time), [this, &x = found->second] { use_copy(x); });
}

void watched_configs::use_copy(entry& x) {
  if (x.is_known)
    return;
  auto copy = load(x.key);
  if (!copy)
    return;
  x.md5 = copy->md5;
  x.known = std::make_shared<const config>(std::move(*copy));
  x.is_known = true;
  show(x);
}

std::optional<config> watched_configs::load(const config_key& key) {
  auto copy = copies_ ? read_config(copies_->load(key)) : std::nullopt;
  if (copy)
    outside_.log(log_level::warning,
                 "no server has sent " + key.data_id + ", so the last known version is used");
  return copy;
}

result<config> watched_configs::save_or_load(const config_key& key, result<config> x) {
  auto code = x.error().code;
  if (x)
    save(key, &*x);
  else if (code == error_code::not_found)
    save(key, nullptr);
  else if (code == error_code::unavailable || code == error_code::timeout)
    if (auto copy = load(key))
      return std::move(*copy);
  return x;
}

std::optional<config> watched_configs::failover(const config_key& key) const {
  auto content = copies_ ? copies_->failover(key) : std::string();
  if (content.empty())
    return std::nullopt;
  return config{std::move(content), type_of(key), {}, {}};
}

void watched_configs::on_failover() {
  for (auto& [name, x] : configs_)
    show(x);
}

void watched_configs::show(entry& x) {
  auto version = x.known;
  if (auto file = failover(x.key))
    version = std::make_shared<const config>(std::move(*file));
  else if (!x.is_known)
    return;
  if (x.is_shown && are_equal(x.shown, version))
    return;
  x.is_shown = true;
  x.shown = std::move(version);
  for (auto& watcher : x.watchers)
    watcher->on_config(x.shown);
}

bool watched_configs::take(std::uint64_t line, const config_key& key, version_ptr version) {
  auto found = configs_.find(text_of(key));
  if (found == configs_.end() || line < found->second.line)
    return false;
  auto& x = found->second;
  x.line = line;
  x.use_copy.cancel();
  bool has_changed = !x.is_known || !are_equal(x.known, version);
  x.is_known = true;
  x.md5 = version ? version->md5 : "";
  x.known = std::move(version);
  if (has_changed)
    save(key, x.known.get());
  show(x);
  return has_changed;
}

void watched_configs::save(const config_key& key, const config* version) {
  if (!copies_)
    return;
  json_writer out;
  out.begin_object();
  if (version)
    write_config(out, *version);
  out.end_object();
  copies_->save(key, version ? out.take() : "");
}

void watched_configs::attach(line_listeners& line) {
  lines_.push_back(&line);
  for (auto& [name, x] : configs_)
    line.send(x.key);
}

void watched_configs::detach(line_listeners& line) {
  lines_.erase(std::remove(lines_.begin(), lines_.end(), &line), lines_.end());
  for (auto& [name, x] : configs_) {
    if (x.line == line.number()) {
      // An older connection may be used again.
      x.line = 0;
      for (auto other : lines_)
        other->check(x.key);
    }
    report(name);
  }
}

void watched_configs::report(const std::string& config) {
  auto found = configs_.find(config);
  if (found == configs_.end())
    return;
  bool is_current = false;
  error problem;
  for (auto line : lines_) {
    is_current = is_current || line->is_current(config);
    problem = line->problem(config);
  }
  for (auto& watcher : found->second.watchers)
    watcher->on_source(is_current, problem);
}

} // namespace nacre::sdk
