#include "outbound/probe/asio_prober.hpp"

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <future>
#include <mutex>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <doctest/doctest.h>

#include "outbound/probe/refused_logins.hpp"
#include "protocol/access/mysql_login.hpp"
#include "tests/kit/not_judged.hpp"

TEST_SUITE_BEGIN("probe");

// Probes real sockets on loopback. The expected results are those of Nacos
// (`TcpHealthCheckProcessor`, `HttpHealthCheckProcessor`, `MysqlHealthCheckProcessor`).

using namespace nacre;
using namespace std::chrono_literals;

namespace {

namespace net = boost::asio;
using tcp = net::ip::tcp;
using boost::system::error_code;
using kind = probe_answer::kind;
using pace = probe_answer::pace;

/// How a target handles each connection.
struct script {
  /// Sent in this order: the first one when a client connects, each other one after a request.
  std::vector<std::string> says;
  /// Sent repeatedly after the last of them, until the client closes the connection.
  std::string for_ever = {};
  bool resets = false;
};

/// A target with its own thread. It records what it receives.
class target {
public:
  explicit target(script x, const char* ip = "127.0.0.1")
    : script_(std::move(x)),
      acceptor_(io_, tcp::endpoint(net::ip::make_address(ip), 0)),
      ip_(ip),
      port_(acceptor_.local_endpoint().port()) {
    do_accept();
    thread_ = std::thread([this] { io_.run(); });
  }

  ~target() {
    io_.stop();
    thread_.join();
  }

  const std::string& ip() const { return ip_; }
  std::uint16_t port() const { return port_; }
  int accepted() const { return accepted_; }

  std::string heard() {
    std::lock_guard lock(mutex_);
    return heard_;
  }

  /// Everything that the last connection sent before it was closed.
  std::string heard_to_end() {
    std::unique_lock lock(mutex_);
    closed_.wait_for(lock, 5s, [this] { return ended_ > 0; });
    return heard_;
  }

private:
  struct connection {
    explicit connection(tcp::socket x) : socket(std::move(x)) {}
    tcp::socket socket;
    std::size_t next = 0;
    std::array<char, 4096> buffer;
  };
  using connection_ptr = std::shared_ptr<connection>;

  void do_accept() {
    acceptor_.async_accept([this](error_code ec, tcp::socket socket) {
      if (ec)
        return;
      ++accepted_;
      if (script_.resets)
        socket.set_option(net::socket_base::linger(true, 0));
      else
        say(std::make_shared<connection>(std::move(socket)));
      do_accept();
    });
  }

  void say(connection_ptr x) {
    bool has_more = x->next < script_.says.size();
    if (!has_more && script_.for_ever.empty())
      return listen(std::move(x));
    auto& text = has_more ? script_.says[x->next++] : script_.for_ever;
    net::async_write(x->socket, net::buffer(text), [this, x](error_code ec, std::size_t) {
      bool goes_on = x->next == script_.says.size() && !script_.for_ever.empty();
      goes_on && !ec ? say(x) : listen(x);
    });
  }

  void listen(connection_ptr x) {
    auto& c = *x;
    c.socket.async_read_some(net::buffer(c.buffer),
                             [this, x = std::move(x)](error_code ec, std::size_t bytes) {
                               std::lock_guard lock(mutex_);
                               heard_.append(x->buffer.data(), bytes);
                               if (!ec)
                                 return say(x);
                               ++ended_;
                               closed_.notify_all();
                             });
  }

