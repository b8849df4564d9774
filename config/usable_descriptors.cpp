#include "config/usable_descriptors.hpp"

#include <algorithm>
#include <cstdint>

#include <sys/resource.h>

namespace nacre {

std::size_t usable_descriptors() {
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0)
    return SIZE_MAX;
  limit.rlim_cur = limit.rlim_max;
  setrlimit(RLIMIT_NOFILE, &limit);
  return limit.rlim_cur;
}

bool fit_connections(options& opts, std::size_t descriptors) {
  constexpr std::size_t own = 64;
  auto left = descriptors - std::min(descriptors, descriptors / 8 + own);
  auto& http = opts.http.connections_max;
  auto& clients = opts.connections.connections_max;
  auto& dns = opts.dns.connections_max;
  auto& xds = opts.xds.streams_max;
  auto wanted = http + with_refused(clients) + (opts.dns.enabled ? dns : 0)
                + (opts.xds.enabled ? with_refused(xds) : 0);
  if (wanted <= left)
    return false;
  auto fitted = [&](std::size_t bound) { return std::max<std::size_t>(bound * left / wanted, 1); };
  http = fitted(http);
  clients = fitted(clients);
  dns = fitted(dns);
  xds = fitted(xds);
  return true;
}

} // namespace nacre
