#pragma once

#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

#include "protocol/time.hpp"

namespace nacre {

/// Recent answers of LDAP servers, and the tokens for which the keys of the OIDC provider were
/// loaded again. Unlike `known_logins`, a result expires even if it is used: the node doesn't
/// notice when a password changes elsewhere. Any thread.
class outside_logins {
public:
  outside_logins();

  /// The identity of the user, which is empty if the login was refused. Nothing if it is unknown.
  /// @param user empty if `secret` is a token
  std::optional<std::string> find(std::string_view user, std::string_view secret,
                                  steady_time now) const;

  void add(std::string_view user, std::string_view secret, std::string identity, steady_time until);

  void clear();

private:
  struct result {
    std::string identity;
    steady_time until{};
  };

  /// For the hashes that stand for passwords, so that the memory of the process contains none.
  const std::string key_;
  mutable std::mutex lock_;
  /// Replaces `older_` when it is full, so that the newest results always stay.
  std::unordered_map<std::string, result> results_;
  std::unordered_map<std::string, result> older_;
};

} // namespace nacre
