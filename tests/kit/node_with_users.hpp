#pragma once

#include <string>

#include "tests/kit/access.hpp"
#include "tests/kit/http_api.hpp"

namespace nacre::test {

/// The HTTP API of a node that requires logins.
struct node_with_users : http_node {
  explicit node_with_users(const users& all) : http_node(with_access({})) {
    set_users(context->access.table, all);
  }

  reply ask_as(const std::string& user, http_method method, const std::string& target,
               std::string_view body = {}) {
    auto request = request_of(method, "M", target);
    auto token = token_of(user, context->clock.wall());
    request.access_token = token;
    request.body = body;
    return ask(request);
  }

  /// @returns the body of the response, which must be a success
  std::string read_as(const std::string& user, const std::string& target) {
    auto answer = ask_as(user, http_method::get, target);
    CHECK(answer.status == 200);
    return body_of(answer);
  }
};

} // namespace nacre::test
