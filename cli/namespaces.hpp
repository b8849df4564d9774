#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/node_client.hpp"

/// Which namespaces exist. Clients of Nacos may use any id, so a namespace also exists if nobody
/// has created it, as long as it contains something.
namespace nacre::cli {

struct created_namespace {
  /// As in `--namespace`.
  std::string id;
  std::string name;
};

/// The namespaces in an answer of `/v1/console/namespaces`.
std::vector<created_namespace> namespaces_in(const std::string& json);

struct namespace_content {
  std::int64_t services = 0;
  std::int64_t configs = 0;

  bool empty() const { return services == 0 && configs == 0; }
};

/// @throws failure also if the user may not list all of the namespace
namespace_content content_of(node_client& node, const std::string& id);

/// Fails if there is no such namespace, with a suggestion.
void require_namespace(node_client& node, const std::string& id);

/// For commands that may also prepare a namespace before its first use.
void warn_of_unknown_namespace(node_client& node, const std::string& id);

/// The message for a missing namespace.
std::string no_namespace(const std::string& id, const std::vector<created_namespace>& known);

} // namespace nacre::cli
