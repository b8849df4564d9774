#include "http/api/caller_rights.hpp"

namespace nacre {

caller_rights::caller_rights(const http_call& c)
  : reads_everything_(!c.caller || c.caller->is_admin) {
  if (!reads_everything_)
    if (auto* known = c.context().access.table.find(c.caller->identity()))
      user_ = *known;
}

bool caller_rights::is_allowed(const access_request& x) const {
  return reads_everything_ || nacre::is_allowed(user_ ? &*user_ : nullptr, x);
}

bool caller_rights::may_read(const service_key_view& x) const {
  return is_allowed({needs_naming, access_action::read, x.namespace_id, x.group, x.name});
}

bool caller_rights::may_read(const config_key& x) const {
  return is_allowed({needs_config, access_action::read, x.namespace_id, x.group, x.data_id});
}

bool caller_rights::may_read_services_of(std::string_view namespace_id) const {
  return is_allowed({needs_naming, access_action::read, namespace_id});
}

bool caller_rights::may_read_configs_of(std::string_view namespace_id) const {
  return is_allowed({needs_config, access_action::read, namespace_id});
}

} // namespace nacre
