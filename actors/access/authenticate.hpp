#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "actors/node_context.hpp"
#include "protocol/access/access_view.hpp"

namespace nacre {

/// The login data of a request. A token takes precedence over a password.
struct credentials {
  std::string_view token{};
  std::string_view user{};
  std::string_view password{};
};

/// A copy of login data, for a request that waits.
struct kept_credentials {
  explicit kept_credentials(const credentials& x)
    : token(x.token), user(x.user), password(x.password) {}

  credentials get() const { return {token, user, password}; }

  std::string token;
  std::string user;
  std::string password;
};

/// Chooses the login data of a request in Nacos' order. @param authorization may start with
/// `Bearer `, otherwise it is ignored
credentials choose_login(std::string_view authorization, std::string_view access_token,
                         std::string_view user, std::string_view password);

/// The sender of a request, if the login data is valid.
struct authenticated {
  enum class state : std::uint8_t {
    known,
    /// `error` says why.
    refused,
    /// The password is not known to be right or wrong, or the token may have a new key. Call
    /// `request_check`, and then authenticate again.
    unchecked,
  };
  state what = state::refused;
  /// Null unless known. Valid until the thread reads `access_table` again.
  const access_view::user* user = nullptr;
  /// In the words of Nacos 2.5.
  std::string_view error{};
  /// When the token expires, in seconds since 1970. 0 without a token.
  std::int64_t expires_s = 0;
};

/// The caller who has the local credential. Stands for everyone who can read the data folder.
const access_view::user& local_administrator();

/// False while a refused login may be right.
bool knows_users(const node_context& node);
inline constexpr std::string_view users_unknown =
  "the node doesn't know its users yet, because it is starting or lacks current data";

/// Never waits, any thread.
authenticated authenticate(const node_context& node, const credentials& x);

/// Like `authenticate`, but doesn't link accounts or write to the log. For the `caller_table`.
authenticated peek_at_login(const node_context& node, const credentials& x);

/// @param who the result of `authenticate` or `peek_at_login`
/// @returns nothing for the local credential, which is no caller
std::optional<seen_login> as_seen(const credentials& x, const authenticated& who);

/// Passes unchecked login data to the actor that can check it, see `check_login` and `check_token`.
/// @param address the peer of the connection
void request_check(const node_context& node, const credentials& x, std::string address,
                   ticket_ptr answer);

/// The author of a change, for logs and histories: `alice@10.0.0.5`. Without a user, only the
/// address.
std::string asked_by(std::string_view user, std::string_view address);

/// A token for a user who has just logged in. Empty if the cluster has no key yet.
std::string issue_token(const node_context& node, const std::string& identity);

} // namespace nacre
