#include "grpc/link/cluster_server.hpp"

#include "grpc/link/link_channel.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Limits for connections without a link. `link_limits` has the limits for links.
constexpr std::size_t connections_max = 1'024;
constexpr std::size_t connections_per_address_max = 256;

/// How long to wait for open calls to end. After that, they are cancelled.
constexpr milliseconds stop_grace{500};

http2_limits port_limits(const link_limits& limits) {
  http2_limits x;
  x.streams_max = 8; // per TCP connection; nodes need only one
  x.message_bytes_max = link_message_bytes_max;
  x.partial_bytes_max = 2 * link_message_bytes_max;
  x.stranger_partial_bytes_max = 64 * 1024; // the messages of the handshake are short
  x.handshake_timeout = limits.handshake_timeout;
  x.stranger_idle = milliseconds(30'000);
  x.keepalive_time = limits.keepalive_time;
  x.keepalive_timeout = limits.keepalive_timeout;
  return x;
}

tls_settings tls_of(const cluster_options& opts, const std::string& self) {
  auto settings = tls_settings_of(opts);
  settings.clients_are_servers = true;
  if (auto own = split_host_port(self))
    settings.own_host = without_brackets(own->host);
  return settings;
}

} // namespace

cluster_server::cluster_server(io_threads& threads, const cluster_options& opts, std::string self,
                               const std::string& address, std::uint16_t port,
                               link_handlers handlers, port_counters& counters,
                               const link_limits& limits)
  : desk_(std::make_shared<link_acceptor>(identity_of(opts), std::move(self), std::move(handlers),
                                          limits)),
    port_(threads,
          {address, port, connections_max, connections_per_address_max, desk_->handlers.on_remote},
          port_limits(limits), counters, tls_of(opts, desk_->self),
          [this](const http2_connection_ptr& connection) {
            return std::make_shared<link_channel>(desk_, connection);
          }) {
  take_over_protobuf_log();
  port_.start();
}

cluster_server::~cluster_server() { stop(); }

void cluster_server::stop() {
  desk_->stop();
  port_.stop(stop_grace);
}

} // namespace nacre
