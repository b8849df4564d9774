// HTTP with real connections to servers on loopback.
#include <doctest/doctest.h>

#include "tests/io/connected_client.hpp"
#include "tests/io/loopback_server.hpp"
#include "tests/io/server_context.hpp"

TEST_SUITE_BEGIN("HTTP link");

using namespace nacre;
using namespace nacre::sdk;
using namespace nacre::sdk::test;
using namespace std::chrono_literals;
using nacre::test::scratch_files;
using nacre::test::tls_identity;

namespace {

/// Serves HTTP/1.1, and gRPC on the same port if it has that. Any thread.
class http_loopback {
public:
  /// Returns a response, or nothing for a good one. `silence` and `hang_up` are no responses.
  using script = std::function<std::optional<std::string>(const std::string& request)>;
  static constexpr const char* silence = "silence";
  static constexpr const char* hang_up = "hang up";

  explicit http_loopback(script answer = {}, SSL_CTX* tls = nullptr)
    : answer_(std::move(answer)), server([this](served_connection& x) { serve(x); }, tls) {}

  connection_options options(sdk::protocol protocol = protocol::http) const {
    auto x = options_for(server.address());
    x.protocol = protocol;
    return x;
  }

  std::size_t count(const std::string& start) {
    std::lock_guard guard(lock_);
    auto is_counted = [&](auto& x) { return x.starts_with(start); };
    return static_cast<std::size_t>(std::count_if(requests_.begin(), requests_.end(), is_counted));
  }

  std::string last() {
    std::lock_guard guard(lock_);
    return requests_.empty() ? "" : requests_.back();
  }

  /// Answers requests over gRPC.
  scripted_server::script grpc = {};
  std::atomic<bool> has_grpc = false;

private:
  void serve(served_connection& connection) {
    for (auto request = connection.read(); !request.empty(); request = connection.read()) {
      if (request.starts_with("PRI ")) {
        scripted_server session(grpc ? grpc : scripted_server::usual_answer);
        if (has_grpc)
          serve_grpc(connection, session, request);
        return;
      }
      std::optional<std::string> own;
      {
        std::lock_guard guard(lock_);
        requests_.push_back(request);
        own = answer_ ? answer_(request) : own;
      }
      if (own == hang_up)
        return;
      if (own != silence)
        connection.write(own.value_or(http_response_of(200, R"({"status":"UP"})")));
    }
  }

  const script answer_;
  std::mutex lock_;
  std::vector<std::string> requests_;

public:
  loopback_server server;
};

/// A server with a plain main port, and TLS on its gRPC port.
struct two_ports {
  two_ports() { encrypted->has_grpc = true; }

  /// With Java's option for TLS, which leaves `http://` alone.
  connection_options options() const {
    auto x = options_of_encrypted();
    x.servers = {"http://" + plain.server.address()};
    x.grpc_port_offset = encrypted->server.port - plain.server.port;
    return x;
  }

  /// Uses the encrypted port for both protocols.
  connection_options options_of_encrypted() const {
    auto x = encrypted->options(protocol::any);
    x.tls_by_default = true;
    x.tls_ca = files.write("ca.pem", authority.certificate());
    return x;
  }

  scratch_files files;
  tls_identity authority, identity{&authority};
  std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> context = server_context(files, identity);
  std::atomic<bool> refuses_https = false;
  http_loopback plain;
  std::unique_ptr<http_loopback> encrypted = std::make_unique<http_loopback>(
    [this](const std::string&) {
      return refuses_https ? std::optional<std::string>(http_loopback::hang_up) : std::nullopt;
    },
    context.get());
};

constexpr const char* list_request =
  R"({"namespace":"public","serviceName":"stock","groupName":"g"})";

} // namespace

