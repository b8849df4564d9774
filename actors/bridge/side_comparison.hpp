#pragma once

#include <map>
#include <string>
#include <vector>

#include "actors/bridge/nacos_catalog.hpp"
#include "actors/node_context.hpp"

namespace nacre {

/// An instance that is not the same in nacre and in Nacos.
struct side_difference {
  service_ref service;
  /// `ip:port:cluster`
  std::string instance;
  /// `missing in nacre`, `missing in Nacos`, `health`, `weight` or `metadata`.
  std::string what;

  friend auto operator<=>(const side_difference& a, const side_difference& b) {
    return std::tuple(a.service->view(), a.instance, a.what)
           <=> std::tuple(b.service->view(), b.instance, b.what);
  }
  friend bool operator==(const side_difference& a, const side_difference& b) {
    return (a <=> b) == 0;
  }
};

/// Compares everything in Nacos with this node's view of the services. Any thread.
std::vector<side_difference> compare_sides(const node_context& node,
                                           const std::vector<catalog_service>& theirs);

} // namespace nacre
