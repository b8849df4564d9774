#include "http/api/configs/record_import.hpp"

#include <algorithm>

#include "actors/access/audit_log.hpp"
#include "actors/access/audit_text.hpp"
#include "actors/access/authenticate.hpp"
#include "config/visible_text.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

/// The audit log drops entries if too many wait for the disk.
constexpr std::size_t audited_rights_max = 250;

bool has_changed_data(const import_step& x) {
  return x.what == import_step::action::add || x.what == import_step::action::replace
         || x.what == import_step::action::remove;
}

bool is_removal(const import_step& x) {
  return x.what == import_step::action::remove && x.kind != "draft";
}

/// `2: a of public, b of dev`. Empty if no step is selected.
template <class Select>
std::string listed_steps(const std::vector<import_step>& steps, Select select) {
  constexpr std::size_t names_max = 100;
  std::size_t count = 0;
  std::string names;
  for (auto& x : steps)
    if (select(x) && ++count <= names_max)
      names += (count == 1 ? ": " : ", ") + x.name + (x.of.empty() ? "" : " of ") + x.of;
  return count == 0 ? "" : std::to_string(count) + names;
}

audited_values with_summary(audited_values all, const std::vector<import_step>& steps) {
  for (std::string_view plural :
       {"namespaces", "configurations", "drafts", "users", "roles", "permissions"})
    all.emplace_back(plural, listed_steps(steps, [&](auto& x) {
                       return has_changed_data(x) && !is_removal(x) && plural.starts_with(x.kind);
                     }));
  all.emplace_back("removed", listed_steps(steps, is_removal));
  all.emplace_back(
    "refused", listed_steps(steps, [](auto& x) { return x.what == import_step::action::refuse; }));
  all.emplace_back(
    "failed", listed_steps(steps, [](auto& x) { return x.what == import_step::action::fail; }));
  std::erase_if(all, [](auto& x) { return x.second.empty(); });
  return all;
}

/// The new users, roles and permissions. Administrators come first.
std::vector<const import_step*> imported_rights(const std::vector<import_step>& steps) {
  std::vector<const import_step*> all;
  for (auto& x : steps)
    if (has_changed_data(x) && (x.kind == "user" || x.kind == "role" || x.kind == "permission"))
      all.push_back(&x);
  std::ranges::stable_partition(all, [](auto* x) { return x->name == admin_role; });
  return all;
}

/// The parameters of the call that would add this right.
audited_values parameters_of_right(const import_step& x) {
  if (x.kind == "user")
    return {{"username", x.name}};
  if (x.kind == "role")
    return {{"username", x.of}, {"role", x.name}};
  auto blank = x.name.find(' ');
  return {
    {"role", x.of}, {"resource", x.name.substr(blank + 1)}, {"action", x.name.substr(0, blank)}};
}

} // namespace

import_origin take_over_audit(http_call& c) {
  c.audit = audited::refusals;
  import_origin x{c.caller ? c.caller->name : "", std::string(c.request.remote_ip), c.source_ip(),
                  std::string(c.request.method_name) + ' ' + std::string(c.request.uri)};
  for (auto name : {"namespaceId", "tenant", "policy", "namespace"})
    if (auto value = c.optional(name); !value.empty())
      x.parameters.emplace_back(name, value);
  return x;
}

void record_import(const node_context& node, const import_origin& origin,
                   const std::vector<import_step>& steps) {
  auto rights = imported_rights(steps);
  for (auto* x : rights)
    logs::auth.info("access-imported {} {}{}{}, by {}", x->kind, with_visible_characters(x->name),
                    x->of.empty() ? "" : " of ", with_visible_characters(x->of),
                    asked_by(origin.user, origin.client));
  if (!node.audit)
    return;
  audited_caller who{origin.user, origin.address};
  if (origin.client != origin.address)
    who.forwarded_for = origin.client;
  rights.resize(std::min(rights.size(), audited_rights_max));
  for (auto* x : rights)
    node.audit->add(audit_text(who, "access-imported", parameters_of_right(*x)), audit_result::ok);

  auto text = audit_text(who, origin.action, with_summary(origin.parameters, steps));
  auto failed = std::ranges::find(steps, import_step::action::fail, &import_step::what);
  auto refused = std::ranges::find(steps, import_step::action::refuse, &import_step::what);
  if (std::ranges::any_of(steps, has_changed_data))
    node.audit->add(text, audit_result::ok);
  else if (failed != steps.end())
    node.audit->add(text, audit_result::failed, failed->reason);
  else if (refused != steps.end())
    node.audit->add(text, audit_result::refused, refused->reason);
}

} // namespace nacre
