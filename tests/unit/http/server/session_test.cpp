#include "http/server/http_date.hpp"
#include "http/server/server.hpp"
#include "tests/kit/captured_log.hpp"

#include <doctest/doctest.h>

#include <future>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include <boost/asio/read.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>

TEST_SUITE_BEGIN("session");

using namespace nacre;

namespace {

namespace net = boost::asio;

std::optional<reply> echo_body(http_call& c) {
  return text_reply("[" + std::string(c.request.body) + "]");
}

std::optional<reply> tell_that_nothing_changed(http_call&) {
  reply x;
  x.status = 304;
  return x;
}

/// Everything that a handler sees of a request.
std::optional<reply> tell_request(http_call& c) {
  auto& x = c.request;
  std::string text;
  auto from = c.source_ip();
  for (auto part :
       {x.method_name, x.uri, x.query, c.agent(), std::string_view(from), x.content_type})
    text.append(part).append(" ");
  return text_reply(text + '[' + std::string(x.body) + ']');
}

/// Blocks the I/O thread in a request, so that a test controls what happens in the meantime.
struct held_thread {
  static inline held_thread* current = nullptr;

  held_thread() { current = this; }
  ~held_thread() { current = nullptr; }

  static std::optional<reply> hold(http_call& c) {
    current->begun.set_value();
    current->may_end.get_future().wait();
    return echo_body(c);
  }

  std::promise<void> begun, may_end;
};

/// Receives the next request to `/v1/ns/wait`, which gets no answer.
std::promise<std::shared_ptr<reply_sink>>* waiting = nullptr;

std::optional<reply> wait(http_call& c) {
  waiting->set_value(c.sink());
  return std::nullopt;
}

void add_test_calls(api_table& table) {
  auto add = [&](http_method method, std::string_view path, handler handle) {
    table.add({method, path, main_api, handle, api_style::naming_v1, open_to_all, cost::small, ""});
  };
  add(http_method::post, "/v1/ns/hold", held_thread::hold);
  add(http_method::get, "/v1/ns/unchanged", tell_that_nothing_changed);
  add(http_method::post, "/v1/ns/wait", wait);
  for (auto method : {http_method::get, http_method::post})
    add(method, "/v1/ns/echo", echo_body);
  for (auto method : {http_method::get, http_method::post, http_method::put})
    add(method, "/v1/ns/tell", tell_request);
}

options loopback() {
  options opts;
  opts.http.address = "127.0.0.1";
  opts.http.port = 0;
  opts.http.io_threads = 1;
  return opts;
}

constexpr auto post = "POST /nacos/v1/ns/echo HTTP/1.1\r\nHost: x\r\n";
constexpr auto last = "Connection: close\r\n";

/// An HTTP server on a free port.
struct front {
  std::shared_ptr<node_context> context;
  io_threads threads{1};
  http_server server{threads, context->options.http,
                     router({context, "127.0.0.1"}, add_test_calls)};

  explicit front(options opts = loopback())
    : context(std::make_shared<node_context>(std::move(opts), 1)) {
    context->store.is_shown = true;
    threads.start();
    server.start();
  }

  /// Sends the pieces of `head` and `body` one by one, closes the sending side, and returns
  /// everything that the server sends.
  std::string answer(const std::vector<std::string>& pieces) {
    net::io_context io;
    net::ip::tcp::socket socket(io);
    socket.connect({net::ip::make_address("127.0.0.1"), server.port()});
    socket.set_option(net::ip::tcp::no_delay(true));
    for (auto& x : pieces)
      net::write(socket, net::buffer(x));
    socket.shutdown(net::ip::tcp::socket::shutdown_send);
    std::string text;
    boost::system::error_code end;
    net::read(socket, net::dynamic_buffer(text), end);
    return text;
  }
};

/// A client that reuses its connection.
class keep_alive_client {
public:
  explicit keep_alive_client(const front& f) {
    socket_.connect({net::ip::make_address("127.0.0.1"), f.server.port()});
  }

  /// @returns the body of the response, or nothing if the connection has ended
  std::string ask() {
    send();
    auto text = receive();
    return text.substr(text.size() - std::min<std::size_t>(text.size(), 3));
  }

