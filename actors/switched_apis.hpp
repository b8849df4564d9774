#pragma once

#include "actors/node_context.hpp"

namespace nacre {

/// An API with its own switch for authentication.
struct switched_api {
  const char* name;
  /// Follows `nacos.core.auth.`.
  const char* key;
  access_scope scope;
};

inline constexpr switched_api switched_apis[] = {
  {"client", "enabled", access_scope::client},
  {"admin", "admin.enabled", access_scope::admin},
  {"console", "console.enabled", access_scope::console}};

/// Whether the API needs a login on all ports, because of its own switch or theirs.
inline bool requires_login(const node_context& node, access_scope api) {
  auto& access = node.access.table;
  return access.protects(api)
         || (access.protects(access_scope::client)
             && (node.options.http.console_port == 0 || access.protects(access_scope::console)));
}

} // namespace nacre