  script script_;
  net::io_context io_{1};
  tcp::acceptor acceptor_;
  std::string ip_;
  std::uint16_t port_;
  std::atomic<int> accepted_{0};
  std::mutex mutex_;
  std::condition_variable closed_;
  std::string heard_;
  int ended_ = 0;
  std::thread thread_;
};

/// A port that doesn't even accept connections, because its queue is full.
class deaf_target {
public:
  deaf_target() {
    acceptor_.open(tcp::v4());
    acceptor_.bind({net::ip::address_v4::loopback(), 0});
    acceptor_.listen(0);
    for (auto& x : queued_) {
      x.open(tcp::v4());
      x.non_blocking(true);
      // Asio would wait for the connection.
      auto here = acceptor_.local_endpoint();
      ::connect(x.native_handle(), here.data(), static_cast<socklen_t>(here.size()));
    }
  }
  std::uint16_t port() const { return acceptor_.local_endpoint().port(); }

private:
  net::io_context io_;
  tcp::acceptor acceptor_{io_};
  std::array<tcp::socket, 4> queued_{tcp::socket(io_), tcp::socket(io_), tcp::socket(io_),
                                     tcp::socket(io_)};
};

std::uint16_t closed_port() {
  net::io_context io;
  return tcp::acceptor(io, {net::ip::address_v4::loopback(), 0}).local_endpoint().port();
}

/// Collects results from any thread. Must outlive its prober.
class answer_box {
public:
  prober::listener listener() {
    return [this](std::vector<probe_answer> x) {
      std::lock_guard lock(mutex_);
      ++calls_;
      std::move(x.begin(), x.end(), std::back_inserter(answers_));
      came_.notify_all();
    };
  }

  std::vector<probe_answer> wait_for(std::size_t count) {
    std::unique_lock lock(mutex_);
    bool all = came_.wait_for(lock, 20s, [&] { return answers_.size() >= count; });
    CHECK(all);
    return answers_;
  }

  std::size_t calls() {
    std::lock_guard lock(mutex_);
    return calls_;
  }

private:
  std::mutex mutex_;
  std::condition_variable came_;
  std::vector<probe_answer> answers_;
  std::size_t calls_ = 0;
};

health_checker tcp_check() { return {}; }

health_checker http_check(std::string path = "", int expected = 200) {
  health_checker x;
  x.type = health_checker::kind::http;
  x.path = std::move(path);
  x.expected_response_code = expected;
  return x;
}

health_checker mysql_check(std::string command = "") {
  health_checker x;
  x.type = health_checker::kind::mysql;
  x.user = "watcher";
  x.password = "s3cret-word";
  x.command = std::move(command);
  return x;
}

probe_order order_of(std::uint64_t number, std::string ip, std::uint16_t port,
                     health_checker checker) {
  return {number, std::move(ip), port, std::make_shared<const health_checker>(std::move(checker))};
}

std::vector<probe_answer> ask(std::vector<probe_order> orders, std::size_t sockets_max = 1024) {
  answer_box box;
  asio_prober prober(sockets_max);
  auto count = orders.size();
  prober.probe(std::move(orders), box.listener());
  return box.wait_for(count);
}

probe_answer ask(const std::string& ip, std::uint16_t port, health_checker checker) {
  auto answers = ask({order_of(7, ip, port, std::move(checker))});
  REQUIRE(answers.size() == 1);
  CHECK(answers[0].number == 7);
  return answers[0];
}

probe_answer ask(const target& x, health_checker checker) {
  return ask(x.ip(), x.port(), std::move(checker));
}

void check_answer(const probe_answer& x, kind what, pace next, std::string_view why) {
  CHECK(x.what == what);
  CHECK(x.next == next);
  CHECK(x.why == why);
}

std::string http_head(std::string_view status) {
  return "HTTP/1.1 " + std::string(status) + "\r\nContent-Length: 2\r\n\r\nhi";
}

/// Sends this response after the request.
probe_answer ask_http(std::string answer, health_checker checker = http_check()) {
  target x({{"", std::move(answer)}});
  return ask(x, std::move(checker));
}

} // namespace

// --- TCP ---

TEST_CASE("an open port is healthy, and the connection is closed without sending anything") {
  target x({});
  check_answer(ask(x, tcp_check()), kind::ok, pace::measured, "connected");
  CHECK(x.heard_to_end() == "");
}

TEST_CASE("a closed port is refused, whatever the type of the check") {
  for (auto& checker : {tcp_check(), http_check(), mysql_check()})
    check_answer(ask("127.0.0.1", closed_port(), checker), kind::failed_for_sure, pace::slowest,
                 "refused");
}