  void send(const std::string& path = "/nacos/v1/ns/echo") {
    boost::system::error_code end;
    net::write(socket_,
               net::buffer("POST " + path + " HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\n\r\na"),
               end);
  }

  /// @returns the response with its headers, or nothing if the connection has ended
  std::string receive() {
    boost::system::error_code end;
    std::string text;
    net::read_until(socket_, net::dynamic_buffer(text), "[a]", end);
    return text;
  }

private:
  std::unique_ptr<net::io_context> io_ = std::make_unique<net::io_context>();
  net::ip::tcp::socket socket_{*io_};
};

/// A client with an incomplete request body.
struct half_sent {
  net::io_context io;
  net::ip::tcp::socket socket{io};

  /// Waits until the node has received this much of a body of `whole` bytes.
  half_sent(const front& f, std::size_t sent, std::size_t whole, const std::string& headers = "")
    : missing(whole - sent, 'x') {
    socket.connect({net::ip::make_address("127.0.0.1"), f.server.port()});
    socket.set_option(net::ip::tcp::no_delay(true));
    net::write(socket, net::buffer(head_of(whole, headers) + std::string(sent, 'x')));
    std::string text;
    net::read_until(socket, net::dynamic_buffer(text), "\r\n\r\n");
    CHECK(text == "HTTP/1.1 100 Continue\r\n\r\n");
  }

  static std::string head_of(std::size_t whole, const std::string& headers = "") {
    return "POST /nacos/v1/ns/echo HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\n"
           "Connection: close\r\n"
           + headers + "Content-Length: " + std::to_string(whole) + "\r\n\r\n";
  }

  /// Sends the body in small pieces.
  std::string finish() {
    for (std::size_t at = 0; at < missing.size(); at += 500)
      net::write(socket, net::buffer(missing.substr(at, 500)));
    std::string text;
    boost::system::error_code end;
    net::read(socket, net::dynamic_buffer(text), end);
    return text;
  }

  std::string missing;
};

} // namespace

TEST_CASE("a folded header is always refused, however its bytes arrive") {
  front f;
  for (std::string folded :
       {"X: a\r\n b\r\n", "User-Agent: a\r\n b\r\n", "X: a\r\n\tb\r\n", "X:\r\n b\r\n",
        "X: a\r\n \r\n", "Content-Length:\r\n 3\r\n", "X: a\r\n Content-Length: 3\r\n",
        "Transfer-Encoding:\r\n chunked\r\n"}) {
    auto whole = post + folded + "\r\n";
    CHECK_MESSAGE(f.answer({whole + "abc"}).starts_with("HTTP/1.1 400 "), folded);
    // Refuse the request before the body arrives, because a client that intended no body would wait
    // forever.
    CHECK_MESSAGE(f.answer({whole}).starts_with("HTTP/1.1 400 "), folded);
    std::vector<std::string> bytes;
    for (auto c : whole)
      bytes.emplace_back(1, c);
    CHECK_MESSAGE(f.answer(bytes).starts_with("HTTP/1.1 400 "), folded);
  }
}

TEST_CASE("a request means the same however its bytes arrive") {
  front f;
  const std::string heads[] = {
    "GET /nacos/v1/ns/tell?a=b HTTP/1.1\r\nHost: x\r\nUser-Agent: u\r\nX-Real-IP: 10.0.0.1\r\n",
    "POST http://x/nacos/v1/ns/tell?c HTTP/1.1\r\nClient-Version: v\r\nContent-Type: text/x\r\n"
    "X-Forwarded-For: 10.0.0.2, 10.0.0.3\r\nContent-Length: 3\r\n",
    "PUT /nacos/v1/ns/tell HTTP/1.1\r\nTransfer-Encoding: chunked\r\nX-Real-IP: 10.0.0.4\r\n",
    "PUT /nacos/v1/ns/tell HTTP/1.1\r\nTransfer-Encoding: chunked\r\n"};
  const std::string bodies[] = {
    "", "abc", "1\r\nd\r\n2;x=y\r\nef\r\n0\r\nX-Real-IP: 1.1.1.1\r\n\r\n", "0\r\n\r\n"};
  const std::string meant[] = {
    "GET /nacos/v1/ns/tell a=b u 10.0.0.1  []", "POST /nacos/v1/ns/tell c v 10.0.0.2 text/x [abc]",
    "PUT /nacos/v1/ns/tell   10.0.0.4  [def]", "PUT /nacos/v1/ns/tell   127.0.0.1  []"};
  for (std::size_t i = 0; i < std::size(heads); ++i) {
    auto whole = heads[i] + last + "\r\n" + bodies[i];
    CAPTURE(whole);
    std::vector<std::string> bytes;
    for (auto c : whole)
      bytes.emplace_back(1, c);
    CHECK(f.answer(bytes).ends_with("\r\n\r\n" + meant[i]));
    for (std::size_t cut = 1; cut <= whole.size(); ++cut)
      CHECK(f.answer({whole.substr(0, cut), whole.substr(cut)}).ends_with("\r\n\r\n" + meant[i]));
  }
}

