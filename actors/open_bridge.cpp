#include "actors/open_bridge.hpp"

#include <algorithm>

#include "actors/switched_apis.hpp"

namespace nacre {

bool may_open_nacos(const node_context& node, const bridge_link& link) {
  auto is_open = [&](const switched_api& x) { return !requires_login(node, x.scope); };
  return !link.username.empty() && std::ranges::any_of(switched_apis, is_open);
}

std::optional<open_bridge> describe_open_bridge(const node_context& node, nacos_login login) {
  const auto& opts = node.options.access;
  bool is_admin_api_closed =
    requires_login(node, access_scope::admin) && requires_login(node, access_scope::console);
  if (login == nacos_login::not_required
      || (login == nacos_login::admin_only && is_admin_api_closed))
    return std::nullopt;
  bool is_known = login != nacos_login::unknown;
  open_bridge x{is_known && !opts.allows_open_bridges,
                is_known ? "Nacos needs a login, but nacre doesn't, so the bridge lets anybody "
                           "read and change the data of Nacos"
                         : "it is unknown whether Nacos needs a login, and nacre needs none, so "
                           "the bridge may let anybody read and change the data of Nacos",
                opts.enabled ? "set nacos.core.auth.console.enabled=true on all nodes"
                             : "set nacos.core.auth.enabled=true on all nodes"};
  if (login == nacos_login::admin_only) {
    x.what.insert(0, "the admin API of ");
    x.remedy =
      "set nacos.core.auth.admin.enabled and nacos.core.auth.console.enabled to true on all nodes";
  }
  if (!opts.allows_open_bridges)
    x.remedy += ". To accept this, set nacre.auth.allow-open-bridges=true";
  return x;
}

std::optional<open_bridge> find_open_bridge(const node_context& node, const std::string& link) {
  auto all = node.bridges.figures.get();
  if (!all || !all->contains(link))
    return std::nullopt;
  auto login = all->at(link).login;
  return login ? describe_open_bridge(node, *login) : std::nullopt;
}

} // namespace nacre
