#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "actors/base/server_response.hpp"
#include "protocol/access/outside_user.hpp"
#include "protocol/identity/code_flow.hpp"

namespace nacre {

/// The result of a login at an LDAP server.
struct ldap_answer {
  enum class kind : std::uint8_t {
    accepted,
    /// The user is unknown, or the password is wrong.
    refused,
    /// No server could decide it.
    failed,
  };
  kind what = kind::failed;
  /// The reason for operators, unless the login is accepted.
  std::string problem{};
  /// Only if the login is accepted.
  outside_user user{};
  /// Names of the user's groups that other groups have too. They are not in `user.groups`.
  std::vector<std::string> ambiguous_groups{};
};

/// Asks the configured LDAP servers and OIDC provider. Implemented in `outbound/identity/`; tests
/// have their own. Each request gets one answer within its timeout, on any thread. Thread-safe,
/// never blocks.
class identity_servers {
public:
  /// Callers send at most this many requests to LDAP servers at a time.
  static constexpr std::size_t ldap_requests_max = 4;

  virtual ~identity_servers() = default;

  virtual void ask_ldap(std::string name, std::string password,
                        std::function<void(ldap_answer)> done) = 0;
  /// Takes the steps of a login that need no user. The answer is `accepted` or `failed`.
  virtual void check_ldap(std::function<void(ldap_answer)> done) = 0;
  virtual void ask_provider(provider_request x, std::function<void(server_response)> done) = 0;
};

} // namespace nacre
