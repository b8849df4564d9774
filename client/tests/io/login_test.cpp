// Logins and lists of servers, with servers on loopback.
#include <doctest/doctest.h>

#include "io/access_key.hpp"
#include "tests/io/connected_client.hpp"
#include "tests/io/loopback_server.hpp"

TEST_SUITE_BEGIN("login");

using namespace nacre;
using namespace nacre::sdk;
using namespace nacre::sdk::test;
using namespace std::chrono_literals;

namespace {

/// A server that accepts one token. Any thread.
struct guarded_server {
  std::string answer_http(const std::string& request) {
    std::lock_guard guard(lock);
    auto path = request.substr(5, request.find(' ', 5) - 5);
    logins.push_back(path);
    if (path == "/nacos/v3/auth/user/login" && v3_status != 200)
      return http_response_of(v3_status, R"({"path":")" + path + "\"}");
    if (refused_logins-- > 0 || !request.ends_with("\r\n\r\nusername=shop&password=a%26b"))
      return http_response_of(403, "user not found!");
    return http_response_of(200, R"({"accessToken":")" + token + R"(","tokenTtl":)"
                                   + std::to_string(lifetime_s) + R"(,"globalAdmin":false})");
  }

  std::optional<message> answer(const message& x) {
    std::lock_guard guard(lock);
    auto sent = x.headers.find("accessToken");
    bool needs_login = x.type.starts_with("Instance");
    if (needs_login && (sent == x.headers.end() || sent->second != token)) {
      ++refusals;
      return message{"InstanceResponse", R"({"resultCode":500,"errorCode":403,"message":"no"})"};
    }
    return scripted_server::usual_answer(x);
  }

  void set_token(const std::string& x) {
    std::lock_guard guard(lock);
    token = x;
  }

  std::mutex lock;
  /// The status that the login API of Nacos 3 returns.
  int v3_status = 200;
  int lifetime_s = 18'000;
  std::string token = "first";
  std::vector<std::string> logins;
  int refusals = 0;
  std::atomic<int> refused_logins = 0;
  loopback_server server{serve_both([this](const message& x) { return answer(x); },
                                    [this](const std::string& x) { return answer_http(x); })};

  connection_options options(const std::string& password = "a&b") const {
    auto x = options_for(server.address());
    x.username = "shop";
    x.password = password;
    return x;
  }
};

using texts = std::vector<std::string>;

} // namespace

TEST_CASE("clients log in with the path of version 3, then with that of earlier versions") {
  guarded_server server;
  texts expected{"/nacos/v3/auth/user/login", "/nacos/v1/auth/users/login"};
  SUBCASE("3.0") { expected.pop_back(); }
  SUBCASE("2.5") { server.v3_status = 404; }
  SUBCASE("3.1.0, which fails") { server.v3_status = 500; }
  SUBCASE("a gateway that refuses the path") { server.v3_status = 403; }
  connected_client client(server.options());
  REQUIRE(client.opens());
  CHECK(!client.ask("InstanceRequest").problem);
  CHECK(server.logins == expected);
}

TEST_CASE("a wrong password only matters to requests that need a login") {
  guarded_server server;
  connected_client client(server.options("wrong"));
  REQUIRE(client.opens());
  CHECK(!client.ask("ServiceQueryRequest").problem);
  auto why = client.ask("InstanceRequest").problem;
  CHECK(why.code == error_code::access_denied);
  CHECK(why.message == server.server.address() + " refuses the login of shop: user not found!");
}

TEST_CASE("a login that a starting server refuses is repeated within seconds") {
  guarded_server server;
  server.refused_logins = 1;
  connected_client client(server.options());
  REQUIRE(client.opens());
  auto is_accepted = [&] { return !client.ask("InstanceRequest").problem; };
  for (int i = 0; i < 100 && !is_accepted(); ++i)
    std::this_thread::sleep_for(200ms);
  CHECK(is_accepted());
}

TEST_CASE("without a working login, the client continues, because some servers need none") {
  loopback_server server(serve_both(scripted_server::usual_answer, [](const std::string&) {
    return http_response_of(502, "proxy");
  }));
  auto options = options_for(server.address());
  options.username = "shop";
  connected_client client(options);
  REQUIRE(client.opens());
  CHECK(client.logged == texts{"can't log in: " + server.address() + ": HTTP status 502"});
}

