#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "io/http_request.hpp"
#include "io/server_address.hpp"

namespace nacre::sdk {

/// The servers that a client may use. Either they are configured, or a URL returns them, one per
/// line.
class server_list {
public:
  explicit server_list(const io_context& io);

  /// Empty until the URL has returned addresses. Later, the last ones are kept while it fails.
  const std::vector<std::string>& addresses() const { return addresses_; }

  /// The main port of a server. @param address one of `addresses`, or `host:port`
  std::optional<stream_target> http_of(const std::string& address) const;
  /// Its gRPC port.
  std::optional<stream_target> grpc_of(const std::string& address) const;

private:
  void set(const std::vector<std::string>& texts);
  void read_url();
  void on_response(const result<http_response>& x);

  const io_context io_;
  /// For all servers. Stays true, so that a later list can't switch encryption off.
  bool uses_tls_ = false;
  /// Nothing if the addresses are configured.
  std::optional<server_address> url_;
  std::vector<std::string> addresses_;
  /// By the texts in `addresses_`. Those that are invalid are missing.
  std::map<std::string, server_address> known_;
  std::string last_problem_;
  std::shared_ptr<void> request_;
  poll_loop::timer next_read_;
};

} // namespace nacre::sdk
