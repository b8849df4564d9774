#include "outbound/nacos/http_connection.hpp"

#include <algorithm>
#include <map>
#include <random>

#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <core/alive.hpp>
#include <nacos1/http_session.hpp>

#include "outbound/nacos/changed_services.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

namespace net = boost::asio;
using namespace std::chrono_literals;
using std::chrono::steady_clock;

constexpr std::chrono::milliseconds answer_patience{10'000};
constexpr std::chrono::milliseconds health_check_interval{5'000};
/// The connection counts as lost after this many consecutive calls without a response.
constexpr unsigned failures_max = 2;
constexpr std::string_view instance_path = "/v1/ns/instance";

/// How Nacos treats copies: the defaults would cost three times as many heartbeats.
constexpr std::pair<const char*, const char*> heartbeat_settings[] = {
  {"preserved.heart.beat.interval", "15000"},
  {"preserved.heart.beat.timeout", "45000"},
  {"preserved.ip.delete.timeout", "90000"}};

/// Sends the calls of a session. Instances that it registers carry a mark in their metadata,
/// because this API keeps no ids. It only removes instances with this mark: others were registered
/// by an application, or by another node, at the same address.
class marking_server final : public sdk::http_server {
public:
  marking_server(net::io_context& io, send_query send,
                 std::function<void(const std::string&)> on_lost)
    : io_(io),
      send_(std::move(send)),
      on_lost_(std::move(on_lost)),
      mark_(random_secret().substr(0, mark_chars)) {}

  steady_clock::time_point now() const override { return steady_clock::now(); }
  double random() override { return std::uniform_real_distribution()(random_); }
  std::string own_ip() const override { return {}; }
  std::uint16_t push_port() override { return 0; }

  std::shared_ptr<void> at(steady_clock::time_point when, std::function<void()> work) override {
    auto timer = std::make_shared<net::steady_timer>(io_, when);
    timer->async_wait([owner = std::weak_ptr(timer), work = std::move(work)](auto cancelled) {
      if (!cancelled && !owner.expired())
        work();
    });
    return timer;
  }

  std::uint64_t call(sdk::http_call x, steady_clock::time_point deadline, done done) override {
    auto id = ++last_id_;
    calls_.emplace(id, std::move(done));
    x.path == instance_path&& x.method == "DELETE" ? remove(id, x, deadline)
                                                   : send(id, x, deadline);
    return id;
  }

  void cancel(std::uint64_t call) override { calls_.erase(call); }

  /// Sends a health check while the server is silent. Over HTTP, nothing else reveals an outage.
  void keep_checking() {
    next_check_ = at(now() + health_check_interval, [this] {
      if (!std::exchange(has_answered_, false))
        get({"GET", "/v1/console/server/state"}, now() + answer_patience, [](auto) {});
      keep_checking();
    });
  }

private:
  static constexpr std::size_t mark_chars = 8;
  using response = sdk::http_response;

  void send(std::uint64_t id, const sdk::http_call& x, steady_clock::time_point deadline) {
    http_query query{x.method, x.path};
    query.headers = x.headers;
    for (auto [name, value] : x.parameters) {
      if (x.path == instance_path && name == "metadata")
        value = with_mark(value);
      if (sdk::is_about_services(x))
        query.target += (query.target == x.path ? '?' : '&') + name + '=' + url_encoded(value);
      else
        query.fields.emplace_back(name, value);
    }
    get(std::move(query), deadline, [this, id](result<response> got) { answer(id, got); });
  }

  void remove(std::uint64_t id, const sdk::http_call& x, steady_clock::time_point deadline) {
    http_query look{"GET", x.path};
    look.fields = x.parameters;
    get(std::move(look), deadline, [this, id, x, deadline](const result<response>& got) {
      // Nacos has other statuses for a missing instance.
      constexpr int without_verdict[] = {401, 403, 429, 502, 503, 504};
      if (!got || std::ranges::contains(without_verdict, got->status))
        return answer(id, got);
      json_answer document(got->body);
      bool is_ours = document.root()["metadata"][copy_mark_key].string() == mark_;
      is_ours ? send(id, x, deadline) : answer(id, response{200, "ok"});
    });
  }

  void get(http_query query, steady_clock::time_point deadline,
           std::function<void(result<response>)> use) {
    auto patience = std::chrono::ceil<std::chrono::milliseconds>(deadline - now());
    send_(std::move(query), std::max(patience, 1ms),
          alive_.guard([this, use = std::move(use)](nacos_page page) {
            note_answer(page);
            if (page.problem.empty())
              use(response{static_cast<int>(page.status), std::move(page.body)});
            else
              use(nacre::error{error_code::unavailable, std::move(page.problem)});
          }));
  }

  void note_answer(const nacos_page& x) {
    bool is_from_proxy = x.status == 502 || x.status == 504;
    has_answered_ = x.status != 0 && !is_from_proxy;
    failures_ = has_answered_ ? 0 : failures_ + 1;
    if (failures_ == failures_max)
      on_lost_(is_from_proxy ? "status " + std::to_string(x.status) : x.problem);
  }

  void answer(std::uint64_t id, const result<response>& got) {
    if (auto found = calls_.extract(id))
      found.mapped()(got);
  }

  std::string with_mark(const std::string& metadata) const {
    json_answer document(metadata);
    json_writer out;
    out.begin_object();
    for (auto& [key, value] : document.root().members())
      out.field(key, value.string().value_or(""));
    for (auto& [key, value] : heartbeat_settings)
      if (!document.root()[key])
        out.field(key, value);
    return out.field(copy_mark_key, mark_).end_object().take();
  }

  net::io_context& io_;
  const send_query send_;
  const std::function<void(const std::string&)> on_lost_;
  const std::string mark_;
  std::minstd_rand random_{std::random_device{}()};
  /// Those without an answer.
  std::map<std::uint64_t, done> calls_;
  std::uint64_t last_id_ = 0;
  bool has_answered_ = false;
  unsigned failures_ = 0;
  std::shared_ptr<void> next_check_;
  sdk::alive alive_;
};

/// Lives on the thread of `io` as long as its user needs it.
class http_user final : private sdk::link_events {
public:
  http_user(net::io_context& io, const std::string& server, send_query send,
            std::shared_ptr<nacos_listener> listener)
    : server_(io, std::move(send),
              [this, server](auto& why) {
                session_.end({error_code::unavailable, server + ": " + why});
              }),
      listener_(std::move(listener)),
      session_(server_, server, static_cast<sdk::link_events&>(*this)),
      changes_(server_, [this](const std::string& service) { read_list(service); }) {
    session_.start();
    server_.keep_checking();
  }

  void send(const std::string& type, const std::string& body,
            std::function<void(nacos_answer)> done) {
    bool is_subscription = type == "SubscribeServiceRequest";
    if (is_subscription)
      follow(body);
    // The session would ask for each list every few seconds.
    session_.send({is_subscription ? "ServiceQueryRequest" : type, body}, answer_patience,
                  [done = std::move(done)](sdk::answer x) {
                    done({x.problem.message, x.server_code, std::move(x.body)});
                  });
  }

  /// Nothing is reported from now on. Copies stay until their heartbeats are missing, because
  /// another node may publish them too.
  void abandon() {
    listener_ = nullptr;
    session_.close();
  }

private:
  void follow(const std::string& body) {
    json_answer document(body);
    auto x = document.root();
    auto text = [&](const char* name) { return x[name].text(); };
    auto service = text("groupName") + "@@" + text("serviceName");
    if (x["subscribe"].boolean() == false)
      return (void)followed_.erase(service);
    followed_.insert_or_assign(service, body);
    changes_.watch(text("namespace"));
  }

  void read_list(const std::string& service) {
    auto found = followed_.find(service);
    if (found == followed_.end())
      return;
    session_.send({"ServiceQueryRequest", found->second}, answer_patience,
                  [this, service](const sdk::answer& x) {
                    if (x.problem)
                      changes_.forget(service);
                    else if (listener_ && followed_.contains(service))
                      listener_->on_push("NotifySubscriberRequest", x.body);
                  });
  }

  void on_open(const sdk::server_info&) override {
    if (listener_)
      listener_->on_open();
  }
  void on_push(const std::string& type, const std::string& body) override {
    if (listener_)
      listener_->on_push(type, body);
  }
  void on_move(const std::string&) override {}
  void on_closed(const nacre::error& why) override {
    if (auto listener = std::exchange(listener_, nullptr))
      listener->on_closed(why.message);
  }

  marking_server server_;
  std::shared_ptr<nacos_listener> listener_;
  sdk::http_session session_;
  changed_services changes_;
  /// The requests of subscriptions, by service.
  std::map<std::string, std::string> followed_;
};

/// The connection as its user sees it, on any thread.
class http_handle final : public nacos_connection {
public:
  http_handle(net::io_context& io, std::shared_ptr<http_user> x) : io_(io), user_(std::move(x)) {}
  ~http_handle() override {
    // Destroyed later, because one of its functions may be running.
    net::post(io_, [&io = io_, x = std::move(user_)] {
      x->abandon();
      net::post(io, [x] {});
    });
  }

  void send(std::string type, std::string body, std::function<void(nacos_answer)> done) override {
    net::post(io_, [x = user_, type = std::move(type), body = std::move(body),
                    done = std::move(done)]() mutable { x->send(type, body, std::move(done)); });
  }

private:
  net::io_context& io_;
  std::shared_ptr<http_user> user_;
};

} // namespace

std::shared_ptr<nacos_connection> open_http_connection(net::io_context& io,
                                                       const std::string& server, send_query send,
                                                       std::shared_ptr<nacos_listener> listener) {
  return std::make_shared<http_handle>(
    io, std::make_shared<http_user>(io, server, std::move(send), std::move(listener)));
}

} // namespace nacre
