#pragma once

#include <chrono>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "io/http_link.hpp"

namespace nacre::sdk {

/// Connects with gRPC, or with HTTP if no server accepts gRPC. Then it suggests now and then to try
/// gRPC again, because the servers may have been upgraded. It never replaces TLS by plain HTTP.
class protocol_choice {
public:
  protocol_choice(const io_context& io, const server_list& servers, login& login)
    : io_(io), servers_(servers), login_(login) {}

  std::unique_ptr<link> connect(const std::string& server, link_events& events);

private:
  class grpc_attempt;
  class http_attempt;
  using time = std::chrono::steady_clock::time_point;

  bool must_use_http() const;
  /// Whether the server has TLS only for gRPC.
  bool would_lose_tls(const std::string& server) const;
  bool has_all_servers(const std::map<std::string, error>& x) const;

  std::string why_not_grpc(const std::string& server) const;

  void on_grpc_open(const std::string& server);
  void on_grpc_closed(const std::string& server, bool was_open, const error& why);
  void on_http_open(const std::string& server);
  /// @returns the reason to report
  error on_http_refused(const std::string& server, const error& why);
  void leave(std::unique_ptr<http_link> x);

  const io_context io_;
  const server_list& servers_;
  login& login_;
  /// The servers that have refused a protocol since it worked, and why.
  std::map<std::string, error> without_grpc_;
  std::map<std::string, error> without_http_;
  int open_grpc_links_ = 0;
  /// When the last gRPC connection was lost.
  std::optional<time> grpc_end_;
  bool is_logged_ = false;
  /// Links that deregister their instances.
  std::list<std::unique_ptr<http_link>> leaving_;
};

} // namespace nacre::sdk
