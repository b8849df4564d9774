#include "actors/bridge/config_listening.hpp"

#include <algorithm>

namespace nacre {

namespace {

constexpr std::size_t lanes_count = 4;
constexpr milliseconds listen_retry_delay{5'000};

/// Whether Nacos would refuse the request whatever keys it has.
bool concerns_all_keys(const nacos_answer& x) {
  constexpr int server_is_starting = 300, connection_is_unregistered = 301;
  return x.refusal == 0 || x.refusal == server_is_starting
         || x.refusal == connection_is_unregistered || x.is_overloaded();
}

} // namespace

config_listening::config_listening(nacos_requests& requests, std::size_t servers,
                                   request_budget& budget, events user)
  : budget_(budget), user_(std::move(user)) {
  auto on_push = [this](const std::string& type, const std::string& body) {
    if (auto key = type == "ConfigChangeNotifyRequest" ? nacos::read_notice(body) : std::nullopt)
      user_.on_changed(*key);
  };
  for (std::size_t i = 0; i < lanes_count; ++i)
    lanes_.push_back({std::make_unique<nacos_channel>(
      requests, servers, i, nacos_channel::events{user_.on_open, on_push})});
}

std::size_t config_listening::lane_of(const config_key& key) const {
  return std::hash<std::string>()(key.text()) % lanes_.size();
}

void config_listening::check(steady_time now) {
  now_ = now;
  for (auto& x : lanes_) {
    x.channel->check(now);
    ask(x);
  }
}

void config_listening::ask(lane& x) {
  if (x.unheard.empty() || x.is_asking || now_ < x.ask_at || !x.channel->is_open()
      || !budget_.has_room(now_))
    return;
  // Nacos checks permissions for one namespace, and its HTTP API takes only one.
  auto space = x.unheard.begin()->namespace_id;
  std::vector<nacos::known_config> asked;
  while (!x.unheard.empty() && x.unheard.begin()->namespace_id == space
         && asked.size() < x.keys_max) {
    auto key = std::move(x.unheard.extract(x.unheard.begin()).value());
    if (auto known = user_.known_version(key))
      asked.push_back(std::move(*known));
  }
  if (asked.empty())
    return;
  x.is_asking = true;
  budget_.spend();
  x.channel->send("ConfigBatchListenRequest", nacos::listen_body(asked),
                  [this, &x, asked, sent = now_](const nacos_answer& answer) {
                    x.is_asking = false;
                    budget_.note_answer(now_ - sent, answer.is_overloaded(), now_);
                    if (!answer.ok())
                      return take_refusal(x, asked, answer);
                    x.problem.clear();
                    x.keys_max = std::min(2 * x.keys_max, items_per_page);
                    auto keys = nacos::read_changed(answer.body);
                    std::set<config_key> changed(keys.begin(), keys.end());
                    for (auto& one : asked)
                      changed.contains(one.key) ? user_.on_changed(one.key)
                                                : user_.on_confirmed(one);
                    ask(x);
                  });
}

/// Nacos refuses a whole request because of one key.
void config_listening::take_refusal(lane& x, const std::vector<nacos::known_config>& asked,
                                    const nacos_answer& answer) {
  if (concerns_all_keys(answer)) {
    x.problem = answer.problem;
    x.ask_at = now_ + listen_retry_delay;
  } else if (asked.size() > 1) {
    x.keys_max = asked.size() / 2;
  } else {
    return user_.on_refused(asked.front().key, answer.problem);
  }
  for (auto& one : asked)
    x.unheard.insert(one.key);
}

bool config_listening::is_done() const {
  return std::ranges::all_of(
    lanes_, [](auto& x) { return x.channel->is_open() && x.unheard.empty() && !x.is_asking; });
}

std::optional<std::size_t> config_listening::working_server() const {
  for (auto& x : lanes_)
    if (x.channel->is_open())
      return x.channel->server();
  return std::nullopt;
}

std::string config_listening::problem() const {
  for (auto& x : lanes_)
    if (auto& why = x.channel->is_open() ? x.problem : x.channel->problem(); !why.empty())
      return "Nacos doesn't report changes of configurations: " + why;
  return {};
}

} // namespace nacre
