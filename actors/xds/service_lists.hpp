#pragma once

#include <map>
#include <string>
#include <vector>

#include "actors/node_context.hpp"

namespace nacre {

/// Adds the hash to encoded resources.
xds_content make_xds_content(std::string bytes);

/// A cluster for each visible service. @param kept an earlier list whose clusters stay, or null
xds_content all_xds_clusters(const node_context& node, const xds_content* kept);

/// Istio's entries of all visible services. Encodes only those that have changed. The entry of a
/// shared name stays as it was.
class service_entry_list {
public:
  /// @param keeps_earlier if true, removed and empty services keep their previous entries
  xds_content build(const node_context& node, bool keeps_earlier);
  void clear() { entries_.clear(); }

  /// The services with instances that the last list left out because of their protocol.
  std::vector<service_ref> left_out() const;

private:
  struct entry {
    /// Each revision of a service has its own.
    service_targets_ptr targets;
    std::string bytes;
    bool is_left_out = false;
  };

  static entry entry_of(const node_context& node, const service_view& service);

  std::map<service_ref, entry> entries_;
};

} // namespace nacre
