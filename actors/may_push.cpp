#include "actors/may_push.hpp"

#include "logging/logs.hpp"

namespace nacre {

bool may_push(node_context& node, connection& to, const protection& needed,
              const service_key_view& about) {
  if (to.login.allows(node.access.table,
                      {needed, access_action::read, about.namespace_id, about.group, about.name}))
    return true;
  node.push.last_withheld.set({node.clock.steady(), to.info.remote_address});
  if (!to.missed_pushes.exchange(true))
    logs::auth.warn("pushes-withheld from {} ({}): its token is revoked, or it lacks a permission",
                    to.info.id, to.info.client_version);
  return false;
}

} // namespace nacre
