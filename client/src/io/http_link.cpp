#include "io/http_link.hpp"

#include <map>
#include <utility>

#include "io/access_key.hpp"
#include "io/datagram_socket.hpp"
#include "io/http_connections.hpp"
#include "nacos1/http_answers.hpp"
#include "nacos1/http_session.hpp"
#include "protocol/text/text.hpp"

namespace nacre::sdk {

namespace {

std::string value_of(const http_call::fields& fields, std::string_view name) {
  for (auto& [each, value] : fields)
    if (each == name)
      return value;
  return {};
}

std::string form_of(const http_call::fields& fields) {
  std::string text;
  for (auto& [name, value] : fields)
    text += (text.empty() ? "" : "&") + name + '=' + url_encoded(value);
  return text;
}

/// Servers send changes over UDP only to clients of such a name, from version 1.0.12 on.
constexpr const char* user_agent = "Nacos-C-Client:v2.0.0 nacre-client/" NACRE_CLIENT_VERSION;

/// Sends calls with the login of the client.
class reached_server final : public http_server {
public:
  /// @param receive uses datagrams of the server
  reached_server(const io_context& io, login& login, std::string address, stream_target target,
                 datagram_socket::respond receive)
    : io_(io),
      login_(login),
      address_(std::move(address)),
      target_(std::move(target)),
      receive_(std::move(receive)),
      connections_(io) {}

  steady_time now() const override { return std::chrono::steady_clock::now(); }
  double random() override { return std::uniform_real_distribution()(random_); }
  std::string own_ip() const override { return connections_.own_ip(); }

  std::uint16_t push_port() override {
    if (!datagrams_ && !own_ip().empty())
      datagrams_ = std::make_unique<datagram_socket>(io_.loop, own_ip(), receive_);
    return datagrams_ ? datagrams_->port() : 0;
  }

  std::shared_ptr<void> at(steady_time when, std::function<void()> work) override {
    return std::make_shared<poll_loop::timer>(io_.loop.at(when, std::move(work)));
  }

  std::uint64_t call(http_call x, steady_time deadline, done done) override {
    auto id = ++last_id_;
    calls_.emplace(id, pending{std::move(x), deadline, std::move(done)});
    send(id);
    return id;
  }

  void cancel(std::uint64_t call) override {
    if (auto found = calls_.extract(call))
      connections_.cancel(found.mapped().sent);
  }

private:
  struct pending {
    http_call what;
    steady_time deadline;
    http_server::done done;
    /// Its number in `connections_`.
    std::uint64_t sent = 0;
    /// The server has refused it, so the client has logged in again.
    bool is_repeated = false;
  };

  void send(std::uint64_t id) {
    auto& x = calls_.at(id);
    x.sent =
      connections_.send(request_of(x.what), x.deadline, x.what.is_long_poll,
                        [this, id, token = login_.token()](const result<http_response>& got) {
                          on_response(id, token, got);
                        });
  }

  http_request request_of(const http_call& x) const {
    auto& options = io_.options;
    auto fields = x.parameters;
    http_request request{target_, options.context_path + x.path, {}, x.method, x.headers};
    request.headers.emplace_back("User-Agent", user_agent);
    if (!options.access_key.empty())
      sign(x, fields, request.headers);
    // Not in the URL, which servers and proxies write to their logs.
    if (!login_.token().empty())
      request.headers.emplace_back("Authorization", "Bearer " + login_.token());
    if (!options.app_name.empty())
      request.headers.emplace_back("Client-AppName", options.app_name);
    bool has_body = (x.method == "POST" || x.method == "PUT") && !is_about_services(x);
    auto form = form_of(fields);
    if (has_body)
      request.form = std::move(form);
    else if (!form.empty())
      request.path += '?' + form;
    return request;
  }

