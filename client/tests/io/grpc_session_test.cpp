// The session without sockets: a server in memory gets its bytes, and time passes when told.
#include "session/grpc_session.hpp"

#include <doctest/doctest.h>

#include "core/mistakes.hpp"
#include "tests/io/scripted_server.hpp"

TEST_SUITE_BEGIN("grpc session");

using namespace nacre;
using namespace nacre::sdk;
using namespace nacre::sdk::test;
using namespace std::chrono_literals;

namespace {

struct connected : session_events {
  explicit connected(scripted_server::script script = scripted_server::usual_answer)
    : server(std::move(script)) {
    settle();
  }

  void settle() {
    for (bool moves = true; moves;) {
      std::string out;
      session->collect(out, 1'000'000);
      server.receive(out);
      auto back = server.collect();
      session->receive(back, now);
      moves = !out.empty() || !back.empty();
    }
  }

  void pass(milliseconds time) {
    for (auto end = now + time; now < end; now += 10ms) {
      session->check(now);
      settle();
    }
  }

  answer ask(const std::string& type, milliseconds patience = 3s) {
    std::optional<answer> got;
    session->send({type, "{}"}, {{"accessToken", "secret"}}, now + patience,
                  [&](answer x) { got = std::move(x); });
    CHECK(!got);
    settle();
    if (!got)
      pass(patience + 20ms);
    REQUIRE(got);
    return *got;
  }

  void on_open(bool takes_batches) override { opened = takes_batches; }
  void on_push(const std::string& type, const std::string& body) override {
    pushes.push_back({type, body});
  }
  void on_move(const std::string& recommended) override { moved = recommended; }
  void on_over(const error& why) override {
    CHECK(!over);
    over = why;
  }
  void on_output() override {}

  std::vector<std::string> types() const {
    std::vector<std::string> all;
    for (auto& x : server.received)
      all.push_back(x.type);
    return all;
  }

  sdk::steady_time now{1h};
  scripted_server server;
  std::optional<bool> opened;
  std::vector<message> pushes;
  std::optional<std::string> moved;
  std::optional<error> over;
  std::unique_ptr<grpc_session> session = std::make_unique<grpc_session>(
    session_options{
      "10.0.0.1:8848", {"10.0.0.1:9848", "test"}, "Test:v1", "shop", "app", "10.0.0.5"},
    *this, now);
};

using texts = std::vector<std::string>;

/// Answers like Nacos, except for one type.
scripted_server::script except(const std::string& type, std::optional<message> answer) {
  return
    [=](const message& x) { return x.type == type ? answer : scripted_server::usual_answer(x); };
}

} // namespace

TEST_CASE("a client introduces itself in the order of existing clients") {
  connected to;
  CHECK(to.opened == true);
  CHECK(to.types() == texts{"ServerCheckRequest", "ConnectionSetupRequest"});
  CHECK(to.server.received[1].body
        == R"({"headers":{},"clientVersion":"Test:v1","tenant":"shop","labels":{"source":"sdk",)"
           R"("module":"naming","AppName":"app","tls.enable":"false"},"abilityTable":{},)"
           R"("module":"internal"})");
}

TEST_CASE("servers that don't acknowledge the setup get time for it") {
  bool knows_batches = true;
  SUBCASE("with batches") {}
  SUBCASE("without batches") { knows_batches = false; }
  connected to([&](const message& x) -> std::optional<message> {
    if (x.type == "ServerCheckRequest")
      return message{"ServerCheckResponse", R"({"resultCode":200,"connectionId":"1"})"};
    if (x.type == "ConnectionSetupRequest")
      return std::nullopt;
    return scripted_server::error_response(knows_batches ? 500 : 302, "RequestHandler Not Found");
  });
  to.pass(90ms);
  CHECK(!to.opened);
  to.pass(20ms);
  CHECK(to.opened == knows_batches);
  CHECK(to.types()
        == texts{"ServerCheckRequest", "ConnectionSetupRequest", "BatchInstanceRequest"});
}

TEST_CASE("a server that does not speak HTTP/2 is given up") {
  connected to;
  SUBCASE("HTTP/1") {
    grpc_session session({"a"}, to, to.now);
    session.receive("HTTP/1.1 400 Bad Request\r\n\r\n", to.now);
    REQUIRE(to.over);
    CHECK(to.over->message == "a: does not speak gRPC, or requires TLS");
  }
  SUBCASE("broken HTTP/2") {
    to.session->receive(std::string(9, '\xff'), to.now);
    to.settle();
    REQUIRE(to.over);
    CHECK(to.over->code == error_code::unavailable);
  }
}

