#include "grpc/sdk/sdk_server.hpp"

#include "actors/access/remote_callers.hpp"
#include "config/usable_descriptors.hpp"

namespace nacre {

namespace {

listen_options port_of(node_context& node, const std::string& address, std::uint16_t port) {
  auto& opts = node.options.connections;
  return {address, port, with_refused(opts.connections_max),
          with_refused(opts.connections_per_ip_max), remote_caller_report_of(node)};
}

http2_limits limits_of(const options& all) {
  auto& opts = all.connections;
  http2_limits x;
  x.compresses = all.http.compression;
  x.message_bytes_max = opts.message_bytes_max;
  x.message_timeout = all.http.read_timeout;
  x.keepalive_time = opts.keepalive_time;
  x.keepalive_timeout = opts.keepalive_timeout;
  return x;
}

grpc_environment& filled(grpc_environment& env, caf::actor_system& system, api_environment api) {
  take_over_protobuf_log();
  env.api = std::move(api);
  env.system = &system;
  return env;
}

const connection_options& options_of(const grpc_environment& env) {
  return env.api.context->options.connections;
}

} // namespace

sdk_server::sdk_server(io_threads& threads, caf::actor_system& system, api_environment api,
                       const std::string& address, std::uint16_t port)
  : requests_(filled(env_, system, std::move(api))),
    port_(threads, port_of(*env_.api.context, address, port), limits_of(env_.api.context->options),
          env_.api.context->connections.grpc_port, tls_settings_of(options_of(env_)),
          [this](const http2_connection_ptr& connection) {
            return std::make_shared<client_channel>(requests_, connection);
          }) {
  port_.start();
}

sdk_server::~sdk_server() { stop(milliseconds(0)); }

} // namespace nacre