TEST_CASE("a target that doesn't respond has 500 ms to accept the connection") {
  deaf_target x;
  std::vector<probe_order> orders;
  for (auto& checker : {tcp_check(), http_check(), mysql_check()})
    orders.push_back(order_of(orders.size(), "127.0.0.1", x.port(), checker));
  for (auto& answer : ask(std::move(orders))) {
    check_answer(answer, kind::failed, pace::slower, "no answer within 500 ms");
    CHECK(answer.took >= 500ms);
    CHECK(answer.took < 2s);
  }
}

TEST_CASE("a TCP port is open whether the target is silent, sends data or resets the connection") {
  for (const script& says : {script{}, script{{"220 hello\r\n"}}, script{{}, "x"}}) {
    target x(says);
    check_answer(ask(x, tcp_check()), kind::ok, pace::measured, "connected");
  }
  target resets({{}, "", true});
  auto answer =
    ask(resets, tcp_check()); // the reset may arrive before the prober sees the connection
  CHECK((answer.what == kind::ok || answer.next == pace::slowest));
}

TEST_CASE("IPv6 targets are probed like IPv4 targets") {
  std::optional<target> x;
  try {
    x.emplace(script{{"", http_head("200 OK")}}, "::1");
  } catch (const boost::system::system_error&) {
    return test::not_judged("probes of IPv6 targets: this machine has no IPv6");
  }
  check_answer(ask(*x, tcp_check()), kind::ok, pace::measured, "connected");
  check_answer(ask(*x, http_check()), kind::ok, pace::measured, "status 200");
  CHECK(x->heard().find("Host: [::1]:" + std::to_string(x->port()) + "\r\n") != std::string::npos);
}

TEST_CASE("only IP addresses are probed: no name is looked up") {
  target x({});
  for (auto ip : {"localhost", "", "127.1", "127.0.0.1 ", "::1%lo", "fe80::1%1", "[::1]", "1.2.3"})
    for (auto& checker : {tcp_check(), http_check(), mysql_check()}) {
      CAPTURE(ip);
      check_answer(ask(ip, x.port(), checker), kind::failed, pace::slowest, "no address");
    }
  check_answer(ask("127.0.0.1", 0, mysql_check()), kind::failed, pace::slowest, "no address");
  CHECK(x.accepted() == 0);
}

TEST_CASE("a name is looked up if that is requested") {
  auto unknown = std::string(64, 'n') + ".invalid"; // too long for a request to a name server
  auto answers = ask({{1, "localhost", 0, nullptr}, {2, unknown, 0, nullptr}});
  REQUIRE(answers.size() == 2);
  if (answers[0].number != 1)
    std::swap(answers[0], answers[1]);
  CHECK((answers[0].address == "127.0.0.1" || answers[0].address == "::1"));
  CHECK(answers[0].what == probe_answer::kind::ok);
  CHECK(answers[1].address == "");
  CHECK(answers[1].what == probe_answer::kind::failed);
}

TEST_CASE("an unreachable address is reported with the error text of the system") {
  auto answer = ask("255.255.255.255", 80, tcp_check());
  CHECK(answer.what == kind::failed);
  CHECK(answer.next == pace::slowest);
  CHECK(answer.why != "");
}

// --- HTTP ---

TEST_CASE("an HTTP check sends a plain GET request with the configured path and headers") {
  target x({{"", http_head("200 OK")}});
  auto checker = http_check("/health?a=1");
  checker.headers = "X-A: 1|X-B:b:c";
  check_answer(ask(x, checker), kind::ok, pace::measured, "status 200");
  CHECK(x.heard_to_end()
        == "GET /health?a=1 HTTP/1.1\r\nHost: 127.0.0.1:" + std::to_string(x.port())
             + "\r\nConnection: close\r\nX-A: 1\r\nX-B: b:c\r\nUser-Agent: VIPServer\r\n\r\n");
}

