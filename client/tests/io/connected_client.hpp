#pragma once

#include <condition_variable>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "io/io_surroundings.hpp"
#include "tests/io/scripted_server.hpp"

namespace nacre::sdk::test {

/// A connection on a real I/O thread, for tests that wait.
class connected_client : private link_events {
public:
  using milliseconds = std::chrono::milliseconds;

  /// @param server may be empty: then the first one that the client knows
  explicit connected_client(connection_options options, std::string server = {})
    : options_(prepared(std::move(options))), thread_(options_, [] {}) {
    thread_.post([this, server] { connect(server); });
  }

  /// Connects again, by default to the first server that the client knows.
  void reconnect(const std::string& server = {}) {
    run([&] {
      link_.reset();
      note([&] {
        opened.reset();
        closed.reset();
        moved.reset();
      });
      connect(server);
    });
  }

  ~connected_client() override { disconnect(); }

  void disconnect() {
    run([this] { link_.reset(); });
  }

  /// Runs a function on the I/O thread, and waits for it.
  void run(const std::function<void()>& work) {
    bool done = false;
    thread_.post([&] {
      work();
      std::lock_guard guard(lock_);
      done = true;
      changed_.notify_all();
    });
    wait([&] { return done; });
  }

  template <class Condition>
  bool wait(Condition is_true, milliseconds patience = milliseconds(10'000)) {
    std::unique_lock guard(lock_);
    return changed_.wait_for(guard, patience, is_true);
  }

  bool opens(milliseconds patience = milliseconds(10'000)) {
    wait([&] { return opened || closed; }, patience);
    return opened.has_value();
  }

  /// Returns why the connection ended.
  error end(milliseconds patience = milliseconds(10'000)) {
    CHECK(wait([&] { return closed.has_value(); }, patience));
    return closed.value_or(error{});
  }

  answer ask(const std::string& type, std::string body = "{}",
             milliseconds patience = milliseconds(3000)) {
    std::optional<answer> got;
    thread_.post([&] {
      link_->send({type, body}, patience, [&](answer x) {
        std::lock_guard guard(lock_);
        got = std::move(x);
        changed_.notify_all();
      });
    });
    REQUIRE(wait([&] { return got.has_value(); }));
    return *got;
  }

  io_thread& thread() { return thread_; }

  std::optional<server_info> opened;
  std::optional<error> closed;
  std::optional<std::string> moved;
  std::vector<message> pushes;
  std::vector<std::string> logged;

private:
  void connect(const std::string& server) {
    auto known = thread_.outside().servers();
    link_ =
      thread_.outside().connect(!server.empty() || known.empty() ? server : known.front(), *this);
  }

  connection_options prepared(connection_options x) {
    x.log = [this](log_level, std::string_view text) {
      std::lock_guard guard(lock_);
      logged.emplace_back(text);
    };
    return x;
  }

  void note(const std::function<void()>& change) {
    std::lock_guard guard(lock_);
    change();
    changed_.notify_all();
  }

  void on_open(const server_info& x) override {
    note([&] { opened = x; });
  }
  void on_push(const std::string& type, const std::string& body) override {
    note([&] { pushes.push_back({type, body}); });
  }
  void on_move(const std::string& x) override {
    note([&] { moved = x; });
  }
  void on_closed(const error& x) override {
    note([&] { closed = x; });
  }

  std::mutex lock_;
  std::condition_variable changed_;
  connection_options options_;
  std::unique_ptr<sdk::link> link_;
  io_thread thread_;
};

/// Options for a server that has HTTP and gRPC on the same port.
inline connection_options options_for(const std::string& server) {
  connection_options x;
  x.servers = {server};
  x.grpc_port_offset = 0;
  return x;
}

} // namespace nacre::sdk::test