TEST_CASE("a server that is starting, silent or something else is given up") {
  SUBCASE("starting") {
    connected to(except("ServerCheckRequest", scripted_server::error_response(300, "starting")));
    REQUIRE(to.over);
    CHECK(to.over->code == error_code::unavailable);
    CHECK(to.over->message == "10.0.0.1:8848: starting (300)");
  }
  SUBCASE("silent") {
    connected to([](auto&) { return std::nullopt; });
    to.pass(2990ms);
    CHECK(!to.over);
    to.pass(20ms);
    REQUIRE(to.over);
    CHECK(to.over->code == error_code::timeout);
  }
  SUBCASE("without the promised acknowledgement") {
    connected to(except("ConnectionSetupRequest", std::nullopt));
    to.pass(4990ms);
    CHECK(!to.over);
    to.pass(20ms);
    REQUIRE(to.over);
    CHECK(to.over->code == error_code::timeout);
  }
  SUBCASE("another gRPC server") {
    connected to(except("ServerCheckRequest", message{"", "no JSON"}));
    REQUIRE(to.over);
    CHECK(to.over->code == error_code::server_error);
  }
}

TEST_CASE("requests carry the login and return the server's answer") {
  connected to([](const message& x) -> std::optional<message> {
    if (x.type == "A")
      return message{"AResponse", R"({"resultCode":500,"errorCode":403,"message":"no \"right\""})"};
    if (x.type == "B")
      return message{"ConfigQueryResponse", R"({"resultCode":500,"errorCode":300})"};
    return x.type == "C" ? std::nullopt : scripted_server::usual_answer(x);
  });
  auto good = to.ask("InstanceRequest");
  CHECK(!good.problem);
  CHECK(good.type == "InstanceResponse");
  CHECK(good.body == scripted_server::good);
  CHECK(to.server.received.back().headers.at("accessToken") == "secret");
  auto refused = to.ask("A");
  CHECK(refused.problem.code == error_code::access_denied);
  CHECK(refused.problem.message == R"(10.0.0.1:8848: no "right" (403))");
  CHECK(refused.server_code == 403);
  CHECK(to.ask("B").problem.code == error_code::server_error);
  CHECK(to.ask("C", 500ms).problem.code == error_code::timeout);
  CHECK(!to.over);
}

TEST_CASE("a server that doesn't know the connection is left") {
  connected to(except("A", scripted_server::error_response(301, "Connection is unregistered.")));
  CHECK(to.ask("A").problem.code == error_code::unavailable);
  CHECK(to.over);
}

TEST_CASE("requests of the server are acknowledged") {
  connected to;
  to.server.received.clear();
  to.server.push("ClientDetectionRequest", R"({"headers":{},"requestId":"7"})");
  to.server.push("NotifySubscriberRequest", R"({"requestId":"8","serviceInfo":{"a":["}"]}})");
  to.server.push("ConnectResetRequest",
                 R"({"requestId":"9","serverIp":"10.0.0.2","serverPort":"80"})");
  to.server.push("NewRequest", R"({"requestId":"10"})");
  to.settle();
  CHECK(to.types()
        == texts{"ClientDetectionResponse", "NotifySubscriberResponse", "ConnectResetResponse"});
  CHECK(to.server.received[1].body
        == R"({"resultCode":200,"errorCode":0,"success":true,"requestId":"8"})");
  REQUIRE(to.pushes.size() == 1);
  CHECK(to.pushes[0].body == R"({"requestId":"8","serviceInfo":{"a":["}"]}})");
  CHECK(to.moved == "10.0.0.2:80");
  to.server.push("ConnectResetRequest", R"({"requestId":"11"})");
  to.settle();
  CHECK(to.moved == "");
}

TEST_CASE("the third unreadable message in a row ends the session") {
  connected to;
  for (int i = 0; i < 3; ++i) {
    to.server.push_bytes(i % 2 ? "\x13" : "garbage");
    to.server.push("ClientDetectionRequest", "{}");
    to.settle();
    CHECK(!to.over);
  }
  to.server.push_bytes("\xff\xff");
  to.server.push("NotifySubscriberRequest", "{\"a\":");
  to.server.push("NotifySubscriberRequest", "");
  to.settle();
  REQUIRE(to.over);
  CHECK(to.over->code == error_code::server_error);
}

TEST_CASE("all requests are answered when the session ends") {
  connected to(except("A", std::nullopt));
  std::vector<error_code> got;
  for (int i = 0; i < 3; ++i)
    to.session->send({"A", "{}"}, {}, to.now + 3s, [&](const answer& x) {
      CHECK(!to.over);
      CHECK(to.session->is_over());
      got.push_back(x.problem.code);
    });
  to.settle();
  auto expected = std::vector(3, error_code::unavailable);
  SUBCASE("by the server") {
    to.server.end_stream();
    to.settle();
    CHECK(to.over->message == "10.0.0.1:8848: the server is stopping");
  }
  SUBCASE("by the network") { to.session->end({error_code::unavailable, "reset"}); }
  SUBCASE("by its user, who wants no answers") {
    to.session.reset();
    expected.clear();
  }
  CHECK(got == expected);
}

