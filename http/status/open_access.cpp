#include "http/status/open_access.hpp"

#include "actors/open_bridge.hpp"

namespace nacre {

namespace {

/// The image of Nacos 3 doesn't start without them, and has other defaults than nacre.
bool has_secrets_of_nacos3(const options& x) {
  return !x.access.token_key.empty() && !x.cluster.identity_key.empty()
         && !x.cluster.identity_value.empty();
}

/// Empty without a sign that clients had to log in.
std::string_view why_clients_may_need_logins(const node_context& node) {
  if (has_secrets_of_nacos3(node.options))
    return "unlike those of Nacos 3.3 with the same settings";
  // No dump, archive or data folder contains the switch.
  return node.store.import_stage == first_import::stage::done
           ? "even if the Nacos that its data was imported from required one"
           : "";
}

std::optional<problem> open_clients(const node_context& node, const std::string& self) {
  auto why = why_clients_may_need_logins(node);
  if (!node.options.access.is_unset || why.empty())
    return std::nullopt;
  return problem{"clients-open", false, self, "its clients need no login, " + std::string(why),
                 "give the applications users, and set nacos.core.auth.enabled (NACOS_AUTH_ENABLE) "
                 "to true. To keep it open, set it to false"};
}

std::optional<problem> open_console(const options& opts, const std::string& self) {
  const auto& x = opts.access;
  if (x.enabled || !has_secrets_of_nacos3(opts))
    return std::nullopt;
  if (opts.http.console_port != 0 && !x.console_enabled.has_value())
    return problem{"console-open", false, self,
                   "its console needs no login, unlike that of Nacos 3 with the same settings",
                   "set NACOS_AUTH_CONSOLE_ENABLE and NACOS_AUTH_ADMIN_ENABLE to true, and run "
                   "nacre password nacos. To keep it open, set NACOS_AUTH_CONSOLE_ENABLE to false"};
  if (!x.admin_enabled.has_value() && !x.is_unset) // the remedy for clients closes it too
    return problem{"admin-open", false, self,
                   "its admin API needs no login, unlike that of Nacos 3 with the same settings",
                   "set NACOS_AUTH_ADMIN_ENABLE to true, and run nacre password nacos. To keep it "
                   "open, set NACOS_AUTH_ADMIN_ENABLE to false"};
  return std::nullopt;
}

} // namespace

std::vector<problem> open_access_problems(const node_context& node, const std::string& self) {
  std::vector<problem> all;
  for (const auto& x : {open_clients(node, self), open_console(node.options, self)})
    if (x)
      all.push_back(*x);
  auto bridges = node.bridges.state.get();
  for (const auto& [name, link] : bridges->links)
    if (auto x = find_open_bridge(node, name))
      all.push_back(
        {"bridge-open", x->is_error, self, "bridge " + name + ": " + x->what, x->remedy});
  return all;
}

} // namespace nacre
