#include "outbound/identity/asio_identity_servers.hpp"

#include <optional>
#include <thread>
#include <utility>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>

#include "config/thread_name.hpp"
#include "net/connect.hpp"
#include "net/http_client.hpp"
#include "net/tls/trusting_context.hpp"
#include "outbound/identity/ldap_login.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

namespace asio = boost::asio;

constexpr std::uint64_t provider_answer_bytes_max = 1024 * 1024;

/// @param login as in `proxy_url`
std::string basic_authorization(const std::string& login) {
  if (login.empty())
    return {};
  std::string encoded; // `+` stands for a space only in forms
  for (char c : login)
    encoded += c == '+' ? "%2B" : std::string(1, c);
  return "Basic " + padded_base64(url_decoded(encoded).value_or(login));
}

/// Talks to a server on a connected socket, and blocks.
using ldap_work = std::function<ldap_answer(int socket, const service_url& server)>;

/// One login on one LDAP server. This connects and watches the deadline, and a worker runs libldap.
/// Its pending operations keep it alive.
class ldap_attempt : public std::enable_shared_from_this<ldap_attempt> {
public:
  ldap_attempt(asio::io_context& io, asio::thread_pool& workers, const access_options& opts,
               service_url server, ldap_work work, std::function<void(ldap_answer)> done)
    : io_(io),
      workers_(workers),
      opts_(opts),
      server_(std::move(server)),
      work_(std::move(work)),
      done_(std::move(done)),
      socket_(io),
      deadline_(io) {}

  void start() {
    connect_to_host(io_, server_.host, server_.port, opts_.ldap.timeout,
                    [self = shared_from_this()](connect_result x) { self->log_in(std::move(x)); });
  }

private:
  void log_in(connect_result x) {
    if (!x.problem.empty())
      return fail(x.problem);
    socket_ = std::move(x.socket);
    deadline_.expires_at(x.deadline);
    deadline_.async_wait([self = shared_from_this()](boost::system::error_code cancelled) {
      if (!cancelled)
        self->fail("no answer within " + std::to_string(self->opts_.ldap.timeout.count()) + " ms");
    });
    boost::system::error_code failed;
    socket_.set_option(asio::ip::tcp::no_delay(true), failed);
    if (socket_.native_non_blocking(false, failed); failed)
      return fail(failed.message());
    has_worker_ = true;
    asio::post(workers_, [self = shared_from_this(), socket = socket_.native_handle()] {
      auto answer = self->work_(socket, self->server_);
      asio::post(self->io_, [self, answer = std::move(answer)] { self->finish(answer); });
    });
  }

  void fail(std::string problem) { finish({ldap_answer::kind::failed, std::move(problem)}); }

  void finish(ldap_answer answer) {
    auto done = std::exchange(done_, nullptr);
    if (!done)
      return;
    deadline_.cancel();
    // The shutdown wakes the worker. Its descriptor must stay open until it returns.
    boost::system::error_code ignored;
    if (has_worker_)
      socket_.shutdown(asio::socket_base::shutdown_both, ignored);
    else
      socket_.close(ignored);
    if (answer.what == ldap_answer::kind::failed)
      answer.problem = join_host_port(server_.host, server_.port) + ": " + answer.problem;
    done(std::move(answer));
  }

  asio::io_context& io_;
  asio::thread_pool& workers_;
  const access_options& opts_;
  const service_url server_;
  const ldap_work work_;
  std::function<void(ldap_answer)> done_;
  asio::ip::tcp::socket socket_;
  asio::steady_timer deadline_;
  bool has_worker_ = false;
};

class asio_identity_servers final : public identity_servers {
public:
  explicit asio_identity_servers(access_options opts)
    : opts_(std::move(opts)),
      ldap_servers_(parse_ldap_urls(opts_.ldap.urls)),
      workers_(opts_.uses_ldap() ? ldap_requests_max : 1),
      thread_([this] {
        name_thread("nacre-identity");
        io_.run();
      }) {}

  ~asio_identity_servers() override {
    workers_.stop();
    workers_.join(); // first, because only the other thread ends requests that hang
    io_.stop();
    thread_.join();
  }

  void ask_ldap(std::string name, std::string password,
                std::function<void(ldap_answer)> done) override {
    start_ldap(
      [this, name = std::move(name), password = std::move(password)](int socket, auto& server) {
        return log_in_to_ldap(socket, server, opts_, name, password);
      },
      std::move(done));
  }

  void check_ldap(std::function<void(ldap_answer)> done) override {
    start_ldap(
      [this](int socket, auto& server) { return check_ldap_server(socket, server, opts_); },
      std::move(done));
  }

  void ask_provider(provider_request x, std::function<void(server_response)> done) override {
    asio::post(io_, [this, x = std::move(x), done = std::move(done)] { send(x, done); });
  }

private:
  void start_ldap(ldap_work work, std::function<void(ldap_answer)> done) {
    asio::post(io_, [this, work = std::move(work), done = std::move(done)] {
      try_ldap(preferred_, 1, work, done);
    });
  }

  /// Asks the next server if this one fails. @param tried the number of servers, including this one
  void try_ldap(std::size_t server, std::size_t tried, const ldap_work& work,
                const std::function<void(ldap_answer)>& done) {
    auto next = [=, this](ldap_answer answer) {
      if (answer.what != ldap_answer::kind::failed)
        preferred_ = server;
      else if (tried < ldap_servers_.size())
        return try_ldap((server + 1) % ldap_servers_.size(), tried + 1, work,
                        [done, earlier = answer.problem](ldap_answer later) {
                          if (later.what == ldap_answer::kind::failed)
                            later.problem.insert(0, earlier + "; ");
                          done(std::move(later));
                        });
      done(std::move(answer));
    };
    std::make_shared<ldap_attempt>(io_, workers_, opts_, ldap_servers_.at(server), work, next)
      ->start();
  }

  void send(const provider_request& x, const std::function<void(server_response)>& done) {
    auto url = parse_web_url(x.url);
    if (!url)
      return done({"the URL is invalid"});
    http_address to{url->host, url->port, client_tls_settings(url->uses_tls, opts_.trust_file)};
    if (auto proxy = parse_proxy_url(opts_.oidc.proxy))
      to.proxy = {proxy->server.host, proxy->server.port, basic_authorization(proxy->login)};
    http_query query{.method = x.form.empty() ? "GET" : "POST",
                     .target = url->target,
                     .authorization = x.authorization,
                     .fields = x.form,
                     .headers = {{"Accept", "application/json"}},
                     .text_bytes_max = provider_answer_bytes_max};
    http_start(io_, to, query, opts_.oidc.timeout,
               [done](const std::string& problem, http_answer answer) {
                 auto size = answer.body.size();
                 done({problem, answer.status, std::move(answer.body), size});
               });
  }

  const access_options opts_;
  const std::vector<service_url> ldap_servers_;
  /// The LDAP server that answered last. Only `thread_` uses it.
  std::size_t preferred_ = 0;
  asio::io_context io_;
  asio::executor_work_guard<asio::io_context::executor_type> keeps_running_{io_.get_executor()};
  asio::thread_pool workers_;
  std::thread thread_;
};

} // namespace

std::shared_ptr<identity_servers> start_identity_servers(const access_options& opts) {
  if (!opts.has_company_login())
    return nullptr;
  if (!opts.trust_file.empty()) // a wrong file stops the start, and not the first login
    trusting_context({}, client_tls_settings(true, opts.trust_file), false);
  return std::make_shared<asio_identity_servers>(opts);
}

} // namespace nacre