TEST_CASE("pipelined requests are answered in order") {
  front f;
  constexpr int requests = 1'000;
  std::string sent, expected;
  for (int i = 1; i <= requests; ++i) {
    auto body = std::string(static_cast<std::size_t>(i % 50), 'x') + std::to_string(i);
    sent += post + std::string(i == requests ? last : "")
            + "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
    expected += '[' + body + ']';
  }
  auto text = f.answer({sent});
  std::string bodies;
  for (auto at = text.find("\r\n\r\n["); at != text.npos; at = text.find("\r\n\r\n[", at)) {
    at += 4;
    bodies += text.substr(at, text.find(']', at) + 1 - at);
  }
  CHECK(bodies == expected);
}

TEST_CASE("lines of a body can start with a space") {
  front f;
  auto fixed = f.answer({std::string(post) + last + "Content-Length: 7\r\n\r\n\r\n a\n\tb"});
  CHECK(fixed.ends_with("\r\n\r\n[\r\n a\n\tb]"));
  auto split = f.answer({std::string(post) + last + "Content-Length: 4\r\n\r\n", "\n", " a\n"});
  CHECK(split.ends_with("[\n a\n]"));
  auto chunked = f.answer(
    {std::string(post) + last + "Transfer-Encoding: chunked\r\n\r\n3\r\n\n a\r\n0\r\n\r\n"});
  CHECK(chunked.ends_with("[\n a]"));
}