  void sign(const http_call& x, http_call::fields& fields, http_call::fields& headers) const {
    auto& options = io_.options;
    auto time = std::chrono::system_clock::now();
    if (x.path.starts_with("/v1/cs/"))
      for (auto& each : config_signature(value_of(fields, "tenant"), value_of(fields, "group"),
                                         options.access_key, options.secret_key, time))
        headers.push_back(std::move(each));
    else
      for (auto& each : naming_signature(value_of(fields, "serviceName"), options.access_key,
                                         options.secret_key, time))
        fields.push_back(std::move(each));
  }

  void on_response(std::uint64_t id, const std::string& used_token,
                   const result<http_response>& got) {
    auto& x = calls_.at(id);
    bool has_new_token = login_.token() != used_token;
    if (!is_denied(got) || x.is_repeated || !(has_new_token || login_.may_renew()))
      return finish(id, got);
    x.is_repeated = true;
    if (has_new_token)
      return send(id);
    login_.renew(address_, alive_.guard([this, id, got](const error& problem) {
      if (!calls_.count(id))
        return;
      if (problem)
        finish(id, got);
      else
        send(id);
    }));
  }

  void finish(std::uint64_t id, const result<http_response>& got) {
    calls_.extract(id).mapped().done(got);
  }

  const io_context io_;
  login& login_;
  const std::string address_;
  const stream_target target_;
  const datagram_socket::respond receive_;
  std::minstd_rand random_{std::random_device{}()};
  std::map<std::uint64_t, pending> calls_;
  std::uint64_t last_id_ = 0;
  http_connections connections_;
  /// Exists once there is a subscription.
  std::unique_ptr<datagram_socket> datagrams_;
  alive alive_;
};

/// Belongs to a link, and outlives it until none of its functions is running any more.
class server_connection {
public:
  server_connection(const io_context& io, login& login, const std::string& address,
                    const std::optional<stream_target>& target, link_events& events)
    : server_(io, login, address, target.value_or(stream_target()),
              [this](std::string_view x) { return session_.receive_datagram(x); }),
      session_(server_, address, events) {
    if (!target) {
      io.loop.soon(alive_.guard([this, address] {
        session_.end({error_code::invalid_argument, address + " is not a valid address"});
      }));
      return;
    }
    // The server may need no login. Otherwise, it refuses calls, and the client logs in again.
    login.require(address, alive_.guard([this](const error&) { session_.start(); }));
  }

  http_session& session() { return session_; }

  void leave(std::function<void()> done) {
    auto calls = session_.farewell();
    session_.close();
    if (calls.empty()) {
      last_ = server_.at(server_.now(), std::move(done));
      return;
    }
    auto left = std::make_shared<std::size_t>(calls.size());
    for (auto& x : calls)
      server_.call(std::move(x), server_.now() + std::chrono::seconds(3),
                   [left, done](const result<http_response>&) {
                     if (--*left == 0)
                       done();
                   });
  }

private:
  reached_server server_;
  http_session session_;
  std::shared_ptr<void> last_;
  alive alive_;
};

class connected_link final : public http_link {
public:
  connected_link(poll_loop& loop, std::shared_ptr<server_connection> connection)
    : loop_(loop), connection_(std::move(connection)) {}

  ~connected_link() override {
    connection_->session().close();
    loop_.soon([connection = connection_] {}); // one of its functions may be running
  }

  void send(request x, milliseconds patience, std::function<void(answer)> done) override {
    connection_->session().send(x, patience, std::move(done));
  }

  void leave(std::function<void()> done) override { connection_->leave(std::move(done)); }

private:
  poll_loop& loop_;
  const std::shared_ptr<server_connection> connection_;
};

} // namespace

std::unique_ptr<http_link> open_http_link(const io_context& io, const server_list& servers,
                                          login& login, const std::string& server,
                                          link_events& events) {
  return std::make_unique<connected_link>(
    io.loop,
    std::make_shared<server_connection>(io, login, server, servers.http_of(server), events));
}

} // namespace nacre::sdk
