#include "http/server/console_port.hpp"

#include <algorithm>

#include "logging/logs.hpp"

namespace nacre {

namespace {

/// `fit_connections` reserves enough descriptors for this share of the main port's connections.
constexpr std::size_t share_of_connections = 10;

http_options options_of_console(http_options options) {
  options.port = options.console_port;
  options.context_path = options.console_context_path;
  options.connections_max =
    std::max<std::size_t>(options.connections_max / share_of_connections, 1);
  options.connections_per_address_max =
    std::min(options.connections_per_address_max, (options.connections_max + 1) / 2);
  return options;
}

} // namespace

console_port::console_port(io_threads& threads, const api_environment& environment)
  : options_(options_of_console(environment.context->options.http)),
    server_(threads, options_, router::for_console(environment)) {}

void console_port::start() {
  try {
    server_.start();
    logs::api.info("console-port-started {}", port());
  } catch (const std::runtime_error& failed) {
    server_.stop(milliseconds(0));
    logs::api.warn(
      "console-port-failed: {}; the node works without it. Set nacos.console.port to a "
      "free port, or to 0",
      failed.what());
  }
}

} // namespace nacre