TEST_CASE("requests whose body length is ambiguous are refused (RFC 9112 §6.3)") {
  front f;
  struct row {
    std::string_view lines;
    bool taken;
  };
  const row rows[] = {
    {"", true},
    {"Content-Length: 0\r\n", true},
    {"Content-Length: 3\r\n", true},
    {"content-length:3\r\n", true},
    {"Content-Length: 003\r\n", true},
    {"Content-Length:  3 \r\n", true},
    {"Content-Length: \r\n", false},
    {"Content-Length: +3\r\n", false},
    {"Content-Length: -3\r\n", false},
    {"Content-Length: 0x3\r\n", false},
    {"Content-Length: 3.0\r\n", false},
    {"Content-Length: 3 3\r\n", false},
    {"Content-Length: 3, 3\r\n", false},
    {"Content-Length: 3,4\r\n", false},
    {"Content-Length: three\r\n", false},
    {"Content-Length: 99999999999999999999\r\n", false},
    {"Content-Length: 3\r\nContent-Length: 3\r\n", false},
    {"Content-Length: 3\r\nContent-Length: 4\r\n", false},
    {"Content-Length: 4\r\nContent-Length: 3\r\n", false},
    {"Content-Length: 3\r\nX: y\r\nContent-Length: 0\r\n", false},
    {"Content-Length: \r\nContent-Length: 3\r\n", false},
    {"Transfer-Encoding: chunked\r\n", true},
    {"transfer-encoding:chunked\r\n", true},
    {"Transfer-Encoding: CHUNKED\r\n", true},
    {"Transfer-Encoding:\tchunked\r\n", true},
    {"Transfer-Encoding: \r\n", false},
    {"Transfer-Encoding: identity\r\n", false},
    {"Transfer-Encoding: xchunked\r\n", false},
    {"Transfer-Encoding: chunkedx\r\n", false},
    {"Transfer-Encoding: \"chunked\"\r\n", false},
    {"Transfer-Encoding: chunked;q=1\r\n", false},
    {"Transfer-Encoding: gzip\r\n", false},
    {"Transfer-Encoding: gzip, chunked\r\n", false},
    {"Transfer-Encoding: chunked, gzip\r\n", false},
    {"Transfer-Encoding: chunked, x\r\n", false},
    {"Transfer-Encoding: chunked, chunked\r\n", false},
    {"Transfer-Encoding: chunked,\r\n", false},
    {"Transfer-Encoding: ,chunked\r\n", false},
    {"Transfer-Encoding: chun ked\r\n", false},
    {"Transfer-Encoding: \x0b"
     "chunked\r\n",
     false},
    {"Transfer-Encoding: \r\nTransfer-Encoding: xchunked\r\n", false},
    {"Transfer-Encoding: \r\nTransfer-Encoding: chunked, x\r\n", false},
    {"Transfer-Encoding: \r\nTransfer-Encoding: chunked\r\n", false},
    {"Transfer-Encoding: chunked\r\nTransfer-Encoding: \r\n", false},
    {"Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked\r\n", false},
    {"Transfer-Encoding: chunked\r\nTransfer-Encoding: x\r\n", false},
    {"Transfer-Encoding: x\r\nTransfer-Encoding: chunked\r\n", false},
    {"Transfer-Encoding: chunked\r\nX: y\r\nTransfer-Encoding: identity\r\n", false},
    {"Transfer-Encoding: chunked\r\nContent-Length: 3\r\n", false},
    {"Content-Length: 3\r\nTransfer-Encoding: chunked\r\n", false},
    {"Transfer-Encoding: chunked\r\nContent-Length: 0\r\n", false},
    {"Transfer-Encoding : chunked\r\n", false},
    {"Content-Length : 3\r\n", false},
    {" Content-Length: 3\r\n", false},
    {"Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked\r\nContent-Length: 3\r\n", false},
  };
  static_assert(std::size(rows) >= 50);
  for (auto& x : rows) {
    CAPTURE(x.lines);
    bool chunked = x.lines.find("hunked") != x.lines.npos || x.lines.find("HUNKED") != x.lines.npos;
    bool has_body = x.lines.find('3') != x.lines.npos;
    // The bytes after the body would be another request.
    std::string body = chunked ? "3\r\nabc\r\n0\r\n\r\n" : has_body ? "abc" : "";
    std::string next = "GET /nacos/v1/ns/echo HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
    if (!x.taken)
      body = "0\r\n\r\n";
    auto text = f.answer({post + std::string(x.lines) + "\r\n" + body + next});
    if (x.taken) {
      CHECK(text.starts_with("HTTP/1.1 200 "));
      CHECK(text.find(chunked || has_body ? "[abc]" : "[]") != text.npos);
      CHECK(text.ends_with("[]"));
    } else {
      CHECK(text.starts_with("HTTP/1.1 400 "));
      CHECK(text.find("HTTP/1.1", 9) == text.npos); // the bytes after it were not read as a request
    }
  }
  auto old =
    f.answer({"POST /nacos/v1/ns/echo HTTP/1.0\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n"});
  CHECK(old.find(" 400 ") != old.npos);
}

TEST_CASE("the target of a request can be a complete URL (RFC 9112 §3.2.2)") {
  front f;
  auto get = [&](const std::string& target) {
    return f.answer({"GET " + target + " HTTP/1.1\r\nHost: x\r\n" + last + "\r\n"});
  };
  for (std::string host : {"127.0.0.1:8848", "x", "[::1]:1", "user@x"}) {
    CHECK(get("http://" + host + "/nacos/v1/ns/echo").starts_with("HTTP/1.1 200 "));
    CHECK(get("HTTP://" + host + "/nacos/v1/ns/echo?a=b").starts_with("HTTP/1.1 200 "));
    CHECK(get("https://" + host + "/nacos/v1/ns/echo").starts_with("HTTP/1.1 200 "));
    CHECK(get("http://" + host).substr(0, 12) == get("/").substr(0, 12)); // the same status
    CHECK(get("http://" + host + "?/nacos/v1/ns/echo").starts_with("HTTP/1.1 404 "));
  }
  CHECK(get("ftp://x/nacos/v1/ns/echo").starts_with("HTTP/1.1 404 "));
  CHECK(get("/nacos/v1/ns/echo?a=http://x/").starts_with("HTTP/1.1 200 "));
}

