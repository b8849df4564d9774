#include "outbound/nacos/asio_nacos_network.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <deque>
#include <optional>

#include <boost/asio/post.hpp>

#include "net/http_client.hpp"
#include "outbound/nacos/grpc_connection.hpp"
#include "outbound/nacos/http_connection.hpp"
#include "protocol/bridge/bridge_state.hpp"
#include "protocol/bridge/server_url.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

namespace net = boost::asio;
using std::chrono::steady_clock;
using namespace std::chrono_literals;

constexpr std::chrono::milliseconds page_patience = 30s;
constexpr std::chrono::milliseconds version_patience = 5s;
constexpr std::chrono::milliseconds login_patience = 20s;
/// After a login was refused.
constexpr auto login_interval = 10s;

/// The first release of Nacos whose gRPC can register several instances at once.
constexpr std::array first_with_batches = {2, 1, 1};

/// The login of Nacos 3, and that of older versions.
constexpr const char* login_paths[] = {"/v3/auth/user/login", "/v1/auth/users/login"};

/// The version that a server reports, as numbers. Empty if it reports none, like Nacos 3.
std::vector<int> version_in(const nacos_page& x) {
  json_answer document(x.status == 200 ? x.body : "");
  std::vector<int> parts;
  for (auto part : split(document.root()["version"].string().value_or(""), '.'))
    parts.push_back(parse_int32(part).value_or(0));
  return parts;
}

nacos_api api_of(const std::vector<int>& version) {
  if (version.empty() || version[0] > 2)
    return nacos_api::v3;
  bool is_early = std::ranges::lexicographical_compare(version, first_with_batches);
  return !is_early ? nacos_api::v2 : version[0] == 2 ? nacos_api::v2_0 : nacos_api::v1;
}

/// A connection whose protocol depends on the version of its server.
class chosen_connection final : public nacos_connection {
public:
  /// Used on the I/O thread.
  struct choice {
    std::shared_ptr<nacos_connection> connection;
    bool is_dropped = false;
  };

  explicit chosen_connection(net::io_context& io) : io_(io) {}
  ~chosen_connection() override {
    net::post(io_, [x = made] {
      x->is_dropped = true;
      x->connection = nullptr;
    });
  }
  void send(std::string type, std::string body, std::function<void(nacos_answer)> done) override {
    net::post(io_, [x = made, type = std::move(type), body = std::move(body),
                    done = std::move(done)]() mutable {
      x->connection->send(std::move(type), std::move(body), std::move(done));
    });
  }

  const std::shared_ptr<choice> made = std::make_shared<choice>();

private:
  net::io_context& io_;
};

/// The servers of one link. Its private functions run on the I/O thread.
class cluster final : public nacos_cluster, public std::enable_shared_from_this<cluster> {
public:
  cluster(net::io_context& io, const bridge_link& settings, std::function<std::string()> own_store)
    : io_(io), settings_(settings), own_store_(std::move(own_store)) {
    for (auto& x : settings.servers)
      servers_.push_back(parse_server_url(x).value_or(server_url()));
  }

  std::shared_ptr<nacos_connection> connect(std::size_t server,
                                            std::shared_ptr<nacos_listener> listener) override {
    auto result = std::make_shared<chosen_connection>(io_);
    net::post(io_, [self = shared_from_this(), server, listener, made = result->made] {
      self->log_in(server, 0);
      self->ask_version(server, [=](const nacos_page& x) {
        if (made->is_dropped)
          return;
        if (x.problem.empty())
          made->connection = self->open(server, version_in(x), listener);
        else
          listener->on_closed(self->servers_[server].host + ": " + x.problem);
      });
    });
    return result;
  }

