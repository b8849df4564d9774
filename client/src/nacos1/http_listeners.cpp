#include "nacos1/http_listeners.hpp"

#include <set>
#include <utility>

#include "messages/names.hpp"
#include "nacos1/http_answers.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre::sdk {

using namespace std::chrono_literals;

namespace {

constexpr const char* change_notice = "ConfigChangeNotifyRequest";
constexpr std::size_t keys_per_poll = 3000;
constexpr auto poll_patience = 45s;
/// After a failure. Also the shortest time between two polls without a change.
constexpr milliseconds pause = 2000ms;
/// How long to wait for the next version of a changed configuration, which restarts the poll.
constexpr milliseconds query_time = 1000ms;

void write_key(json_writer& out, const std::string& tenant, const config_key& x) {
  out.begin_object().field("dataId", x.data_id).field("group", x.group);
  out.field("tenant", tenant).end_object();
}

} // namespace

void http_listeners::listen(const std::string& tenant, const std::vector<known_version>& known,
                            steady_time deadline, done done) {
  tenant_ = tenant;
  server_.call(listen_call(tenant, known, false), deadline,
               [this, known, done = std::move(done)](const result<http_response>& got) {
                 constexpr const char* type = "ConfigChangeBatchListenResponse";
                 if (!is_accepted(got))
                   return done(failed_answer(type, address_, got));
                 auto changed = read_changes(got->body);
                 if (!changed)
                   return done(accepted_answer(type, got->body));
                 on_compared(known, *changed);
                 json_writer out;
                 out.begin_object().key("changedConfigs").begin_array();
                 for (auto& key : *changed)
                   write_key(out, tenant_, key);
                 done(accepted_answer(type, out.end_array().end_object().take()));
               });
}

void http_listeners::on_compared(const std::vector<known_version>& known,
                                 const std::vector<config_key>& changed) {
  std::set<std::string> outdated;
  for (auto& key : changed)
    outdated.insert(text_of(key));
  bool is_new = false;
  for (auto& x : known) {
    auto name = text_of(x.key);
    auto found = known_.find(name);
    if (outdated.count(name)) {
      known_.erase(name);
    } else if (found == known_.end() || found->second.md5 != x.md5) {
      known_.insert_or_assign(name, x);
      is_new = true;
    }
  }
  if (is_new || polls_.empty())
    restart();
}

void http_listeners::leave(const std::vector<known_version>& known) {
  for (auto& x : known)
    known_.erase(text_of(x.key));
  if (known_.empty())
    restart();
}

void http_listeners::restart() {
  restart_.reset();
  for (auto poll : std::exchange(polls_, {}))
    server_.cancel(poll);
  auto start = server_.now();
  for (auto next = known_.begin(); next != known_.end();) {
    std::vector<known_version> part;
    for (; next != known_.end() && part.size() < keys_per_poll; ++next)
      part.push_back(next->second);
    polls_.push_back(
      server_.call(listen_call(tenant_, part, true), start + poll_patience,
                   [this, start](const result<http_response>& got) { on_poll(start, got); }));
  }
}

void http_listeners::restart_later(milliseconds delay) {
  restart_ = server_.at(server_.now() + delay, [this] { restart(); });
}

void http_listeners::on_poll(steady_time start, const result<http_response>& got) {
  auto changed = is_accepted(got) ? read_changes(got->body) : std::nullopt;
  if (!changed) {
    restart_later(pause);
    if (is_accepted(got))
      push_(change_notice, got->body);
    else if (got) // a poll without a response is only repeated
      push_(listening_failed, {});
    return;
  }
  if (changed->empty())
    return server_.now() - start < pause ? restart_later(pause) : restart();
  restart_later(query_time);
  for (auto& key : *changed) {
    // The next call of `listen` adds it again, with its new version.
    if (known_.erase(text_of(key)) == 0)
      continue;
    json_writer out;
    write_key(out, tenant_, key);
    push_(change_notice, out.take());
  }
}

} // namespace nacre::sdk