TEST_CASE("HEAD is answered like GET without the body, except under /v1/ns") {
  front f;
  auto head = [&](const std::string& target) {
    return f.answer({"HEAD " + target + " HTTP/1.1\r\nHost: x\r\n" + last + "\r\n"});
  };
  auto ready = head("/nacos/v1/console/health/readiness");
  CHECK(ready.starts_with("HTTP/1.1 200 "));
  CHECK(ready.find("Content-Length: 2\r\n") != ready.npos);
  CHECK(ready.ends_with("\r\n\r\n"));
  CHECK(head("/nacos/v2/ns/operator/switches").starts_with("HTTP/1.1 200 "));
  CHECK(head("/nacre/admin/cluster").starts_with("HTTP/1.1 200 "));
  CHECK(head("/nacos/v1/ns/echo").starts_with("HTTP/1.1 501 "));
  CHECK(head("/nacos/v2/ns/instance/none").starts_with("HTTP/1.1 404 "));
  CHECK(head("/nacos/v1/auth/login").starts_with("HTTP/1.1 405 "));
}

TEST_CASE("IPv4 and IPv6 clients are served, each with its own address") {
  auto opts = loopback();
  opts.http.address = "";
  auto context = std::make_shared<node_context>(opts, 1);
  context->store.is_shown = true;
  auto tell = [](api_table& table) {
    auto answer = [](http_call& c) -> std::optional<reply> {
      return text_reply('[' + c.source_ip() + ']');
    };
    table.add({http_method::get, "/v1/ns/echo", main_api, +answer, api_style::naming_v1,
               open_to_all, cost::small, ""});
  };
  io_threads threads(1);
  threads.start();
  http_server server(threads, context->options.http, router({context, "127.0.0.1"}, tell));
  server.start();
  auto ask = [&](const char* from) {
    net::io_context io;
    net::ip::tcp::socket socket(io);
    boost::system::error_code none, end;
    socket.connect({net::ip::make_address(from), server.port()}, none);
    if (none)
      return std::string("none");
    net::write(socket, net::buffer("GET /nacos/v1/ns/echo HTTP/1.1\r\nHost: x\r\n"
                                   + std::string(last) + "\r\n"));
    std::string text;
    net::read(socket, net::dynamic_buffer(text), end);
    return text;
  };
  CHECK(ask("127.0.0.1").ends_with("[127.0.0.1]"));
  auto six = ask("::1"); // some machines have no IPv6
  CHECK((six == "none" || six.ends_with("[::1]")));
}

TEST_CASE("at the connection limit, silent connections close before recently used ones") {
  auto opts = loopback();
  opts.http.connections_max = 4;
  front f(opts);
  keep_alive_client client(f);
  CHECK(client.ask() == "[a]");
  std::vector<keep_alive_client> silent;
  for (int i = 0; i < 20; ++i)
    silent.emplace_back(f);
  // The thread handles connections in order, so after this response, all others were accepted.
  CHECK(f.answer({post, last, "Content-Length: 1\r\n\r\nb"}).ends_with("[b]"));
  CHECK(client.ask() == "[a]");
}

TEST_CASE("a connection is not closed while a request is unread") {
  auto opts = loopback();
  opts.http.connections_max = 2;
  front f(opts);
  keep_alive_client client(f), other(f);
  CHECK(client.ask() == "[a]");
  CHECK(other.ask() == "[a]");
  held_thread held;
  other.send("/nacos/v1/ns/hold");
  held.begun.get_future().wait();
  // The new connection needs a place, and `client` has been idle for the longest time.
  keep_alive_client next(f);
  client.send();
  held.may_end.set_value();
  CHECK(client.receive().ends_with("[a]"));
  CHECK(next.ask() == "[a]");
}