  void get(std::size_t server, nacos_query_for query,
           std::function<void(nacos_page)> done) override {
    net::post(io_, [self = shared_from_this(), server, query = std::move(query),
                    done = std::move(done)]() mutable {
      // The version comes first, because it shows soonest that a server doesn't respond.
      self->find_api(server, [=](const nacos_page& failed, nacos_api api) mutable {
        if (!failed.problem.empty())
          return done(failed);
        auto asked = query(api);
        http_query request{"GET", asked.path};
        request.fields = std::move(asked.parameters);
        auto take = [=, path = asked.path](nacos_page x) {
          x.api = api;
          x.path = path;
          x.token = self->token_;
          done(std::move(x));
        };
        if (asked.is_anonymous)
          return self->send(server, std::move(request), version_patience, take);
        self->after_login(server, [=] { self->request(server, request, page_patience, take); });
      });
    });
  }

private:
  // --- versions ---

  void ask_version(std::size_t server, std::function<void(const nacos_page&)> done) {
    send(server, {"GET", "/v1/console/server/state"}, version_patience,
         [self = shared_from_this(), server, done](const nacos_page& x) {
           if (x.problem.empty() && x.status < 500 && version_in(x).empty())
             self->confirm_nacos3(server, done);
           else
             done(self->unless_own(unless_starting(x)));
         });
  }

  /// The addresses of Nacos point at nacre after a migration. Copies would keep themselves alive.
  nacos_page unless_own(nacos_page x) {
    auto own = own_store_();
    if (!own.empty() && json_answer(x.body).root()["nacre_store"].string() == own) {
      x.problem = "it is a node of this cluster. Remove the bridge";
      api_ = {};
    }
    return x;
  }

  /// Nacos 3 lacks the call for the version, but so do other servers and some proxies.
  void confirm_nacos3(std::size_t server, const std::function<void(const nacos_page&)>& done) {
    send(server, {"GET", "/v3/admin/core/state"}, version_patience, [done](nacos_page x) {
      if (x.status == 404)
        x.problem = "its version is unknown: /v1/console/server/state and /v3/admin/core/state are "
                    "not found. Check the path and any proxy; r-nacos is not supported";
      x.body.clear();
      done(unless_starting(x));
    });
  }

  static nacos_page unless_starting(nacos_page x) {
    if (x.status >= 500)
      x.problem = "it is not ready, status " + std::to_string(x.status);
    return x;
  }

  /// Calls `use` with a problem, or with the generation of the API.
  void find_api(std::size_t server, std::function<void(const nacos_page&, nacos_api)> use) {
    if (api_)
      return use({}, *api_);
    ask_version(server, [self = shared_from_this(), use = std::move(use)](const nacos_page& x) {
      if (x.problem.empty())
        self->api_ = api_of(version_in(x));

      use(x, self->api_.value_or(nacos_api::v2));
    });
  }

  std::shared_ptr<nacos_connection> open(std::size_t server, const std::vector<int>& version,
                                         std::shared_ptr<nacos_listener> listener) {
    auto& to = servers_[server];
    if (api_of(version) >= nacos_api::v2)
      return open_grpc_connection(
        io_, to, tls_for(to), [self = shared_from_this()] { return self->current_token(); },
        std::move(listener));
    auto call = [self = shared_from_this(), server](http_query query, auto patience, auto done) {
      self->after_login(server, [=]() mutable {
        self->request(server, std::move(query), patience, std::move(done));
      });
    };
    return open_http_connection(io_, join_host_port(to.host, to.port), call, std::move(listener));
  }

  tls_settings tls_for(const server_url& x) const {
    return client_tls_settings(x.uses_tls, settings_.ca_file, settings_.certificate_file,
                               settings_.key_file);
  }

  void send(std::size_t server, http_query query, std::chrono::milliseconds patience,
            std::function<void(nacos_page)> done) {
    auto& to = servers_.at(server);
    query.target = to.context_path + query.target;
    http_start(io_, {to.host, to.port, tls_for(to)}, query, patience,
               [done = std::move(done)](const std::string& problem, http_answer x) {
                 done({problem, x.status, std::move(x.body)});
               });
  }

