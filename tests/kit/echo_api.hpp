#pragma once

#include <optional>
#include <string>
#include <utility>

#include "tests/kit/http_api.hpp"

namespace nacre::test {

/// Responds with the parameters that a handler receives, and the service that the filters of v1
/// have read.
inline std::optional<reply> echo(http_call& c) {
  std::string text;
  for (auto key : {"serviceName", "groupName", "ip", "port", "a", "b"})
    if (c.params.find(key))
      text += std::string(key) + "=" + std::string(c.optional(key)) + ";";
  if (auto joined = c.params.joined("a"))
    text += "joined=" + *joined + ";";
  if (!c.v1_service.name.empty())
    text += "service=" + std::string(c.v1_service.group) + "|" + std::string(c.v1_service.name);
  return text_reply(text);
}

/// Responds with the name and the address of the client.
inline std::optional<reply> echo_client(http_call& c) {
  return text_reply(std::string(c.agent()) + "|" + c.source_ip());
}

inline void add_echo_calls(api_table& table) {
  using enum http_method;
  for (auto method : {get, post, put, del, patch}) {
    table.add(
      {method, "/v1/ns/echo", main_api, echo, api_style::naming_v1, needs_naming, cost::small, ""});
    table.add(
      {method, "/v2/ns/echo", main_api, echo, api_style::naming, needs_naming, cost::small, ""});
  }
  table.add({get, "/nacre/admin/echo", main_api, echo, api_style::own,
             needs_login(reveals::nothing), cost::small, ""});
  table.add({get, "/v1/ns/client", main_api, echo_client, api_style::naming_v1,
             needs_login(reveals::nothing), cost::small, ""});
}

/// An `http_api` with calls that show what handlers receive.
class echo_api : public http_api {
public:
  explicit echo_api(options opts = {}, void (*add_more)(api_table&) = add_echo_calls)
    : http_api(std::move(opts), add_more) {}
};

} // namespace nacre::test
