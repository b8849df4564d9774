#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "actors/bridge/read_list.hpp"
#include "protocol/model/instance_request.hpp"
#include "protocol/model/service_key.hpp"
#include "protocol/model/service_metadata.hpp"

namespace nacre {

/// The settings of a service in Nacos. Lists of services lack them.
struct nacos_settings {
  /// Why they can't be read. Empty if they can.
  std::string problem;
  service_metadata settings;
};

void read_settings(const page_source& from, const service_ref& service,
                   std::function<void(const nacos_settings&)> done);

struct nacos_instances {
  /// Why they are incomplete. Empty if they are not.
  std::string problem;
  nacos_api api = nacos_api::v2;
  std::vector<instance_fields> all;
};

/// Reads the instances in these clusters of a service. Unlike lists for subscribers, the result has
/// those that are offline, and their true health.
void read_instances(const page_source& from, const service_ref& service,
                    std::vector<std::string> clusters,
                    std::function<void(const nacos_instances&)> done);

} // namespace nacre
