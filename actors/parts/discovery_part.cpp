#include "actors/parts/discovery_part.hpp"

#include "logging/logs.hpp"
#include "protocol/discovery/service_names.hpp"

namespace nacre {

/// xDS has no logins, so its clients must not be able to use the memory that registrations need.
discovery_part::discovery_part(const options& opts, std::size_t memory_bytes_max)
  : names(opts),
    allowed_networks(network_list::parse(opts.discovery.allowed_networks).value_or(network_list())),
    istio(opts.xds),
    xds(memory_bytes_max / 4) {}

discovery_part::xds_members::xds_members(std::size_t name_bytes_max)
  : names({name_bytes_max, name_bytes_max / 2, name_bytes_max / 2}, "bytes of names in xDS") {}

std::string_view discovery_part::refusal_of(const ip_address& client, std::string_view protocol,
                                            steady_time now) {
  std::string_view why;
  if (!allowed_networks.contains(client))
    why = "the client's address is not in nacre.discovery.allowed-networks";
  else if (!names.shows_any())
    why = "authentication is on, and nacre.discovery.namespaces lists no namespace";
  if (!why.empty() && logged.admit(ip_text(client), protocol, now))
    logs::auth.warn("discovery-refused {} over {}: {}", ip_text(client), protocol, why);
  return why;
}

std::vector<xds_client_ptr> discovery_part::subscribers_of(const service_ref& service) const {
  auto found = xds.streams.followers(service);
  if (auto of_all = xds.streams.followers(nullptr); !of_all.empty())
    if (auto name = host_name_of(service->view()); name)
      if (auto match = names.find(*name); match.service == service && !match.is_disputed())
        found.append_range(of_all);
  return found;
}

} // namespace nacre