TEST_CASE("at the connection limit, the longest idle client is informed in its last response") {
  auto opts = loopback();
  opts.http.connections_max = 32;
  front f(opts);
  std::vector<keep_alive_client> clients;
  for (std::size_t i = 0; i < opts.http.connections_max; ++i)
    CHECK(clients.emplace_back(f).ask() == "[a]");
  keep_alive_client next(f);
  CHECK(next.ask() == "[a]");
  clients.front().send();
  auto last_response = clients.front().receive();
  CHECK(last_response.find("Connection: close\r\n") != last_response.npos);
  CHECK(last_response.ends_with("[a]"));
  CHECK(clients.front().ask().empty());
  for (std::size_t i = 1; i < clients.size(); ++i)
    CHECK(clients[i].ask() == "[a]");
}

TEST_CASE("connections beyond the limit per address are refused, counted and logged") {
  captured_log log;
  auto opts = loopback();
  opts.http.connections_per_address_max = 1;
  front f(opts);
  keep_alive_client client(f);
  CHECK(client.ask() == "[a]");
  for (int i = 0; i < 3; ++i) {
    auto refused = f.answer({});
    CHECK(refused.starts_with("HTTP/1.1 503 "));
    CHECK(refused.ends_with("HTTP connection limit per address reached (1)"));
  }
  CHECK(f.context->connections.refused.http_per_address.total() == 3);
  CHECK(log.count("HTTP connection limit per address reached (1) by 127.0.0.1") == 1);
  CHECK(client.ask() == "[a]");
}

TEST_CASE("a response with status 304 has no length, and the connection stays open") {
  front f;
  std::string get = "GET /nacos/v1/ns/unchanged HTTP/1.1\r\nHost: x\r\n";
  auto text = f.answer({get + "\r\n", get + last + "\r\n"});
  CHECK(text.starts_with("HTTP/1.1 304 Not Modified\r\n"));
  CHECK(text.find("\r\n\r\nHTTP/1.1 304 Not Modified\r\n") != text.npos);
  CHECK(text.find("Content-Length") == text.npos);
}

TEST_CASE("responses have a date (RFC 9110 §6.6.1)") {
  CHECK(http_date(784'111'777) == "Sun, 06 Nov 1994 08:49:37 GMT");
  front f;
  for (std::string path : {"/nacos/v1/ns/echo", "/none"}) {
    auto text = f.answer({"GET " + path + " HTTP/1.1\r\nHost: x\r\n" + last + "\r\n"});
    CHECK(text.find("\r\nDate: ") < text.find("\r\n\r\n"));
  }
}

TEST_CASE("browsers may not guess the type of any response") {
  auto opts = loopback();
  opts.http.connections_per_address_max = 2;
  front f(opts);
  std::string head = " HTTP/1.1\r\nHost: x\r\n" + std::string(last) + "\r\n";
  for (auto& request :
       {"GET /nacos/v1/ns/echo" + head, "GET /none" + head, std::string("?\r\n\r\n")})
    CHECK(f.answer({request}).find("\r\nX-Content-Type-Options: nosniff\r\n") != head.npos);
  keep_alive_client first(f), second(f);
  CHECK(first.ask() == "[a]");
  CHECK(second.ask() == "[a]");
  auto refused = f.answer({});
  CHECK(refused.starts_with("HTTP/1.1 503 "));
  CHECK(refused.find("\r\nX-Content-Type-Options: nosniff\r\n") != refused.npos);
}

TEST_CASE("only pages of configured origins can read responses") {
  auto opts = loopback();
  opts.http.allowed_origins = "https://a.example,https://b.example";
  front f(opts);
  auto ask = [&](const std::string& method, const std::string& origin) {
    return f.answer(
      {method + " /nacos/v1/ns/echo HTTP/1.1\r\nHost: x\r\nOrigin: " + origin + "\r\n",
       "Access-Control-Request-Method: PUT\r\n", std::string(last) + "\r\n"});
  };
  for (std::string method : {"GET", "POST", "OPTIONS"}) {
    auto text = ask(method, "https://b.example");
    CHECK(text.starts_with("HTTP/1.1 200 "));
    CHECK(text.find("\r\nAccess-Control-Allow-Origin: https://b.example\r\n") != text.npos);
    CHECK(text.find("\r\nVary: Origin\r\n") != text.npos);
  }
  CHECK(ask("GET", "https://c.example").starts_with("HTTP/1.1 200 "));
  CHECK(ask("GET", "https://c.example").find("Access-Control") == std::string::npos);
  CHECK(ask("POST", "https://c.example").starts_with("HTTP/1.1 403 "));
  CHECK(ask("OPTIONS", "https://c.example").starts_with("HTTP/1.1 501 "));
}

