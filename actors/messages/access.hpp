#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "actors/base/identity_servers.hpp"
#include "actors/base/ticket.hpp"
#include "actors/runtime/local_message.hpp"
#include "protocol/access/access_state.hpp"

/// Requests to the `access_keeper`, the `ldap_keeper` and the `oidc_keeper`.
namespace nacre {

/// Checks a password. Completes `answer` without an error if it is right, and otherwise with
/// `ec::login_refused`. For a user of LDAP, the text of the result is the identity. Ask
/// `authenticate` first, which knows recent results.
struct check_login {
  std::string user;
  std::string password;
  /// The peer of the connection. Clients could invent any number of forwarded addresses.
  std::string address;
  ticket_ptr answer;
};

/// Creates a user, or changes a password. Completes `answer` when the user can log in with it.
struct set_password {
  enum class kind : std::uint8_t { new_user, new_or_same_user, first_admin, change };
  kind what = kind::new_user;
  std::string user;
  std::string password;
  /// Name and address of the caller.
  std::string by;
  ticket_ptr answer;
  /// A new user gets these through a role with the same name, which nobody else may have.
  std::vector<permission> grant{};
};

/// Queries return other users or passwords.
struct users_changed {};

/// INTERNAL: check the next passwords.
struct check_passwords {};

/// INTERNAL: the LDAP servers have answered.
struct ldap_answered {
  check_login login;
  ldap_answer answer;
};

/// INTERNAL: the LDAP servers have answered a check without a user.
struct ldap_checked {
  ldap_answer answer;
};

/// No known key verifies this token. Completes `answer` when the keys of the provider have been
/// loaded again. Then `authenticate` decides.
struct check_token {
  std::string token;
  ticket_ptr answer;
};

/// Finishes a login in a browser. Completes `answer` with the identity of the user as its text.
struct redeem_code {
  login_attempt attempt;
  std::string code;
  /// As in `check_login`.
  std::string address;
  ticket_ptr answer;
};

/// INTERNAL: the provider has sent its discovery document.
struct discovery_answered {
  server_response answer{};
};

/// INTERNAL: the provider has sent its keys.
struct keys_answered {
  provider_endpoints endpoints;
  server_response answer{};
};

/// INTERNAL: the provider has sent the tokens for a code.
struct code_answered {
  redeem_code login;
  server_response answer{};
};

/// INTERNAL: the provider has sent what it knows about the user of a login in a browser.
struct userinfo_answered {
  /// Those of the tokens, as JSON.
  std::vector<std::string> claims;
  ticket_ptr login;
  server_response answer{};
};

} // namespace nacre