TEST_CASE("large messages arrive, and too large ones fail") {
  std::size_t size = 6 * 10 * 1024 * 1024; // the largest configuration, with each byte escaped
  connected to([&](const message& x) {
    auto answer = scripted_server::usual_answer(x);
    if (x.type == "A")
      answer->body = R"({"resultCode":200,"a":")" + std::string(size, 'x') + "\"}";
    return answer;
  });
  CHECK(to.ask("A").body.size() > size);
  size = 70'000'000;
  CHECK(to.ask("A").problem.code == error_code::server_error);
  CHECK(!to.over);
}

TEST_CASE("only the simple members of a message are read") {
  message_fields x(R"( { "a" : 1 , "b\"": "}\u4e2d", "c":{"d":["]",{}]},"e":true,"f":null } )");
  CHECK(x.is_object());
  CHECK(x.integer("a") == 1);
  CHECK(x.text("b\\\"") == "}中");
  CHECK(!x.text("c"));
  CHECK(!x.text("d"));
  CHECK(x.is_true("e"));
  CHECK(!x.text("f"));
  CHECK(message_fields("{}").is_object());
  for (auto bad :
       {"", "[]", "{", "{\"a\"}", "{\"a\":}", "{\"a\":1,}", "{} x", "{\"a\":[}", "{\"a\":\"}"})
    CHECK_MESSAGE(!message_fields(bad).is_object(), bad);
}

TEST_CASE("the session is over if the server ends its half of the stream, and nothing else") {
  connected to;
  to.server.end_stream();
  auto frames = to.server.collect();
  // The first frame has the trailers. Unlike this server, Nacos doesn't reset the stream.
  constexpr std::size_t head_bytes = 9;
  to.session->receive(frames.substr(0, head_bytes + static_cast<unsigned char>(frames.at(2))),
                      to.now);
  REQUIRE(to.over);
  CHECK(to.over->message == "10.0.0.1:8848: the server is stopping");
}

TEST_CASE("a server without current configurations is asked later, but invalid names are not") {
  std::string type = "ConfigQueryResponse", text = "this node serves no configurations";
  bool is_wrong = false;
  SUBCASE("query") {}
  SUBCASE("listener") { type = "ConfigChangeBatchListenResponse"; }
  SUBCASE("invalid name") {
    text = "Param check invalid:Param 'dataId' is illegal";
    is_wrong = true;
  }
  connected to(except("A", message{type, scripted_server::error_response(400, text).body}));
  auto got = to.ask("A");
  CHECK(is_final_refusal(got) == is_wrong);
  CHECK(must_try_later(got) == !is_wrong);
  CHECK(!to.over);
}

TEST_CASE("requests are not late while large answers continue to arrive") {
  connected to([](const message& x) -> std::optional<message> {
    if (x.type == "A")
      return message{"AResponse", R"({"a":")" + std::string(50'000, 'x') + "\"}"};
    return x.type == "Dropped" ? std::nullopt : scripted_server::usual_answer(x);
  });
  std::vector<error_code> codes;
  for (auto type : {"A", "A", "Dropped"})
    to.session->send({type, "{}"}, {}, to.now + 3s,
                     [&](answer x) { codes.push_back(x.problem.code); });
  std::string out;
  to.session->collect(out, 1'000'000);
  to.server.receive(out);
  auto back = to.server.collect();
  auto expected = error_code::none;
  SUBCASE("completely") {}
  SUBCASE("until the connection stalls") {
    back.resize(40'000);
    expected = error_code::timeout;
  }
  constexpr std::size_t bytes_per_second = 5000;
  for (std::size_t at = 0; at < back.size(); at += bytes_per_second) {
    to.session->check(to.now += 1s);
    to.session->receive(std::string_view(back).substr(at, bytes_per_second), to.now);
  }
  CHECK(std::count(codes.begin(), codes.end(), error_code::timeout) == 0);
  to.session->check(to.now += 3s);
  CHECK(codes == std::vector{expected, expected, error_code::timeout});
}

TEST_CASE("pushes don't keep a dropped request waiting") {
  connected to(except("A", std::nullopt));
  error problem;
  to.session->send({"A", "{}"}, {}, to.now + 3s, [&](answer x) { problem = x.problem; });
  for (int second = 0; second < 4; ++second) {
    to.server.push("NotifySubscriberRequest", R"({"requestId":"8"})");
    to.pass(1s);
  }
  CHECK(problem.code == error_code::timeout);
}

TEST_SUITE_END();
