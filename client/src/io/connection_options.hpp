#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include <nacre/options.hpp>

namespace nacre::sdk {

/// How the client speaks with servers.
enum class protocol : std::uint8_t {
  /// gRPC, or HTTP if no server has gRPC.
  any,
  grpc,
  http
};

/// Everything that connections need from the options of a client.
struct connection_options {
  /// As the user wrote them, possibly with `http://` or `https://`, or one URL of a server list.
  std::vector<std::string> servers;
  std::string namespace_id = {};
  std::string username = {};
  std::string password = {};
  std::string access_key = {};
  std::string secret_key = {};
  /// Of the HTTP API, where clients log in.
  std::string context_path = "/nacos";
  sdk::protocol protocol = protocol::any;

  /// Encrypts all connections. An `https://` in `servers` does the same.
  bool tls = false;
  /// The same, except for main ports with `http://`. Nacos can have TLS on its gRPC port alone.
  bool tls_by_default = false;
  /// Whether gRPC is encrypted if the rest is.
  bool tls_grpc = true;
  /// Accepts all certificates.
  bool tls_trusts_all = false;
  // Paths of PEM files. If there is no `tls_ca`, the system's authorities are trusted.
  std::string tls_ca = {};
  std::string tls_certificate = {};
  std::string tls_key = {};
  /// If `tls_key` is encrypted.
  std::string tls_key_password = {};

  /// For one request.
  std::chrono::milliseconds timeout{3000};
  /// The gRPC port is the port of the server plus this number.
  int grpc_port_offset = 1000;
  std::string app_name = {};
  /// May be called on the I/O thread only.
  std::function<void(log_level, std::string_view)> log = {};
};

} // namespace nacre::sdk