TEST_CASE("the status of the response decides whether the target is healthy") {
  check_answer(ask_http(http_head("200 OK")), kind::ok, pace::measured, "status 200");
  check_answer(ask_http(http_head("204 None"), http_check("/", 204)), kind::ok, pace::measured,
               "status 204");
  check_answer(ask_http(http_head("503 Busy"), http_check("/", 503)), kind::ok, pace::measured,
               "status 503");
  check_answer(ask_http(http_head("503 Busy")), kind::failed, pace::slower, "status 503");
  for (auto status : {"404 Not Found", "204 None", "301 Moved", "500 Error"})
    check_answer(ask_http(http_head(status)), kind::failed_for_sure, pace::slowest,
                 "status " + std::string(status, 3));
  check_answer(ask_http("HTTP/1.1 100 Continue\r\n\r\n" + http_head("200 OK")), kind::ok,
               pace::measured, "status 200");
}

TEST_CASE("redirects are not followed") {
  target elsewhere({{"", http_head("200 OK")}});
  auto location = "http://127.0.0.1:" + std::to_string(elsewhere.port()) + "/";
  check_answer(ask_http("HTTP/1.1 302 Found\r\nLocation: " + location + "\r\n\r\n"), kind::failed,
               pace::slower, "status 302");
  CHECK(elsewhere.accepted() == 0);
}

TEST_CASE("an HTTP target has 500 ms for its complete headers") {
  for (const script& says : {script{}, script{{"", "HTTP/1.1 200 OK\r\n"}}}) {
    target x(says);
    auto answer = ask(x, http_check());
    check_answer(answer, kind::failed, pace::slower, "no answer within 500 ms");
    CHECK(answer.took >= 500ms);
    CHECK(answer.took < 2s);
  }
}

TEST_CASE("endless headers are an error, and a body without an end is not read") {
  target head({{"HTTP/1.1 200 OK\r\nX: "}, std::string(64 * 1024, 'x')});
  check_answer(ask(head, http_check()), kind::failed, pace::slowest, "not HTTP");
  target body({{"HTTP/1.1 200 OK\r\n\r\n"}, std::string(64 * 1024, 'x')});
  check_answer(ask(body, http_check()), kind::ok, pace::measured, "status 200");
}

TEST_CASE("responses that are not HTTP, or have incomplete headers, are failures") {
  for (auto bytes : {"SSH-2.0-x\r\n", "HTTP/2 200\r\n\r\n", "\xff\x00", "HTTP/1.1 abc\r\n\r\n"})
    check_answer(ask_http(bytes), kind::failed, pace::slowest, "not HTTP");
  target resets({{}, "", true});
  auto answer = ask(resets, http_check());
  CHECK(answer.what == kind::failed);
  CHECK(answer.next == pace::slowest);
}

TEST_CASE("a path or header that would add a second request is not sent") {
  target x({{"", http_head("200 OK")}});
  auto headers = http_check();
  headers.headers = "a:b\r\nHost: other";
  for (auto& checker : {http_check("/ HTTP/1.1\r\n\r\nGET /other"), http_check("other"), headers})
    check_answer(ask(x, checker), kind::failed, pace::slowest, "its path or headers can't be sent");
  CHECK(x.accepted() == 0);
}

// --- MySQL ---

namespace {

std::string packet(int sequence, std::string_view body) {
  std::string x;
  for (int shift : {0, 8, 16})
    x += static_cast<char>(body.size() >> shift & 0xFF);
  x += static_cast<char>(sequence);
  return x.append(body);
}

using namespace std::string_literals;

const std::string challenge = "abcdefghijklmnopqrst";

std::string greeting(const std::string& plugin = "mysql_native_password", bool offers_tls = false) {
  auto body = "\x0a"
              "8.0.0\0\x01\0\0\0"s
              + challenge.substr(0, 8) + "\0"s + (offers_tls ? "\xff\xff"s : "\xff\xf7"s)
              + "\x21\x02\0\xff\x81\x15"s + std::string(10, '\0') + challenge.substr(8) + "\0"s
              + plugin + "\0"s;
  return packet(0, body);
}

const std::string okay = "\0\0\0\x02\0\0\0"s;

std::string error_packet(int sequence, int number, std::string_view text) {
  return packet(sequence, "\xff"s + static_cast<char>(number & 0xFF)
                            + static_cast<char>(number >> 8) + "#28000" + std::string(text));
}

std::string text_field(std::string_view text) {
  return static_cast<char>(text.size()) + std::string(text);
}

std::string column(int sequence, std::string_view name) {
  return packet(sequence, text_field("def") + text_field("") + text_field("") + text_field("")
                            + text_field(name) + text_field("")
                            + "\x0c\x21\0\0\x04\0\0\xfd\0\0\0\0\0"s);
}

std::string end_of_rows(int sequence) { return packet(sequence, "\xfe\0\0\x02\0"s); }

std::string read_only_rows(std::string_view value) {
  return packet(1, "\x02") + column(2, "Variable_name") + column(3, "Value") + end_of_rows(4)
         + packet(5, text_field("read_only") + text_field(value)) + end_of_rows(6);
}

/// A MySQL server that accepts every login.
target open_server(std::string answer) {
  return target({{greeting(), packet(2, okay), std::move(answer)}});
}

std::string switch_to(std::string_view plugin) {
  return packet(2, "\xfe"s + std::string(plugin) + "\0"s + challenge + "\0"s);
}

} // namespace