TEST_CASE("a server with HTTP gets its requests on one connection") {
  http_loopback server;
  connected_client client(server.options());
  REQUIRE(client.opens());
  CHECK(client.opened->address == server.server.address());
  CHECK(client.opened->local_ip == "127.0.0.1");
  for (int i = 0; i < 5; ++i)
    CHECK(!client.ask("ConfigPublishRequest", R"({"dataId":"a&b","group":"g","content":"ü="})")
             .problem);
  CHECK(server.last().starts_with("POST /nacos/v1/cs/configs HTTP/1.1\r\n"));
  CHECK(server.last().ends_with("\r\n\r\ndataId=a%26b&group=g&content=%C3%BC%3D&type="));
  client.ask("ServiceQueryRequest", list_request);
  CHECK(server.last().starts_with("GET /nacos/v1/ns/instance/list?namespaceId=public&serviceName="
                                  "g%40%40stock&groupName=g&clusters=&healthyOnly=false HTTP"));
  CHECK(server.server.accepted == 1);
}

TEST_CASE("a connection that the server has closed since the last request is replaced") {
  http_loopback server([hung_up = false](const std::string& x) mutable {
    bool hangs_up = x.starts_with("DELETE") && !std::exchange(hung_up, true);
    return hangs_up ? std::optional<std::string>(http_loopback::hang_up) : std::nullopt;
  });
  connected_client client(server.options());
  REQUIRE(client.opens());
  auto got = client.ask("ConfigRemoveRequest");
  CHECK(!got.problem);
  CHECK(got.is_repeated);
  CHECK(server.count("DELETE") == 2);
  CHECK(server.server.accepted == 2);
  CHECK(!client.ask("ConfigRemoveRequest").is_repeated);
}

TEST_CASE("a call without a response ends in time, and others don't wait for it") {
  http_loopback server([](const std::string& x) {
    return x.starts_with("DELETE") ? std::optional<std::string>(http_loopback::silence)
                                   : std::nullopt;
  });
  connected_client client(server.options());
  REQUIRE(client.opens());
  CHECK(client.ask("ConfigRemoveRequest", "{}", 300ms).problem.code == error_code::timeout);
  CHECK(!client.ask("ConfigPublishRequest").problem);
  CHECK(!client.closed);
}

TEST_CASE("a server that only accepts connections is given up after 3 s") {
  http_loopback server([](const std::string&) { return http_loopback::silence; });
  connected_client client(server.options());
  CHECK(client.end().code == error_code::timeout);
}

TEST_CASE("responses that are no HTTP are errors") {
  http_loopback server([](const std::string& x) {
    return x.starts_with("DELETE") ? std::optional<std::string>("garbage\r\n\r\n") : std::nullopt;
  });
  connected_client client(server.options());
  REQUIRE(client.opens());
  CHECK(client.ask("ConfigRemoveRequest").problem.code == error_code::server_error);
  CHECK(!client.ask("ConfigPublishRequest").problem);
}

TEST_CASE("a refused connection ends the link") {
  auto server = std::make_unique<http_loopback>();
  auto address = server->server.address();
  connected_client client(server->options());
  REQUIRE(client.opens());
  server.reset();
  CHECK(client.ask("ConfigPublishRequest").problem.code == error_code::unavailable);
  CHECK(client.end().message == address + ": Connection refused");
  CHECK(client.ask("ConfigPublishRequest").problem.code == error_code::unavailable);
}

