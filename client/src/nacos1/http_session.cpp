#include "nacos1/http_session.hpp"

#include <utility>

#include "messages/naming_messages.hpp"
#include "nacos1/http_answers.hpp"
#include "nacos1/push_notice.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"
#include "session/nacos_codes.hpp"

namespace nacre::sdk {

using namespace std::chrono_literals;

namespace {

constexpr auto start_patience = 3s;
/// A server that has responded since then needs no health check.
constexpr auto silence_max = 5s;

http_call health_call() { return {"GET", "/v1/ns/operator/metrics"}; }

/// @param got the response to `health_call`
error why_unusable(const std::string& server, const result<http_response>& got) {
  if (got && got->status == 404)
    return {error_code::unavailable, server + " has no HTTP API for clients"};
  if (!is_accepted(got))
    return failed_answer("", server, got).problem;
  json_answer body(got->body);
  if (body.root()["status"].string() != "UP")
    return {error_code::unavailable, server + " is not ready"};
  return {};
}

http_service service_of(const json_value& x) {
  return {x["namespace"].as_text(), {x["serviceName"].as_text(), x["groupName"].as_text()}};
}

http_config config_of(const json_value& x) {
  return {x["tenant"].as_text(), {x["dataId"].as_text(), x["group"].as_text()}};
}

std::vector<known_version> versions_in(const json_value& contexts) {
  std::vector<known_version> versions;
  for (auto& x : contexts.elements())
    versions.push_back({config_of(x).key, x["md5"].as_text()});
  return versions;
}

/// Where servers report their version: before Nacos 3, and since then.
constexpr const char* old_state_path = "/v1/console/server/state";
constexpr const char* new_state_path = "/v3/admin/core/state";

/// Empty if the response has none.
std::string version_in(const http_response& x) {
  json_answer document(x.body);
  auto root = document.root();
  return (root["data"].is_object() ? root["data"]["version"] : root["version"]).as_text();
}

/// Whether a version of Nacos, such as `2.3.0`, compares before it publishes.
bool has_cas(const std::string& version) {
  auto parts = split(version, '.');
  auto number = [&](std::size_t i) {
    return i < parts.size() ? parse_int32(parts[i]).value_or(0) : 0;
  };
  return number(0) > 2 || (number(0) == 2 && number(1) >= 3);
}

} // namespace

http_session::http_session(http_server& server, std::string address, link_events& events)
  : server_(server),
    address_(std::move(address)),
    events_(&events),
    heard_(server.now()),
    instances_(*this, address_, [this](auto type, auto& body) { push(type, body); }),
    lists_(*this, address_, [this](auto type, auto& body) { push(type, body); }) {}

// --- start and end ---

void http_session::start() {
  call(health_call(), now() + start_patience, [this](const result<http_response>& got) {
    if (auto problem = why_unusable(address_, got))
      return end(problem);
    is_open_ = true;
    events_->on_open({.address = address_,
                      .local_ip = own_ip(),
                      .may_restart_unnoticed = true,
                      .keeps_instances = true});
  });
}

void http_session::end(const error& why) {
  if (std::exchange(is_over_, true))
    return;
  end_ = {error_code::unavailable, why.message};
  // Not those that are sent in reaction, or a request would use up its attempts on this server.
  for (auto last = last_request_; !waiting_.empty() && waiting_.begin()->first <= last;)
    answer_request(waiting_.begin()->first, {end_, 0, {}, {}});
  if (events_)
    events_->on_closed(why);
}

void http_session::close() {
  is_over_ = true;
  events_ = nullptr;
  waiting_.clear();
}

// --- server ---

std::shared_ptr<void> http_session::at(steady_time when, std::function<void()> work) {
  return server_.at(when, [this, work = std::move(work)] {
    if (!is_over_)
      work();
  });
}

std::uint64_t http_session::call(http_call x, steady_time deadline, http_server::done done) {
  if (is_over_)
    return 0;
  return server_.call(std::move(x), deadline,
                      [this, done = std::move(done)](const result<http_response>& got) {
                        if (is_over_)
                          return;
                        if (!got && got.error().code == error_code::unavailable)
                          return end(got.error());
                        if (got && is_unavailable(*got))
                          doubt();
                        else if (got)
                          heard_ = now();
                        done(got);
                      });
}

/// Ends the session if the server refuses the health check, too. Refused requests wait for the
/// result, so that they are not repeated on a server that the client is about to leave.
void http_session::doubt() {
  if (!is_open_ || std::exchange(is_doubted_, true))
    return;
  call(health_call(), now() + start_patience, [this](const result<http_response>& got) {
    is_doubted_ = false;
    if (auto problem = why_unusable(address_, got))
      return end(problem);
    for (auto& [id, held] : std::exchange(held_answers_, {}))
      answer_request(id, std::move(held));
  });
}

void http_session::push(const char* type, const std::string& body) {
  if (events_ && is_open_ && !is_over_)
    events_->on_push(type, body);
}

std::string http_session::receive_datagram(std::string_view x) {
  auto notice = is_over_ ? std::nullopt : read_push_notice(x);
  if (!notice)
    return {};
  lists_.on_notice(notice->service);
  return notice->acknowledgement;
}

// --- requests ---

void http_session::send(const request& x, milliseconds patience, done done) {
  auto id = ++last_request_;
  waiting_.emplace(id, std::move(done));
  is_sending_ = true;
  if (is_over_)
    answer_request(id, {end_, 0, {}, {}});
  else
    handle(x, now() + patience, [this, id](answer got) { answer_request(id, std::move(got)); });
  is_sending_ = false;
}

void http_session::answer_request(std::uint64_t id, answer x) {
  if (is_sending_) {
    early_answers_.emplace_back(id, std::move(x));
    answer_later_ = server_.at(now(), [this] {
      for (auto& [each, early] : std::exchange(early_answers_, {}))
        answer_request(each, std::move(early));
    });
  } else if (is_doubted_ && !is_over_ && x.problem.code == error_code::unavailable) {
    held_answers_.emplace_back(id, std::move(x));
  } else if (auto found = waiting_.extract(id)) {
    found.mapped()(std::move(x));
  }
}

void http_session::handle(const request& x, steady_time deadline, const done& done) {
  json_answer document(x.body);
  auto body = document.root();
  if (x.type == "InstanceRequest" || x.type == "BatchInstanceRequest")
    change_instances(body, deadline, done);
  else if (x.type == "PersistentInstanceRequest")
    change_persistent(body, deadline, done);
  else if (x.type == "SubscribeServiceRequest")
    lists_.subscribe(service_of(body), body["subscribe"].boolean().value_or(true), deadline, done);
  else if (x.type == "ServiceQueryRequest")
    lists_.query(service_of(body), deadline, done);
  else if (x.type == "ServiceListRequest")
    list_services(body, deadline, done);
  else if (x.type == "ConfigQueryRequest")
    query_config(body, deadline, done);
  else if (x.type == "ConfigPublishRequest")
    publish_config(body, deadline, done);
  else if (x.type == "ConfigRemoveRequest")
    remove_config(body, deadline, done);
  else if (x.type == "ConfigBatchListenRequest")
    listen(body, deadline, done);
  else if (x.type == "HealthCheckRequest")
    check_health(deadline, done);
  else
    done(refused_answer("ErrorResponse", nacos_code::has_no_handler,
                        {error_code::server_error, "HTTP has no call for " + x.type}));
}

void http_session::change_instances(const json_value& body, steady_time deadline,
                                    const done& done) {
  std::vector<instance> wanted;
  if (auto single = read_instance(body["instance"]);
      single && body["type"].as_text() == "registerInstance")
    wanted.push_back(std::move(*single));
  for (auto& each : body["instances"].elements())
    if (auto x = read_instance(each))
      wanted.push_back(std::move(*x));
  for (auto& each : body["abandoned"].elements())
    if (auto x = read_instance(each))
      instances_.adopt(service_of(body), *x);
  instances_.set(service_of(body), wanted, deadline, done);
}

void http_session::change_persistent(const json_value& body, steady_time deadline,
                                     const done& done) {
  auto x = read_instance(body["instance"]).value_or(instance());
  x.ephemeral = false;
  auto service = service_of(body);
  change(body["type"].as_text() == "registerInstance" ? register_call(service, x)
                                                      : deregister_call(service, x),
         "InstanceResponse", deadline, done);
}

void http_session::list_services(const json_value& body, steady_time deadline, const done& done) {
  auto number = [&](const char* name) { return static_cast<int>(body[name].number().value_or(1)); };
  auto use = [this, done](const result<http_response>& got) {
    if (!is_accepted(got))
      return done(failed_answer("ServiceListResponse", address_, got));
    json_answer list(got->body);
    json_writer out;
    out.begin_object().field("count", list.root()["count"].number().value_or(0));
    if (list.root()["doms"].is_array()) {
      out.key("serviceNames").begin_array();
      for (auto& name : list.root()["doms"].elements())
        out.string(name.as_text());
      out.end_array();
    }
    done(accepted_answer("ServiceListResponse", out.end_object().take()));
  };
  call(services_call(body["namespace"].as_text(), body["groupName"].as_text(), number("pageNo"),
                     number("pageSize")),
       deadline, use);
}

void http_session::query_config(const json_value& body, steady_time deadline, const done& done) {
  call(get_call(config_of(body)), deadline, [this, done](const result<http_response>& got) {
    constexpr const char* type = "ConfigQueryResponse";
    // Another text comes from a proxy.
    if (got && got->status == 404 && got->body.find("not exist") != std::string::npos)
      return done(refused_answer(type, nacos_code::config_is_missing,
                                 {error_code::not_found, "the configuration does not exist"}));
    if (!is_accepted(got))
      return done(failed_answer(type, address_, got));
    json_writer out;
    out.begin_object();
    if (auto version = read_version(*got))
      write_config(out, *version);
    done(accepted_answer(type, out.end_object().take()));
  });
}

void http_session::publish_config(const json_value& body, steady_time deadline, const done& done) {
  auto more = body["additionMap"];
  config version{
    body["content"].as_text(), more["type"].as_text(), {}, more["encryptedDataKey"].as_text()};
  auto cas_md5 = body["casMd5"].as_text();
  constexpr const char* type = "ConfigPublishResponse";
  auto publish = publish_call(config_of(body), version, cas_md5);
  for (auto& [name, value] : more.members())
    if (name != "type" && name != "encryptedDataKey")
      publish.parameters.emplace_back(name, value.as_text());
  if (cas_md5.empty())
    return change(std::move(publish), type, deadline, done);
  check_cas(deadline, [=, this, publish = std::move(publish)](const error& problem) {
    if (problem)
      done(refused_answer(type, nacos_code::internal_error, problem));
    else
      change(publish, type, deadline, done);
  });
}

void http_session::remove_config(const json_value& body, steady_time deadline, const done& done) {
  change(remove_call(config_of(body)), "ConfigRemoveResponse", deadline, done);
}

void http_session::listen(const json_value& body, steady_time deadline, const done& done) {
  auto contexts = body["configListenContexts"];
  auto known = versions_in(contexts);
  if (known.empty())
    return done(accepted_answer("ConfigChangeBatchListenResponse"));
  auto tenant = contexts.elements().front()["tenant"].as_text();
  auto push_change = [this](auto type, auto& change) { push(type, change); };
  http_server& server = *this;
  auto& of = listeners_.try_emplace(tenant, server, address_, push_change).first->second;
  if (body["listen"].boolean() == false) {
    of.leave(known);
    return done(accepted_answer("ConfigChangeBatchListenResponse"));
  }
  of.listen(tenant, known, deadline, done);
}

void http_session::check_health(steady_time deadline, const done& done) {
  if (now() - heard_ < silence_max)
    return done(accepted_answer("HealthCheckResponse"));
  change(health_call(), "HealthCheckResponse", deadline, done);
}

void http_session::change(http_call x, const char* type, steady_time deadline, const done& done) {
  call(std::move(x), deadline, [this, type, done](const result<http_response>& got) {
    auto reply = is_accepted(got) ? accepted_answer(type) : failed_answer(type, address_, got);
    if (is_accepted(got) && trim(got->body) == "false")
      reply = refused_answer(type, nacos_code::internal_error,
                             {error_code::server_error, address_ + " refused the change"});
    reply.is_repeated = got && got->is_repeated;
    done(std::move(reply));
  });
}

void http_session::check_cas(steady_time deadline, const std::function<void(const error&)>& use) {
  if (!version_) {
    auto take = [this, deadline, use](const result<http_response>& got) {
      if (!is_accepted(got))
        return use(failed_answer("", address_, got).problem);
      version_ = version_in(*got);
      check_cas(deadline, use);
    };
    call({"GET", old_state_path}, deadline,
         [this, deadline, take](const result<http_response>& got) {
           if (got && got->status == 404)
             call({"GET", new_state_path}, deadline, take);
           else
             take(got);
         });
    return;
  }
  use(has_cas(*version_)
        ? error()
        : error{error_code::server_error, address_ + " has Nacos " + *version_
                                            + ", which can't compare versions. 2.3.0 can"});
}

} // namespace nacre::sdk
