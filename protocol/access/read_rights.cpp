#include "protocol/access/read_rights.hpp"

#include <algorithm>

namespace nacre {

read_rights::read_rights(const access_view::user& user)
  : is_unlimited_(user.is_admin), user_(std::make_shared<const access_view::user>(user)) {}

read_rights read_rights::unlimited() {
  read_rights x;
  x.is_unlimited_ = true;
  return x;
}

bool read_rights::allows(const access_request& x) const {
  return is_unlimited_ || is_allowed(user_.get(), x);
}

bool read_rights::may_read_all_namespaces() const {
  return may_read_services_of("*") && may_read_configs_of("*")
         && allows({needs_ai, access_action::read, "*"});
}

bool read_rights::may_read(const service_key_view& x) const {
  return allows({needs_naming, access_action::read, x.namespace_id, x.group, x.name});
}

bool read_rights::may_read(const config_key& x) const {
  return allows({needs_config, access_action::read, x.namespace_id, x.group, x.data_id});
}

bool read_rights::may_read_services_of(std::string_view namespace_id) const {
  return allows({needs_naming, access_action::read, namespace_id});
}

bool read_rights::may_read_configs_of(std::string_view namespace_id) const {
  return allows({needs_config, access_action::read, namespace_id});
}

bool read_rights::has_permission_in(std::string_view namespace_id) const {
  if (is_unlimited_ || !user_)
    return is_unlimited_;
  return std::ranges::any_of(user_->grants, [&](auto& role) {
    return std::ranges::any_of(*role, [&](auto& x) { return x.resource.reaches(namespace_id); });
  });
}

} // namespace nacre
