#pragma once

#include <string_view>

#include "protocol/configs/config_entry.hpp"
#include "protocol/model/metadata.hpp"

namespace nacre {

/// The properties of a client that decide which version it sees.
struct config_reader {
  std::string_view ip{};
  /// The tag of the client. Without a version for it, the client sees the formal one.
  std::string_view tag{};
  /// The tag that a request names. Without a version for it, the request finds nothing.
  std::string_view wanted_tag{};
  /// The labels of its connection. Null over HTTP.
  const metadata_map* labels = nullptr;
};

struct visible_config {
  /// The version that the client sees. Null if there is none for it.
  const config_version* version = nullptr;
  /// The gray version to which `version` belongs. Null for the formal one.
  const gray_version* gray = nullptr;

  std::string_view md5() const { return version ? std::string_view(version->md5) : ""; }
};

/// The version that a client sees. Queries, listeners and long polls all use this function, because
/// clients ask again without end if these disagree. As in Nacos, `beta` has precedence over tags,
/// and tags over labels. A rollout comes last, so that other gray versions keep their clients.
/// @param entry may be null
visible_config visible_to(const config_reader& who, const config_entry* entry);

/// Whether `clients`, a list of addresses and networks, contains `ip`.
bool lists_client(std::string_view clients, std::string_view ip);

} // namespace nacre
