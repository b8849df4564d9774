#include "config/usable_descriptors.hpp"

#include <algorithm>
#include <cstdint>

#include <sys/resource.h>

#include "config/usable_cores.hpp"

namespace nacre {

std::size_t usable_descriptors() {
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0)
    return SIZE_MAX;
  limit.rlim_cur = limit.rlim_max;
  setrlimit(RLIMIT_NOFILE, &limit);
  return limit.rlim_cur;
}

namespace {

/// Waiting clients can't make room, so they must leave some for heartbeats and probes.
void fit_polls(options& opts) {
  auto connections = opts.http.connections_max;
  opts.configs.polls_max = std::min(opts.configs.polls_max, connections - connections / 10);
}

} // namespace

bool fit_connections(options& opts, std::size_t descriptors) {
  constexpr std::size_t of_node = 54, per_io_thread = 5;
  auto io_threads = opts.http.io_threads != 0 ? opts.http.io_threads : planned_cores();
  auto own = of_node + per_io_thread * std::max<std::size_t>(io_threads, 2);
  fit_polls(opts);
  auto left = descriptors - std::min(descriptors, descriptors / 8 + own);
  auto& http = opts.http.connections_max;
  auto& clients = opts.connections.connections_max;
  auto& dns = opts.dns.connections_max;
  auto& xds = opts.xds.streams_max;
  auto wanted = http + with_refused(clients) + (opts.xds.enabled ? with_refused(xds) : 0);
  if (wanted + (opts.dns.enabled ? dns : 0) <= left)
    return false;
  // The limit of DNS is small already, and HAProxy reconnects in a loop when it is refused.
  dns = std::clamp<std::size_t>(left / 8, 1, dns);
  left -= opts.dns.enabled ? std::min(dns, left) : 0;
  auto fitted = [&](std::size_t bound) {
    return std::clamp<std::size_t>(bound * left / wanted, 1, bound);
  };
  http = fitted(http);
  clients = fitted(clients);
  xds = fitted(xds);
  fit_polls(opts);
  return true;
}

} // namespace nacre
