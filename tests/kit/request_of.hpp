#pragma once

#include <algorithm>
#include <array>

#include "http/server/http_call.hpp"

namespace nacre::test {

/// The request that the parser would create for `target`, which must outlive it.
inline http_request request_of(http_method method, std::string_view name, std::string_view target) {
  http_request x;
  x.method = method;
  x.method_name = name;
  auto mark = target.find('?');
  x.uri = target.substr(0, mark);
  if (mark != target.npos)
    x.query = target.substr(mark + 1);
  x.remote_ip = "10.9.9.9";
  return x;
}

/// Adds the local credential, as a command does, if the request is an administrator's change and
/// the node has no authentication.
inline http_request as_operator(node_context& node, http_request x) {
  auto is_below = [&](std::string_view topic) {
    return x.uri.starts_with("/nacre/admin/" + std::string(topic));
  };
  std::array topics = {"bridges", "connections", "drain", "log", "review", "sites", "store"};
  bool is_change =
    !is_read(x.method) && (std::ranges::any_of(topics, is_below) || x.uri.ends_with("/ops/raft"));
  if (is_change && !node.options.access.is_enabled() && x.access_token.empty())
    x.access_token = node.access.local_credential = "local";
  return x;
}

/// The complete body of a response.
inline std::string body_of(const reply& x) {
  auto text = x.body;
  for (auto part : x.shared)
    text += part;
  return text.append(x.tail);
}

} // namespace nacre::test
