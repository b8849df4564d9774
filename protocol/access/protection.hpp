#pragma once

#include <cstdint>
#include <string_view>

namespace nacre {

enum class access_action : std::uint8_t { read, write };

/// What an answer can contain of services, configurations and their namespaces. A test calls all
/// rows with a user who has no permission, and checks this.
enum class reveals : std::uint8_t {
  /// Nothing: the answer is about the node or the cluster.
  nothing,
  /// What the caller may read. Either the request needs a permission for all of it, or its handler
  /// leaves out the rest, see `read_rights`.
  permitted,
  /// The same, and the answer also depends on who the caller is.
  personal,
  /// Names from all namespaces, whatever the caller may read. Only where tools for Nacos need them.
  all_names,
};

/// What a caller needs for a path or a type of request, if authentication is enabled. There is no
/// default, so a route without protection doesn't compile.
struct protection {
  enum class kind : std::uint8_t {
    /// Nothing.
    open,
    /// A valid login. A user of LDAP or OIDC also needs some permission.
    login,
    /// A permission for the service that the request names.
    naming,
    /// A permission for the configuration that the request names.
    config,
    /// A permission for the MCP server or agent that the request names.
    ai,
    /// A permission for `resource`.
    fixed,
    /// The administrator's role.
    admin,
  };

  constexpr protection(kind x, reveals answer, std::string_view fixed_resource = {})
    : what(x), shows(answer), resource(fixed_resource) {}

  constexpr bool depends_on_caller() const {
    return what != kind::open || shows != reveals::nothing;
  }

  kind what;
  reveals shows;
  std::string_view resource;
};

inline constexpr protection open_to_all{protection::kind::open, reveals::nothing};
/// A login is optional, and adds to the answer.
inline constexpr protection open_with_filter{protection::kind::open, reveals::permitted};
/// Everybody in a company may have a login, so each such call has to say what it shows them.
constexpr protection needs_login(reveals x) { return {protection::kind::login, x}; }
inline constexpr protection needs_naming{protection::kind::naming, reveals::permitted};
inline constexpr protection needs_config{protection::kind::config, reveals::permitted};
inline constexpr protection needs_ai{protection::kind::ai, reveals::permitted};
inline constexpr protection needs_admin{protection::kind::admin, reveals::permitted};
constexpr protection needs_resource(std::string_view x) {
  return {protection::kind::fixed, reveals::permitted, x};
}

/// What a request wants to do. An empty group or name stands for all of them.
struct access_request {
  protection needed;
  access_action action = access_action::read;
  std::string_view namespace_id{};
  std::string_view group{};
  std::string_view name{};
};

/// Stands for a request whose names are not known.
constexpr access_request unread_request(protection needed, access_action action) {
  return {needed, action, "*"};
}

} // namespace nacre
