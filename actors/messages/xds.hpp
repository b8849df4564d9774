#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/local_message.hpp"
#include "protocol/nacos/shared_part.hpp"

/// Messages of xDS.
namespace nacre {

/// Names of resources, sorted and without duplicates.
using xds_names = std::shared_ptr<const std::vector<std::string>>;

/// Encoded resources that all streams share.
struct xds_content {
  shared_part bytes;
  std::uint64_t hash = 0;
  /// Only in the list of all clusters: their names, sorted.
  std::vector<std::string> names = {};
  /// The list of all services exceeds its limit, and has no bytes.
  bool is_too_large = false;
  /// The list of all services may lack some that clients know from before the start of this node.
  bool is_partial = false;
};

using xds_content_ptr = std::shared_ptr<const xds_content>;

/// The client has changed its subscriptions, or rejected a response. Its `xds_client` has the
/// details.
struct xds_requested {};

/// The connection has taken the last response of this type. Empty: there is room for long ones
/// again.
struct xds_writable {
  std::string type_url;
};

/// The call is over.
struct xds_call_ended {};

/// The catalog has forgotten what the streams watch.
struct xds_catalog_restarted {};

/// A new stream has its actor.
struct supervise_xds_stream {
  std::uint64_t stream = 0;
};

/// Everything that a stream needs from now on. The catalog responds with `xds_changed`.
struct xds_watch {
  std::uint64_t stream = 0;
  xds_names endpoints = std::make_shared<const std::vector<std::string>>();
  bool all_clusters = false;
  bool service_entries = false;
};

/// New content for a stream.
struct xds_changed {
  /// Whether this is the response to `xds_watch`.
  bool is_response = false;
  /// Names with their localities.
  std::vector<std::pair<std::string, xds_content_ptr>> endpoints = {};
  // Null if there is nothing new:
  xds_content_ptr all_clusters = {};
  xds_content_ptr service_entries = {};
};

} // namespace nacre
