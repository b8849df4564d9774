#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <boost/asio/io_context.hpp>

#include "net/tls/tls_settings.hpp"

/// HTTP requests to other servers.
namespace nacre {

struct http_proxy {
  /// Empty if there is no proxy.
  std::string host;
  std::uint16_t port = 0;
  /// The value of the header `Proxy-Authorization`, or empty.
  std::string authorization;
};

struct http_address {
  /// A name or an address, IPv6 without brackets.
  std::string host;
  std::uint16_t port;
  /// The server's certificate must be valid for `host`, and come from an authority in `trust`, or
  /// one that this machine trusts. A server that demands a certificate gets the one in these
  /// settings.
  tls_settings tls = {};
  /// Whether `tls` are the server's own settings. Then it only has to show the same certificate.
  bool knows_server = false;
  http_proxy proxy = {};
};

struct http_patience {
  /// The request fails if its response takes longer. For a file, this applies to each part.
  std::chrono::milliseconds timeout{60'000};
  /// Called a few times per second while the request takes.
  std::function<void()> on_wait = {};
};

struct http_query {
  /// Such as `POST`.
  std::string method;
  std::string target;
  /// The value of the `Authorization` header, or empty.
  std::string authorization = {};
  /// Parameters. `POST` and `PUT` send them in the body, like a form.
  std::vector<std::pair<std::string, std::string>> fields = {};
  /// Other headers.
  std::vector<std::pair<std::string, std::string>> headers = {};
  /// The request fails if the response is longer, unless it goes to a file.
  std::uint64_t text_bytes_max = 256 * 1024 * 1024;
  /// The body, which is JSON unless `headers` name a type. With it, the parameters are in the
  /// target.
  std::string json = {};
};

/// An open connection to a server.
struct http_channel;

struct http_answer {
  unsigned status;
  std::string body;
  /// The header `Content-Encoding`.
  std::string encoding = {};
  /// The header `Nacre-Warning`.
  std::string warning = {};
  /// Only after `http_start_kept`. Null if the server closes the connection.
  std::shared_ptr<http_channel> channel = {};
};

/// @param problem why there is no response, such as an unusable file for TLS. Otherwise empty
using http_done = std::function<void(const std::string& problem, http_answer)>;

/// Sends a request on a connection of its own, without waiting. Calls `done` once on the thread of
/// `io`, unless `io` stops earlier.
/// @param timeout for the whole request, after the lookup of the host name
void http_start(boost::asio::io_context& io, const http_address& to, const http_query& query,
                std::chrono::milliseconds timeout, http_done done);

/// The same for repeated requests to one server. The answer has the connection for the next one.
/// @param timeout for each step, so a long response may take longer while it makes progress
/// @param channel that of the previous answer, or null
void http_start_kept(boost::asio::io_context& io, const http_address& to, const http_query& query,
                     std::chrono::milliseconds timeout, std::shared_ptr<http_channel> channel,
                     http_done done);

/// The request was sent, so the server may have handled it.
class unanswered_request : public std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Sends a request and waits for the response, so it is for commands, not for a running node.
/// @throws std::runtime_error with the reason if there is none, such as `unanswered_request`
http_answer http_send(const http_address& to, const http_query& query,
                      const http_patience& patience = {});

/// Downloads a resource to a new file, without keeping it in memory. Waits like `http_send`.
/// @throws std::runtime_error also if the status is not 200
void http_download(const http_address& from, const http_query& query,
                   const std::filesystem::path& file, const http_patience& patience = {});

} // namespace nacre
