// gRPC connections with real sockets and clients that write HTTP/2 frames themselves.
#include "net/http2_connection.hpp"

#include <doctest/doctest.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include <algorithm>
#include <deque>
#include <future>
#include <map>
#include <string>
#include <vector>

#include "net/grpc_port.hpp"
#include "tests/kit/http2_pair.hpp"
#include "tests/kit/link_nodes.hpp"
#include "tests/kit/tls_identity.hpp"

TEST_SUITE_BEGIN("http2 connection");

using namespace nacre;
using namespace nacre::test;

namespace {

constexpr std::size_t answer_bytes = 200'000;

/// Responds to each call with `answer_bytes` copies of its first letter.
struct repeating_user final : connection_user {
  int route_of(std::string_view) const override { return 0; }
  http2_call_ptr take_call(int) override {
    auto call = std::make_shared<recorded_call>(10'000);
    call->on_each = [](recorded_call& of, std::string_view x) {
      of.reply(message_of(std::string(answer_bytes, x.front())));
    };
    return call;
  }
  bool is_known() const override { return true; }
  void on_closed(connect_failure, const call_status&) override {}
};

/// Calls a function for each call.
struct observing_user final : connection_user {
  explicit observing_user(std::function<void()> f) : on_call(std::move(f)) {}
  int route_of(std::string_view) const override { return 0; }
  http2_call_ptr take_call(int) override {
    on_call();
    return std::make_shared<recorded_call>(10'000);
  }
  bool is_known() const override { return true; }
  void on_closed(connect_failure, const call_status&) override {}

  std::function<void()> on_call;
};

bool has_data(const tcp_client& x) {
  pollfd readable{x.handle, POLLIN, 0};
  return ::poll(&readable, 1, 0) == 1;
}

std::string four_bytes(std::uint32_t x) {
  return {static_cast<char>(x >> 24), static_cast<char>(x >> 16), static_cast<char>(x >> 8),
          static_cast<char>(x)};
}

/// Reads this number of bytes, or fewer if the server closes the connection or is silent for 5 s.
std::string receive(const tcp_client& from, std::size_t size) {
  std::string bytes(size, '\0');
  auto got = ::recv(from.handle, bytes.data(), size, MSG_WAITALL);
  bytes.resize(got < 0 ? 0 : static_cast<std::size_t>(got));
  return bytes;
}

/// A port that accepts clients with and without TLS, and a crowd that has sent nothing yet.
struct crowded_port {
  crowded_port() {
    tls_stream(client_tls({.enabled = true, .trusts_any = true}).get(), "127.0.0.1").start(hello);
    threads.start();
    port.start();
    while (crowd.size() < 20)
      REQUIRE(crowd.emplace_back(port.port()).connected);
  }

  /// The hellos of the crowd and then the call of a new client without TLS arrive while the thread
  /// is busy. `on_call` runs on that thread.
  void arrive(const std::function<void()>& on_call) {
    std::promise<void> called;
    observer = [&] {
      on_call();
      called.set_value();
    };
    tcp_client caller(port.port());
    REQUIRE(caller.connected);
    while (counters.accepted <= crowd.size())
      std::this_thread::yield();
    threads.on_each([](std::size_t) {}); // takes the first events of the sockets
    threads.on_each([&](std::size_t) {
      for (auto& x : crowd)
        CHECK(x.send(hello));
      CHECK(caller.send(preface + frame(4, 0, 0, "") + frame(1, 4, 1, request_head("/call"))));
      ::shutdown(caller.handle, SHUT_WR);
    });
    called.get_future().wait();
    threads.on_each([&](std::size_t) { observer = nullptr; });
  }

  bool is_answered(const tcp_client& x) const { return receive(x, 1) == hello.substr(0, 1); }