  void request(std::size_t server, http_query query, std::chrono::milliseconds patience,
               std::function<void(nacos_page)> done) {
    if (!token_.empty())
      query.authorization = "Bearer " + token_;
    send(server, std::move(query), patience,
         [self = shared_from_this(), done = std::move(done)](nacos_page x) {
           if (x.status == 401 || x.status == 403) {
             self->expiry_ = {}; // the next request logs in again
             x.problem = self->missing_login();
           }
           // Nacos itself answers with a code if only the thing is missing.
           if (x.status == 410 || (x.status == 404 && !x.body.contains("\"code\"")))
             self->api_ = {}; // Nacos may have been upgraded
           done(std::move(x));
         });
  }

  // --- login ---

  /// Why requests have no valid login. Empty if they should have one.
  std::string missing_login() const {
    if (settings_.username.empty())
      return "Nacos requires a login: pass a user with --user";
    return is_login_refused_ ? "Nacos refuses the name or the password of " + settings_.username
                             : login_problem_;
  }

  std::string current_token() {
    if (!settings_.username.empty() && steady_clock::now() >= expiry_)
      log_in(0, 0);
    return token_;
  }

  /// Calls `next` once there is a login, or none can be had.
  void after_login(std::size_t server, std::function<void()> next) {
    if (settings_.username.empty() || steady_clock::now() < std::max(expiry_, next_login_))
      return next();
    waiting_.push_back(std::move(next));
    log_in(server, 0);
  }

  void log_in(std::size_t server, std::size_t path) {
    auto now = steady_clock::now();
    bool is_needed = !settings_.username.empty() && now >= expiry_;
    if (path == 0 && (!is_needed || is_logging_in_ || now < next_login_))
      return;
    is_logging_in_ = true;
    http_query query{"POST", login_paths[path]};
    query.fields = {{"username", settings_.username}, {"password", settings_.password}};
    send(server, std::move(query), login_patience,
         [self = shared_from_this(), server, path](const nacos_page& x) {
           bool is_refused = !self->take_token(x) && x.problem.empty();
           if (is_refused && path + 1 < std::size(login_paths))
             return self->log_in(server, path + 1);
           self->is_login_refused_ = is_refused;
           self->login_problem_ = x.problem.empty() ? "" : "the login has failed: " + x.problem;
           self->end_login();
         });
  }

  bool take_token(const nacos_page& x) {
    json_answer document(x.body);
    auto token = document.root()["accessToken"].string().value_or("");
    if (x.status != 200 || token.empty())
      return false;
    token_ = token;
    constexpr double usual_seconds = 18'000;
    auto seconds =
      std::clamp(document.root()["tokenTtl"].number().value_or(usual_seconds), 1.0, 1e7);
    // Renew it before it expires.
    expiry_ =
      steady_clock::now() + std::chrono::milliseconds(static_cast<std::int64_t>(seconds * 800));
    return true;
  }

  void end_login() {
    is_logging_in_ = false;
    next_login_ = steady_clock::now() + (login_problem_.empty() ? login_interval : 0s);
    for (auto& next : std::exchange(waiting_, {}))
      next();
  }

  net::io_context& io_;
  const bridge_link settings_;
  const std::function<std::string()> own_store_;
  std::vector<server_url> servers_;
  /// Nothing until a server has reported its version.
  std::optional<nacos_api> api_;
  std::string token_;
  /// Why the last login got no answer. Empty if it got one.
  std::string login_problem_;
  bool is_login_refused_ = false;
  steady_clock::time_point expiry_{};
  steady_clock::time_point next_login_{};
  bool is_logging_in_ = false;
  std::deque<std::function<void()>> waiting_;
};

} // namespace

std::shared_ptr<nacos_cluster> asio_nacos_network::open(const bridge_link& settings) {
  return std::make_shared<cluster>(io_, settings, own_store_);
}

} // namespace nacre
