#include "net/require_choice.hpp"

#include "config/network_list.hpp"
#include "net/member_lookup.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Empty if there is no sign of that.
std::string why_meant_for_others(const options& opts) {
  for (auto& address : {opts.http.address, opts.http.grpc_address,
                        opts.dns.enabled ? opts.dns.address : std::string()})
    if (!address.empty() && !is_loopback_host(address))
      return "it listens on " + address;
  if (opts.mode != node_mode::cluster)
    return {};
  auto list = read_configured_members(opts.cluster, opts.http.port);
  if (list.is_address_server)
    return "its members come from " + list.source;
  for (auto& member : list.members)
    if (auto x = split_host_port(member); x && !is_loopback_host(without_brackets(x->host)))
      return "its cluster has the member " + member;
  return {};
}

} // namespace

std::string lack_of_choice(const options& opts, bool is_in_image) {
  if (!opts.access.is_unset)
    return {};
  // No rule about addresses works there, because published ports can hide the caller.
  if (is_in_image)
    return "this node runs in a container, so NACOS_AUTH_ENABLE needs a value. With false, anyone "
           "who reaches the ports can read and change all services and configurations. With true, "
           "callers need a login, and \"nacre password nacos\" in the container sets the "
           "administrator's password"
           + std::string(opts.initial_import.empty() && opts.database_settings.empty()
                           ? ":\n    -e NACOS_AUTH_ENABLE=true"
                           : ". An import may have Nacos' default one, so set NACOS_PASSWORD to "
                             "the one that your applications should use:\n"
                             "    -e NACOS_AUTH_ENABLE=true"
                             " -e NACRE_AUTH_ADMIN_PASSWORD=\"${NACOS_PASSWORD:?}\"");
  auto why = why_meant_for_others(opts);
  return why.empty()
           ? ""
           : "this node would refuse all other machines, although " + why + ". To open it, "
               + std::string(choice_of_authentication) + ":\n    nacos.core.auth.enabled=true";
}

} // namespace nacre
