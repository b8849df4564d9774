#pragma once

#include <memory>
#include <string_view>

#include "protocol/access/access_view.hpp"
#include "protocol/configs/config_entry.hpp"
#include "protocol/model/service_key.hpp"

namespace nacre {

/// What a caller may read. For lists that leave out all other rows, because the router can't check
/// calls about several services or configurations. Immutable, any thread.
class read_rights {
public:
  /// May read nothing.
  read_rights() = default;
  /// Keeps a copy, because the table of users may be replaced meanwhile.
  explicit read_rights(const access_view::user& user);

  /// For an administrator, and for anybody if the call needs no login.
  static read_rights unlimited();

  bool is_unlimited() const { return is_unlimited_; }
  /// Whether no service and no configuration is hidden.
  bool may_read_all_namespaces() const;

  bool may_read(const service_key_view& x) const;
  bool may_read(const config_key& x) const;

  // Whether the caller may read all services or configurations of a namespace, so that the rows
  // need no check. Only the configurations that store prompts and skills may still be hidden.
  bool may_read_services_of(std::string_view namespace_id) const;
  bool may_read_configs_of(std::string_view namespace_id) const;

  /// Whether the caller has any permission in this namespace.
  bool has_permission_in(std::string_view namespace_id) const;

private:
  bool allows(const access_request& x) const;

  bool is_unlimited_ = false;
  std::shared_ptr<const access_view::user> user_;
};

} // namespace nacre