TEST_CASE("an expired token is replaced, and the call repeated once") {
  std::string token = "first";
  std::mutex lock;
  http_loopback server([&](const std::string& x) -> std::optional<std::string> {
    std::lock_guard guard(lock);
    if (x.starts_with("POST /nacos/v3/auth/"))
      return http_response_of(404, "");
    if (x.starts_with("POST /nacos/v1/auth/users/login "))
      return http_response_of(200, R"({"accessToken":")" + token + R"(","tokenTtl":18000})");
    if (x.find("\r\nAuthorization: Bearer " + token + "\r\n") == x.npos)
      return http_response_of(403, R"({"status":403,"message":"token expired!"})");
    return {};
  });
  auto options = server.options();
  options.username = "shop";
  connected_client client(options);
  REQUIRE(client.opens());
  CHECK(!client.ask("ConfigPublishRequest").problem);
  std::this_thread::sleep_for(5100ms); // the client logs in at most every 5 s
  {
    std::lock_guard guard(lock);
    token = "second";
  }
  CHECK(!client.ask("ConfigPublishRequest").problem);
  {
    std::lock_guard guard(lock);
    token = "third";
  }
  // Too early for another login.
  auto got = client.ask("ConfigPublishRequest");
  CHECK(got.problem.code == error_code::access_denied);
  CHECK(got.problem.message == server.server.address() + ": token expired! (HTTP status 403)");
  CHECK(server.count("POST /nacos/v1/auth") == 2);
  CHECK(!client.closed);
}

TEST_CASE("TLS encrypts HTTP") {
  scratch_files files;
  tls_identity authority, identity(&authority);
  auto context = server_context(files, identity);
  http_loopback server({}, context.get());
  auto options = server.options();
  options.tls = true;
  options.tls_ca = files.write("ca.pem", authority.certificate());
  connected_client client(options);
  REQUIRE(client.opens());
  CHECK(!client.ask("ConfigPublishRequest").problem);
}

TEST_CASE("HTTP is used if no server has gRPC, until one has it") {
  http_loopback server;
  connected_client client(server.options(protocol::any));
  CHECK(client.end().code == error_code::unavailable);
  client.reconnect();
  REQUIRE(client.opens());
  CHECK(server.count("GET /nacos/v1/ns/operator/metrics") == 1);
  REQUIRE(client.logged.size() == 1);
  CHECK(client.logged[0].find("because no server accepts gRPC") != std::string::npos);
  server.has_grpc = true;
  REQUIRE(client.wait([&] { return client.moved.has_value(); }));
  client.reconnect();
  REQUIRE(client.opens());
  auto calls = server.count("");
  CHECK(!client.ask("InstanceRequest").problem);
  CHECK(server.count("") == calls);
}

TEST_CASE("HTTP is used in a cluster that accepts no gRPC as long as it has nodes of version 1") {
  http_loopback server;
  server.has_grpc = true;
  server.grpc = [](const message& x) -> std::optional<message> {
    if (!x.type.starts_with("Instance"))
      return scripted_server::usual_answer(x);
    return scripted_server::error_response(
      500, "the nacos server is running with 1.X mode, can't accept gRPC request temporarily");
  };
  connected_client client(server.options(protocol::any));
  REQUIRE(client.opens());
  CHECK(client.ask("InstanceRequest").problem);
  client.end();
  client.reconnect();
  REQUIRE(client.opens());
  CHECK(server.count("GET /nacos/v1/ns/operator/metrics") == 1);
}

TEST_CASE("with gRPC alone, HTTP is not tried") {
  http_loopback server;
  connected_client client(server.options(protocol::grpc));
  for (int i = 0; i < 3; ++i) {
    client.end();
    client.reconnect();
  }
  client.end();
  CHECK(server.count("") == 0);
}

TEST_CASE("a failure of gRPC with TLS never leads to plain HTTP") {
  two_ports server;
  auto options = server.options();
  std::string cause;
  SUBCASE("an unknown authority") {
    options.tls_ca = server.files.write("other.pem", tls_identity().certificate());
    cause = "TLS: certificate";
  }
  SUBCASE("a closed port") {
    server.encrypted.reset();
    cause = "Connection refused";
  }
  SUBCASE("a cluster with nodes of version 1") {
    server.encrypted->grpc = [](const message&) {
      return scripted_server::error_response(500, "the nacos server is running with 1.X mode");
    };
    cause = "1.X mode";
  }
  connected_client client(options);
  for (int i = 0; i < 3; ++i) {
    REQUIRE(!client.opens());
    auto why = client.end().message;
    CHECK_MESSAGE(why.find(cause) != why.npos, why);
    client.reconnect();
  }
  client.end();
  CHECK(server.plain.server.accepted == 0);
}

