#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "actors/base/cell.hpp"
#include "actors/tables/access_table.hpp"

namespace nacre {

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
  /// A new password changes the last two, and so does a new user with the same name.
  struct facts {
    std::string identity;
    bool is_local;
    std::string password_mark;
    std::int64_t tokens_from_s;

    bool describe(const access_view::user& x) const;
    /// Null if the login is revoked.
    const access_view::user* user_in(const access_table& access) const;
  };

  cell<std::shared_ptr<const facts>> facts_;
};

} // namespace nacre