TEST_CASE("an empty line after a body doesn't break the next request (RFC 9112 §2.2)") {
  front f;
  auto text = f.answer({post + std::string("Content-Length: 1\r\n\r\na\r\n"),
                        post + std::string(last) + "Content-Length: 1\r\n\r\nb"});
  CHECK(text.find("[a]HTTP/1.1 200 ") != text.npos);
  CHECK(text.ends_with("[b]"));
}

TEST_CASE("incomplete bodies are limited, in total and per address") {
  auto opts = loopback();
  opts.limits.body_bytes_max = 100'000; // and 25,000 per address
  front f(opts);
  auto& bodies = f.context->memory.bodies;
  // An address can always have one body of any length. The budget is returned after the request.
  half_sent first(f, 12'000, 60'000);
  CHECK(bodies.now().used >= 12'000);
  CHECK(bodies.now().largest_user == "127.0.0.1");
  auto refused = f.answer({half_sent::head_of(60'000) + std::string(14'000, 'x')});
  CHECK(refused.starts_with("HTTP/1.1 503 "));
  CHECK(refused.find("too many incomplete requests") != refused.npos);
  CHECK(refused.find("Connection: close\r\n") != refused.npos);
  CHECK(bodies.now().refused == 1);
  CHECK(first.finish().ends_with("[" + std::string(60'000, 'x') + "]"));
  CHECK(bodies.now().used == 0);
  half_sent next(f, 14'000, 60'000);
  CHECK(bodies.now().used >= 14'000);
}

TEST_CASE("a request line may be as long as Nacos' start scripts allow") {
  front f;
  const std::string begin = "GET /nacos/v1/ns/tell?a=", end = " HTTP/1.1\r\nHost: x\r\n";
  const std::string value(500'000, 'x');
  for (std::size_t piece : {500'000UL, 7'000UL}) {
    std::vector<std::string> pieces{begin};
    for (std::size_t at = 0; at < value.size(); at += piece)
      pieces.push_back(value.substr(at, piece));
    pieces.insert(pieces.end(), {end + last + "\r", "\n"});
    auto text = f.answer(pieces);
    CHECK(text.starts_with("HTTP/1.1 200 "));
    CHECK(text.find(" a=" + value + ' ') != text.npos);
  }
  CHECK(f.answer({begin + value + value + end + "\r\n"}).starts_with("HTTP/1.1 431 "));
  CHECK(f.context->memory.bodies.now().used == 0);
}

TEST_CASE(
  "long heads count towards the limit of incomplete requests, also while their body arrives") {
  auto opts = loopback();
  opts.limits.body_bytes_max = 100'000; // and 25,000 per address
  front f(opts);
  auto& held = f.context->memory.bodies;
  half_sent first(f, 0, 10, "X-Real-IP: " + std::string(20'000, 'x') + "\r\n");
  CHECK(held.now().used >= 20'000);
  auto refused = f.answer({post + std::string("X-Real-IP: "), std::string(15'000, 'x')});
  CHECK(refused.find("too many incomplete requests") != refused.npos);
  CHECK(first.finish().ends_with("[" + std::string(10, 'x') + "]"));
  CHECK(held.now().used == 0);
}

TEST_CASE("short bodies don't count towards the limit, however they are split") {
  front f;
  half_sent x(f, 4'500, 8'000);
  CHECK(x.finish().ends_with("[" + std::string(8'000, 'x') + "]"));
  CHECK(f.context->memory.bodies.now().peak == 0);
}

TEST_CASE("a request that waits can notice that its client has left") {
  front f;
  std::promise<std::shared_ptr<reply_sink>> asked;
  waiting = &asked;
  std::optional<keep_alive_client> client(f);
  client->send("/nacos/v1/ns/wait");
  auto sink = asked.get_future().get();
  CHECK_FALSE(sink->client_has_left());
  client.reset();
  while (!sink->client_has_left())
    std::this_thread::yield();
  sink->post(text_reply("late"));
}

TEST_SUITE_END();
