#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "actors/runtime/cell.hpp"
#include "actors/tables/access_table.hpp"

namespace nacre {

/// A login that was valid. A new password changes the last two fields, and so does a new user with
/// the same name.
struct login_facts {
  std::string identity;
  bool is_local = false;
  std::string password_mark;
  std::int64_t tokens_from_s = 0;

  static login_facts of(const access_view::user& x, bool is_local = false) {
    return {x.identity(), is_local, x.mark, x.tokens_from_s};
  }

  bool describe(const access_view::user& x) const;
  /// Null if the login is revoked.
  const access_view::user* user_in(const access_table& access) const;
};

/// The login that decides which pushes a gRPC connection gets. It outlasts the expiry of its token,
/// because SDKs that only listen send no new one. Thread-safe.
class connection_login {
public:
  /// The client has sent a valid login. It replaces a revoked one, and that of another user only if
  /// the request reads something. Afterwards, `who` is invalid.
  /// @param is_local it is the local credential, which lasts as long as the process
  void presented(const access_table& access, const access_view::user& who, bool is_local,
                 bool reads);

  /// Whether clients need no login, or this one is not revoked and has the permission.
  bool allows(const access_table& access, const access_request& x) const;

private:
  cell<std::shared_ptr<const login_facts>> facts_;
};

} // namespace nacre