TEST_CASE("a MySQL server that accepts writes is healthy, and a read-only one is a failure") {
  auto writable = open_server(read_only_rows("OFF"));
  check_answer(ask(writable, mysql_check()), kind::ok, pace::measured, "answered");
  auto heard = writable.heard_to_end();
  CHECK(heard.find("show global variables where variable_name='read_only'") != std::string::npos);
  CHECK(heard.find("watcher") != std::string::npos);
  CHECK(heard.find("s3cret-word") == std::string::npos);
  CHECK(heard.ends_with("\x01\0\0\0\x01"s)); // the client closes the session properly

  auto replica = open_server(read_only_rows("ON"));
  check_answer(ask(replica, mysql_check(" SHOW GLOBAL variables where variable_name='READ_only' ")),
               kind::failed, pace::slower, "it is read-only (a replica)");
}

TEST_CASE("a MySQL server accepts no writes unless read_only is off") {
  for (auto* value : {"NO_LOCK", "NO_LOCK_NO_ADMIN", "1"}) {
    auto replica = open_server(read_only_rows(value));
    check_answer(ask(replica, mysql_check()), kind::failed, pace::slower,
                 "it is read-only (a replica)");
  }
  auto no_rows = packet(1, "\x02") + column(2, "Variable_name") + column(3, "Value")
                 + end_of_rows(4) + end_of_rows(5);
  for (auto& rows : {read_only_rows("off"), read_only_rows("0"), no_rows}) {
    auto writable = open_server(rows);
    check_answer(ask(writable, mysql_check()), kind::ok, pace::measured, "answered");
  }
}

TEST_CASE("the default plugin of a MySQL server doesn't decide about a login") {
  target native({{greeting("sha256_password"), packet(2, okay), read_only_rows("OFF")}});
  check_answer(ask(native, mysql_check()), kind::ok, pace::measured, "answered");
  CHECK(native.heard_to_end().find("mysql_native_password") != std::string::npos);

  auto without_password = mysql_check();
  without_password.password.clear();
  target sha256({{greeting("sha256_password"), switch_to("sha256_password"), packet(4, okay),
                  read_only_rows("OFF")}});
  check_answer(ask(sha256, without_password), kind::ok, pace::measured, "answered");
  CHECK(sha256.heard_to_end().find(packet(3, "\0"s)) != std::string::npos);
}

TEST_CASE("MySQL is probed without TLS, because an instance has no name to verify") {
  target x({{greeting("mysql_native_password", true), packet(2, okay), read_only_rows("OFF")}});
  check_answer(ask(x, mysql_check()), kind::ok, pace::measured, "answered");
}

TEST_CASE("the ed25519 login signs like RFC 8032 if the password is a secret of 32 bytes") {
  auto bytes = [](std::string_view hex) {
    std::string result;
    for (std::size_t i = 0; i < hex.size(); i += 2)
      result += static_cast<char>(std::stoi(std::string(hex.substr(i, 2)), nullptr, 16));
    return result;
  };
  // Section 7.1, test 2.
  CHECK(answer_mysql_challenge(
          mariadb_ed25519_plugin, "\x72",
          bytes("4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb"))
        == bytes("92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da"
                 "085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00"));
}