  scratch_files files;
  tls_identity identity;
  tls_settings tls{.enabled = true,
                   .plain_too = true,
                   .certificate = files.write("certificate.pem", identity.certificate()),
                   .key = files.write("key.pem", identity.key())};
  http2_limits limits{.handshake_timeout = std::chrono::minutes(10)};
  std::string hello;
  std::deque<tcp_client> crowd;
  std::function<void()> observer;
  std::vector<std::weak_ptr<http2_connection>> accepted;
  io_threads threads{1};
  port_counters counters;
  grpc_port::user_maker make_user = [this](const http2_connection_ptr& x) {
    accepted.push_back(x);
    return std::make_shared<observing_user>([this] { observer(); });
  };
  grpc_port port{threads, {"127.0.0.1", 0, 100, 100}, limits, counters, tls, make_user};
};

} // namespace

TEST_CASE("a connection that pauses while reading continues later, however much has arrived") {
  io_threads threads(1);
  threads.start();
  port_counters counters;
  grpc_port port(threads, {"127.0.0.1", 0, 10, 10}, {}, counters, {},
                 [](const http2_connection_ptr&) { return std::make_shared<repeating_user>(); });
  port.start();
  constexpr std::uint32_t window = 1u << 30;
  auto calls = preface + frame(4, 0, 0, std::string("\0\4", 2) + four_bytes(window))
               + frame(8, 0, 0, four_bytes(window));
  constexpr std::uint32_t count = 60;
  auto letter = [](std::uint32_t i) { return static_cast<char>('a' + i % 26); };
  for (std::uint32_t i = 0; i < count; ++i) // more than the server reads at a time
    calls += frame(1, 4, 1 + 2 * i, request_head("/repeat"))
             + frame(0, 1, 1 + 2 * i, grpc_message(std::string(4'000, letter(i))));
  {
    tcp_client client(port.port());
    REQUIRE(client.connected);
    timeval patience{5, 0};
    ::setsockopt(client.handle, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    auto sent = std::async(std::launch::async, [&] { return client.send(calls); });
    std::map<std::uint32_t, std::string> answers;
    std::uint32_t ended = 0;
    while (ended < count) {
      auto head = receive(client, 9);
      if (head.size() < 9)
        break;
      auto at = [&](std::size_t i) { return std::uint32_t{static_cast<unsigned char>(head[i])}; };
      auto body = receive(client, at(0) << 16 | at(1) << 8 | at(2));
      auto stream = at(7) << 8 | at(8);
      if (at(3) == 0)
        answers[stream] += body;
      ended += at(3) == 1 && (at(4) & 1) != 0;
    }
    CHECK(sent.get());
    CHECK(ended == count);
    for (std::uint32_t i = 0; i < count; ++i)
      CHECK((answers[1 + 2 * i] == grpc_message(std::string(answer_bytes, letter(i)))));
  }
  port.stop(milliseconds(100));
  CHECK(counters.broken == 0);
}

TEST_CASE_FIXTURE(crowded_port,
                  "a call doesn't wait for the TLS handshakes of a crowd that came before it") {
  arrive([&] { CHECK(std::none_of(crowd.begin(), crowd.end(), has_data)); });
  for (auto& x : crowd)
    CHECK(is_answered(x));
}

TEST_CASE_FIXTURE(crowded_port, "the newest TLS handshake is served first") {
  auto answers = ::epoll_create1(0); // reports sockets in the order in which they became ready
  for (auto& x : crowd) {
    epoll_event event{EPOLLIN | EPOLLONESHOT, {.fd = x.handle}};
    CHECK(::epoll_ctl(answers, EPOLL_CTL_ADD, x.handle, &event) == 0);
  }
  arrive([] {});
  for (auto x = crowd.rbegin(); x != crowd.rend(); ++x) {
    epoll_event event{};
    CHECK(::epoll_wait(answers, &event, 1, 60'000) == 1);
    CHECK(int{event.data.fd} == x->handle);
  }
  ::close(answers);
}

TEST_CASE_FIXTURE(crowded_port,
                  "a client that leaves while it waits gets no TLS handshake, and is released") {
  constexpr std::size_t leaving = 10;
  arrive([&] { ::shutdown(crowd[leaving].handle, SHUT_WR); });
  for (std::size_t i = 0; i < crowd.size(); ++i)
    CHECK(is_answered(crowd[i]) == (i != leaving));
  threads.on_each([&](std::size_t) { CHECK(accepted[leaving].expired()); });
}

TEST_SUITE_END();