TEST_CASE("a refused token is replaced, and the request repeated once") {
  guarded_server server;
  connected_client client(server.options());
  REQUIRE(client.opens());
  std::this_thread::sleep_for(5100ms); // the client logs in at most every 5 s
  server.set_token("second");
  CHECK(!client.ask("InstanceRequest").problem);
  CHECK(server.refusals == 1);
  CHECK(server.logins.size() == 2);
  // Another refusal is not due to the token, or comes too early.
  server.set_token("third");
  auto got = client.ask("InstanceRequest");
  CHECK(got.problem.code == error_code::access_denied);
  CHECK(got.server_code == 403);
  CHECK(server.refusals == 2);
  CHECK(!client.closed);
}

TEST_CASE("tokens are renewed before they expire" * doctest::test_suite("timed")) {
  guarded_server server;
  server.lifetime_s = 1;
  connected_client client(server.options());
  REQUIRE(client.opens());
  std::this_thread::sleep_for(2s);
  std::lock_guard guard(server.lock);
  CHECK(server.logins.size() >= 2);
  CHECK(server.logins.size() <= 4);
}

TEST_CASE("a URL returns the servers, and is asked until it does") {
  std::atomic<int> requests = 0;
  loopback_server server(serve_both(scripted_server::usual_answer, [&](const std::string& x) {
    CHECK(x.starts_with("GET /nacos/serverlist?namespace=a HTTP/1.1\r\n"));
    return ++requests == 1
             ? http_response_of(503, "10.0.0.9")
             : http_response_of(200, "\r\n10.0.0.1\n10.0.0.2:80\r\n# no\n<html>\n10.0.0.1:8848\n");
  }));
  connected_client client(
    options_for("http://" + server.address() + "/nacos/serverlist?namespace=a"));
  texts known;
  for (int i = 0; i < 600 && known.empty(); ++i) {
    std::this_thread::sleep_for(100ms);
    client.run([&] { known = client.thread().outside().servers(); });
  }
  CHECK(known == texts{"10.0.0.1:8848", "10.0.0.2:80"});
  CHECK(requests == 2);
}

TEST_CASE("requests are signed with an access key") {
  CHECK(signature_of("foo", "foo") == "sputg0LPIDrWDLp2X2pdKQ6NJiI=");
  using headers = std::vector<std::pair<std::string, std::string>>;
  auto sign = [](const char* type, const char* body) {
    return signed_headers({type, body}, "id", "key", std::chrono::system_clock::time_point(5ms));
  };
  CHECK(
    sign("InstanceRequest", R"({"serviceName":"a","groupName":"g"})")
    == headers{{"ak", "id"}, {"data", "5@@g@@a"}, {"signature", signature_of("5@@g@@a", "key")}});
  auto of_config = [](const char* text) {
    return headers{
      {"Spas-AccessKey", "id"}, {"Timestamp", "5"}, {"Spas-Signature", signature_of(text, "key")}};
  };
  CHECK(sign("ConfigQueryRequest", R"({"tenant":"t","group":"g"})") == of_config("t+g+5"));
  CHECK(sign("ConfigQueryRequest", R"({"tenant":"","group":"g"})") == of_config("g+5"));
  CHECK(sign("ConfigBatchListenRequest", "{}") == of_config("5"));
}

TEST_CASE("addresses are read as users write them") {
  auto text = [](std::string_view x) {
    auto parsed = parse_server_address(x);
    return parsed ? parsed->text() + parsed->path : "";
  };
  CHECK(text("10.0.0.1") == "10.0.0.1:8848");
  CHECK(text(" nacos-1.nacos:80 ") == "nacos-1.nacos:80");
  CHECK(text("https://a/") == "a:8848");
  CHECK(text("https://a/b?c") == "a:443/b?c");
  CHECK(text("HTTP://a/b") == "a:80/b");
  CHECK(text("[::1]:80") == "[::1]:80");
  CHECK(text("fe80::1%eth0") == "[fe80::1%eth0]:8848");
  for (auto bad :
       {"", ":80", "a:", "a:0", "a:65536", "a b", "[::1", "[]", "a@b", "[::1]80", "http://"})
    CHECK_MESSAGE(text(bad) == "", bad);
}

TEST_SUITE_END();