TEST_CASE("any other SQL command is healthy if it succeeds") {
  auto rows = open_server(read_only_rows("ON"));
  check_answer(ask(rows, mysql_check("select 1")), kind::ok, pace::measured, "answered");
  auto none = open_server(packet(1, okay));
  check_answer(ask(none, mysql_check("set @x=1")), kind::ok, pace::measured, "answered");
  CHECK(none.heard_to_end().find("set @x=1") != std::string::npos);
}

TEST_CASE("errors of a MySQL server are reported by their numbers only") {
  target login({{greeting(), error_packet(2, 1045, "Access denied for 'watcher' (s3cret-word)")}});
  check_answer(ask(login, mysql_check()), kind::failed_for_sure, pace::slowest, "error 1045");
  auto query = open_server(error_packet(1, 1064, "You have an error near 's3cret-word'"));
  check_answer(ask(query, mysql_check("nonsense")), kind::failed_for_sure, pace::slowest,
               "error 1064");
  target full({{error_packet(0, 1040, "Too many connections")}});
  check_answer(ask(full, mysql_check()), kind::failed_for_sure, pace::slowest, "error 1040");
}

TEST_CASE("a MySQL server has one second for the whole check") {
  target silent({});
  target slow({{greeting()}});
  auto slow_query = open_server("");
  std::vector<probe_order> orders;
  for (auto x : {&silent, &slow, &slow_query})
    orders.push_back(order_of(orders.size(), x->ip(), x->port(), mysql_check()));
  for (auto& answer : ask(std::move(orders))) {
    check_answer(answer, kind::failed, pace::slower, "no answer within 1000 ms");
    CHECK(answer.took >= 1000ms);
    CHECK(answer.took < 3s);
  }
}

TEST_CASE("responses that are not MySQL are failures") {
  for (auto& bytes : {"SSH-2.0-x\r\n"s, "HTTP/1.1 400 Bad Request\r\n\r\n"s, "\xff\xff\xff\0x"s,
                      packet(0, ""), packet(0, "\x0a"), packet(0, std::string(40, '\xff')),
                      packet(0, "\x0a" + std::string(200, 'x'))}) {
    target x({{bytes}, "x"});
    auto answer = ask(x, mysql_check());
    CHECK(answer.what == kind::failed);
    CHECK((answer.why.starts_with("not MySQL") || answer.why.starts_with("no answer")));
  }
  target resets({{}, "", true});
  auto answer = ask(resets, mysql_check());
  CHECK(answer.what == kind::failed);
  CHECK(answer.next == pace::slowest);
}

TEST_CASE("a server that never stops sending is disconnected") {
  auto columns = packet(1, "\x02") + column(2, "a");
  auto row = packet(1, text_field("a") + text_field("OFF"));
  auto progress = packet(1, "\xff\xff\xff\x01\x01\x01\0\0\0"s);
  // Too many columns, and endless columns and progress reports.
  for (auto& [begin, more] : {std::pair{packet(1, "\xfd\xff\xff\xff"), "x"s},
                              {columns, column(3, "b")},
                              {progress, progress}}) {
    target x({{greeting(), packet(2, okay), begin}, more});
    check_answer(ask(x, mysql_check()), kind::failed, pace::slowest, "not MySQL");
  }
  target switches({{greeting()}, switch_to("mysql_native_password")});
  check_answer(ask(switches, mysql_check()), kind::failed, pace::slowest, "not MySQL");
  // If rows are endless, the first one is enough.
  auto rows = packet(1, "\x02") + column(2, "a") + column(3, "b") + end_of_rows(4);
  target endless({{greeting(), packet(2, okay), rows}, row});
  check_answer(ask(endless, mysql_check()), kind::ok, pace::measured, "answered");
}

