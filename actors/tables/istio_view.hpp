#pragma once

#include <vector>

#include "actors/tables/service_view.hpp"
#include "protocol/discovery/istio_ports.hpp"
#include "protocol/discovery/service_names.hpp"

namespace nacre {

/// Chooses the host and the ports of a service for Istio. Any thread.
inline istio_ports istio_ports_of(const service_view& service, const istio_rules& rules) {
  std::vector<service_target> instances;
  service.for_each_instance([&](const publication&, const instance& x) {
    if (auto target = target_of(x))
      instances.push_back(*std::move(target));
  });
  return choose_istio_ports(host_name_of(service.key->view()).value_or(""), rules,
                            make_targets(std::move(instances)), *service.targets());
}

} // namespace nacre