TEST_CASE("with TLS only for gRPC, the user can still choose HTTP") {
  two_ports server;
  auto options = server.options();
  options.protocol = protocol::http;
  connected_client client(options);
  REQUIRE(client.opens());
  CHECK(!client.ask("ConfigPublishRequest").problem);
  CHECK(server.plain.count("POST /nacos/v1/cs/configs") == 1);
}

TEST_CASE("HTTPS is used if no server has gRPC with TLS") {
  two_ports server;
  server.encrypted->has_grpc = false;
  connected_client client(server.options_of_encrypted());
  CHECK(client.end().code == error_code::unavailable);
  client.reconnect();
  REQUIRE(client.opens());
  CHECK(!client.ask("ConfigPublishRequest").problem);
  CHECK(server.encrypted->count("POST /nacos/v1/cs/configs") == 1);
}

TEST_CASE("a server that may not use HTTP doesn't keep the others from returning to gRPC") {
  two_ports server;
  server.encrypted->has_grpc = false;
  server.refuses_https = true;
  auto options = server.options_of_encrypted();
  options.servers.push_back("http://" + server.plain.server.address());
  connected_client client(options);
  client.end();
  auto other = server.plain.server.address(), own = server.encrypted->server.address();
  for (auto& next : {other, other, own}) {
    client.reconnect(next);
    REQUIRE(!client.opens());
  }
  CHECK(server.encrypted->count("GET ") > 0);
  server.encrypted->has_grpc = true;
  client.reconnect(own);
  CHECK(client.opens());
  CHECK(server.plain.count("GET ") == 0);
}

TEST_CASE("persistent instances leave gRPC with TLS only for HTTPS") {
  two_ports server;
  server.encrypted->grpc = [](const message& x) {
    return x.type == "PersistentInstanceRequest"
             ? scripted_server::error_response(302, "RequestHandler Not Found")
             : scripted_server::usual_answer(x);
  };
  auto register_with = [](const connection_options& options) {
    connected_client client(options);
    REQUIRE(client.opens());
    return client
      .ask("PersistentInstanceRequest",
           R"({"type":"registerInstance","serviceName":"db","groupName":"G",)"
           R"("instance":{"ip":"10.0.0.1","port":80}})")
      .problem;
  };
  auto refusal = register_with(server.options());
  CHECK(refusal.code == error_code::invalid_argument);
  CHECK(refusal.message.find("only over HTTP, which is not encrypted") != std::string::npos);
  CHECK(server.plain.server.accepted == 0);

  CHECK(!register_with(server.options_of_encrypted()));
  CHECK(server.encrypted->count("POST /nacos/v1/ns/instance?") == 1);
}

TEST_CASE("persistent instances go over HTTP to servers that have no such request") {
  std::atomic<int> registrations = 0;
  loopback_server server(serve_both(
    [](const message& x) {
      return x.type == "PersistentInstanceRequest"
               ? scripted_server::error_response(302, "RequestHandler Not Found")
               : scripted_server::usual_answer(x);
    },
    [&](const std::string& x) {
      bool registers = x.starts_with("POST /nacos/v1/ns/instance?");
      registrations += registers;
      return http_response_of(200, registers ? "ok" : R"({"status":"UP"})");
    }));
  connected_client client(options_for(server.address()));
  REQUIRE(client.opens());
  auto body = R"({"type":"registerInstance","serviceName":"db","groupName":"G",)"
              R"("instance":{"ip":"10.0.0.1","port":80}})";
  CHECK(!client.ask("PersistentInstanceRequest", body).problem);
  CHECK(registrations == 1);
}

TEST_SUITE_END();
