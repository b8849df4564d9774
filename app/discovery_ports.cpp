#include "app/discovery_ports.hpp"

#include <stdexcept>

#include "logging/logs.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

template <class Server>
void start_or_report(std::optional<Server>& server, std::string_view protocol,
                     const std::string& where, cell<std::string>& failure) {
  try {
    server->start();
    logs::api.info("discovery-port-started {} on {}", protocol, where);
  } catch (const std::runtime_error& failed) {
    server.reset();
    failure.set(failed.what());
    logs::api.error("discovery-port-failed {}: {}; the node works without it", protocol,
                    failed.what());
  }
}

} // namespace

discovery_ports::discovery_ports(io_threads& threads, caf::actor_system& system,
                                 const node_context_ptr& context) {
  auto& opts = context->options;
  auto& discovery = context->discovery;
  if (opts.dns.enabled) {
    dns_.emplace(threads, context);
    start_or_report(dns_, "DNS", join_host_port(opts.dns.address, opts.dns.port),
                    discovery.dns.failure);
  }
  if (opts.xds.enabled) {
    xds_.emplace(threads, system, context);
    start_or_report(xds_, "xDS", "port " + std::to_string(opts.xds.port), discovery.xds.failure);
  }
  if ((dns_ || xds_) && !discovery.names.shows_any())
    logs::auth.warn("discovery-shows-nothing: with authentication, DNS and xDS refuse all clients "
                    "until nacre.discovery.namespaces lists the namespaces that they may see");
}

void discovery_ports::stop() {
  dns_.reset();
  if (xds_)
    xds_->stop(milliseconds(1'000));
}

} // namespace nacre
