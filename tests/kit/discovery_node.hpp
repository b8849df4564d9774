#pragma once

#include <cstdint>
#include <string>

#include "tests/kit/http_api.hpp"

namespace nacre::test {

inline options with_discovery(options opts = {}) {
  opts.dns.enabled = opts.xds.enabled = true;
  opts.liveness.expire_instance = false;
  return opts;
}

/// A node with DNS and xDS, without sockets.
class discovery_node : public http_node {
public:
  enum class age : std::uint8_t { warming_up, warm };

  explicit discovery_node(options opts = with_discovery(), age is = age::warm)
    : http_node(std::move(opts)) {
    if (is == age::warm)
      warm_up();
  }

  /// @param more further parameters of the registration
  void add(const std::string& service, const std::string& ip, const std::string& more = "port=80") {
    done(http_method::post,
         "/nacos/v1/ns/instance?serviceName=" + service + "&ip=" + ip + '&' + more);
  }
};

} // namespace nacre::test