TEST_CASE("a server can't make the MySQL client read beyond its data") {
  auto null_text =
    packet(2, text_field("def") + "\xfb\xfb\xfb\x01x\xfb\x0c\x21\0\0\x04\0\0\xfd\0\0\0\0\0"s);
  for (auto& definition : {null_text, packet(2, "\x03"), packet(2, "\xfd\xff\xff\x01"),
                           packet(2, std::string(5000, '\1')),
                           packet(2, "\x03"
                                     "def\0\0\0\0\0\x01x"s)}) {
    target x({{greeting(), packet(2, okay), packet(1, "\x01") + definition + end_of_rows(3)}});
    check_answer(ask(x, mysql_check()), kind::failed, pace::slowest, "not MySQL");
  }
  auto report = packet(0, "\xff\xff\xff\x01\x01\x01\0\0\0"s);
  auto early = greeting() + packet(1, okay) + packet(2, okay);
  for (auto& bytes : {report, early, packet(0, greeting().substr(4, 40))}) {
    target x({{bytes}, "\xff"});
    check_answer(ask(x, mysql_check()), kind::failed, pace::slowest, "not MySQL");
  }
}

TEST_CASE("the password is never sent in clear text") {
  const script scripts[] = {
    {{greeting("mysql_clear_password"), switch_to("mysql_clear_password"), packet(4, okay)}},
    {{greeting("sha256_password"), switch_to("sha256_password"), packet(4, okay)}},
    {{greeting(), switch_to("mysql_clear_password"), packet(4, okay)}},
    {{greeting(), switch_to("dialog"), packet(4, "\x04Password:"), packet(6, okay)}},
    {{greeting(), packet(2, "\xfe"), packet(4, okay)}},
    {{greeting(), switch_to("sha256_password"), packet(4, okay)}},
    {{greeting(), switch_to("../../../../tmp/x"), packet(4, okay)}},
    // The server requests the password in clear text or encrypted with the server's own key.
    {{greeting("caching_sha2_password"), packet(2, "\x01\x04"), packet(4, okay)}},
  };
  for (auto& x : scripts) {
    target server(x);
    auto answer = ask(server, mysql_check());
    CAPTURE(x.says.back());
    CAPTURE(answer.why);
    CHECK(answer.what == kind::failed_for_sure);
    CHECK(answer.why == "can't log in safely: use a user without a password");
    auto heard = server.heard_to_end();
    CHECK(heard.find("s3cret-word") == std::string::npos);
    CHECK(heard.find("\x01\0\0\x03\x02"s) == std::string::npos); // a request for the server's key
  }
}

TEST_CASE("a server that requests the password in clear text is not probed for a while") {
  // MySQL counts these logins, and blocks the node's address after 100 of them.
  target server({{greeting("caching_sha2_password"), packet(2, "\x01\x04")}});
  answer_box box;
  asio_prober prober;
  auto ask_again = [&](const health_checker& checker) {
    auto count = box.wait_for(0).size() + 1;
    prober.probe({order_of(count, server.ip(), server.port(), checker)}, box.listener());
    return box.wait_for(count).back().why;
  };
  for (int i = 0; i < 5; ++i)
    CHECK(ask_again(mysql_check()) == "can't log in safely: use a user without a password");
  CHECK(server.accepted() == 1);
  auto changed = mysql_check();
  changed.user = "other";
  ask_again(changed);
  CHECK(server.accepted() == 2);
}

TEST_CASE("a login that is always refused is tried about twenty times a year") {
  refused_logins logins;
  refused_logins::login login{{}, "watcher", "s3cret-word"};
  moment now{};
  CHECK(logins.may_try(login, now));
  logins.add(login, now);
  CHECK(!logins.may_try(login, now + 9s));
  CHECK(logins.may_try(login, now + 10s));
  int tries = 1;
  for (auto end = now + std::chrono::hours(24 * 365); now < end; now += 10s)
    if (logins.may_try(login, now)) {
      logins.add(login, now);
      ++tries;
    }
  CHECK(tries > 15);
  CHECK(tries < 25);
  logins.remove(login);
  CHECK(logins.may_try(login, now));
}

