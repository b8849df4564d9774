#include "nacos1/http_lists.hpp"

#include <algorithm>
#include <utility>

#include "messages/names.hpp"
#include "messages/naming_messages.hpp"
#include "nacos1/http_answers.hpp"
#include "protocol/text/json_writer.hpp"
#include "session/message_fields.hpp"

namespace nacre::sdk {

using namespace std::chrono_literals;

namespace {

constexpr auto list_timeout = 3s;
constexpr milliseconds usual_poll_interval = 3000ms;
constexpr milliseconds shortest_poll_interval = 1000ms;
constexpr milliseconds longest_poll_interval = 60'000ms;
/// At least the time between two polls due to notices.
constexpr milliseconds notice_interval = 200ms;

} // namespace

void http_lists::query(const http_service& service, steady_time deadline, done done) {
  read(service, false, deadline, [this, done = std::move(done)](auto& got, std::string list) {
    done(is_accepted(got) ? accepted_answer("QueryServiceResponse", std::move(list))
                          : failed_answer("QueryServiceResponse", address_, got));
  });
}

void http_lists::subscribe(const http_service& service, bool on, steady_time deadline, done done) {
  auto name = text_of(service.key);
  if (!on)
    items_.erase(name);
  read(service, on, deadline, [=, this, done = std::move(done)](auto& got, std::string list) {
    if (!is_accepted(got))
      return done(failed_answer("SubscribeServiceResponse", address_, got));
    if (on) {
      items_.insert_or_assign(name, item{service, server_.now()});
      plan_poll(name, got);
    }
    done(accepted_answer("SubscribeServiceResponse", std::move(list)));
  });
}

void http_lists::read(const http_service& service, bool is_subscribed, steady_time deadline,
                      std::function<void(const result<http_response>&, std::string)> use) {
  auto number = ++last_number_;
  server_.call(list_call(service, server_.own_ip(), is_subscribed ? server_.push_port() : 0),
               deadline, [this, number, key = service.key, use = std::move(use)](auto& got) {
                 use(got, is_accepted(got) ? to_push(key, number, *got) : "");
               });
}

/// Unreadable lists stay as they are, so that the receiver notices them.
std::string http_lists::to_push(const service_key& service, std::int64_t number,
                                const http_response& x) const {
  auto list = read_bare_list(x.body);
  if (!list)
    return x.body;
  // The name may lack the group.
  list->service = service;
  list->last_ref_time = number;
  json_writer out;
  out.begin_object().key("serviceInfo");
  write_list(out, *list);
  return out.end_object().take();
}

/// The server decides how often it is asked. Servers that send notices want to be asked less often,
/// but the notices may not arrive.
milliseconds http_lists::interval_after(const result<http_response>& x) const {
  message_fields fields(x->body);
  auto interval = milliseconds(fields.integer("cacheMillis").value_or(usual_poll_interval.count()));
  auto longest =
    gets_notices_ || server_.push_port() == 0 ? longest_poll_interval : usual_poll_interval;
  return std::clamp(interval, shortest_poll_interval, longest);
}

void http_lists::plan_poll(const std::string& name, const result<http_response>& last) {
  auto& x = items_.at(name);
  // At different times, so that the polls of many clients are spread.
  auto delay = interval_after(last) * (0.9 + 0.1 * server_.random());
  if (x.has_notice)
    delay = notice_interval;
  x.next_poll = server_.at(server_.now() + std::chrono::duration_cast<milliseconds>(delay),
                           [this, name] { poll(name); });
}

void http_lists::on_notice(const std::string& service) {
  for (auto& [name, x] : items_) {
    if (service != name && service != x.service.key.name)
      continue;
    gets_notices_ = x.has_notice = true;
    x.next_poll = server_.at(std::max(server_.now(), x.last_poll + notice_interval),
                             [this, each = name] { poll(each); });
  }
}

void http_lists::poll(const std::string& name) {
  auto& x = items_.at(name);
  x.last_poll = server_.now();
  x.has_notice = false;
  read(x.service, true, server_.now() + list_timeout,
       [this, name](auto& got, const std::string& list) {
         if (!items_.count(name))
           return;
         if (!is_accepted(got)) {
           items_.erase(name);
           return push_(subscription_failed, name);
         }
         plan_poll(name, got);
         push_("NotifySubscriberRequest", list);
       });
}

} // namespace nacre::sdk