TEST_CASE("refused logins of removed instances are forgotten") {
  refused_logins logins;
  moment now{};
  for (int i = 0; i < 10'000; ++i, now += 1s)
    logins.add({{}, std::to_string(i), ""}, now);
  CHECK(logins.size() < 100);
}

TEST_CASE("each type of MySQL authentication is supported") {
  target sha2({{greeting("caching_sha2_password"), packet(2, "\x01\x03") + packet(3, okay),
                read_only_rows("OFF")}});
  check_answer(ask(sha2, mysql_check()), kind::ok, pace::measured, "answered");
  target native({{greeting("caching_sha2_password"), switch_to("mysql_native_password"),
                  packet(4, okay), read_only_rows("OFF")}});
  check_answer(ask(native, mysql_check()), kind::ok, pace::measured, "answered");
}

TEST_CASE("no server can request a file") {
  auto x = open_server(packet(1, "\xfb/etc/passwd"));
  check_answer(ask(x, mysql_check()), kind::failed, pace::slowest, "not MySQL");
  CHECK(x.heard_to_end().find("root:") == std::string::npos);
}

// --- many ---

TEST_CASE("probes beyond the limit don't overtake a slow one, or each other") {
  target x({});
  std::vector<probe_order> orders;
  for (auto& checker : {http_check(), tcp_check(), tcp_check(), tcp_check()})
    orders.push_back(order_of(orders.size(), x.ip(), x.port(), checker));
  auto answers = ask(std::move(orders), 1);
  REQUIRE(answers.size() == 4);
  for (std::uint64_t i = 0; i < 4; ++i)
    CHECK(answers[i].number == i);
}

TEST_CASE("probes beyond the limit wait in order, and that doesn't count as response time"
          * doctest::test_suite("timed")) {
  target x({});
  std::vector<probe_order> orders;
  for (std::uint64_t i = 0; i < 16; ++i)
    orders.push_back(order_of(i, x.ip(), x.port(), http_check()));
  auto begin = std::chrono::steady_clock::now();
  auto answers = ask(std::move(orders), 8);
  CHECK(std::chrono::steady_clock::now() - begin >= 1s);
  REQUIRE(answers.size() == 16);
  for (std::uint64_t i = 0; i < 16; ++i) {
    CHECK(answers[i].number == i);
    check_answer(answers[i], kind::failed, pace::slower, "no answer within 500 ms");
    CHECK(answers[i].took < 950ms);
  }
}

TEST_CASE("each of thousands of probes gets one result") {
  target x({});
  answer_box box;
  asio_prober prober(16);
  constexpr std::uint64_t count = 3000;
  for (std::uint64_t part = 0; part < 3; ++part) {
    std::vector<probe_order> orders;
    for (std::uint64_t i = part; i < count; i += 3)
      orders.push_back(order_of(i, x.ip(), x.port(), tcp_check()));
    prober.probe(std::move(orders), box.listener());
  }
  prober.probe({}, box.listener());
  auto answers = box.wait_for(count);
  std::vector<bool> seen(count);
  for (auto& answer : answers) {
    CHECK(answer.what == kind::ok);
    CHECK_FALSE(seen.at(answer.number));
    seen.at(answer.number) = true;
  }
  CHECK(box.calls() < count / 2);
}

TEST_CASE("a prober can stop while probes are running or waiting") {
  target x({});
  deaf_target deaf;
  answer_box box;
  auto begin = std::chrono::steady_clock::now();
  for (int round = 0; round < 20; ++round) {
    asio_prober prober(9);
    std::vector<probe_order> orders;
    for (auto& checker : {http_check(), mysql_check()})
      for (int i = 0; i < 2; ++i)
        orders.push_back(order_of(1, x.ip(), x.port(), checker));
    for (auto& checker : {tcp_check(), http_check(), mysql_check()})
      for (int i = 0; i < 4; ++i)
        orders.push_back(order_of(1, "127.0.0.1", deaf.port(), checker));
    orders.push_back(order_of(0, "none", 1, tcp_check()));
    std::rotate(orders.begin(), orders.end() - 1, orders.end());
    prober.probe(std::move(orders), box.listener());
    if (round % 2 == 0)
      box.wait_for(static_cast<std::size_t>(round / 2 + 1)); // started
  }
  CHECK(std::chrono::steady_clock::now() - begin < 5s);
}

TEST_SUITE_END();
