#include "actors/access/outside_accounts.hpp"

#include <algorithm>
#include <set>

#include "config/visible_text.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

/// Without a leader, each request of a user would propose the same link.
constexpr milliseconds link_attempt_distance{200};

/// @param is_login false for a request with an older token
void link_names(const node_context& node, const access_view::user& who, bool is_login) {
  auto& links = node.access.table.now().view.state().accounts;
  auto reviews = node.configs.reviews.get();
  for (auto& name : who.unlinked_names) {
    if (auto old = links.find(name);
        !is_login && old != links.end() && old->second == unlinked(who.account))
      continue;
    bool has_entry = std::ranges::contains(who.unlinked_entries, name);
    if (has_entry || reviews->exempts_anywhere(name))
      send_change(
        node, {replicated::change_access{access::link_account{name, who.account}}, {}, nullptr});
  }
}

void log_unexpected_permissions(const node_context& node, const outside_user& who,
                                const access_view::user& user) {
  auto is_news = [&](std::string_view what) {
    return node.access.login_notes.admit(what, who.name + who.account, node.clock.steady());
  };
  auto name = with_visible_characters(who.name);
  if (!std::ranges::contains(user.names, who.name) && is_news("taken"))
    logs::auth.warn("name-of-another-account {}: this name is linked to another account, whose "
                    "permissions don't apply. If both are one person, run nacre users unlink",
                    name);
  auto label = label_of(who);
  if (label != who.name && !std::ranges::contains(user.names, label)
      && is_outside_entry(node.access.table.now().view.state(), label) && is_news("label"))
    logs::auth.warn("name-is-a-label {}: the entry {} doesn't apply, because users may choose that "
                    "name. Give the permissions to the full name, or set "
                    "nacos.plugin.auth.oidc.username-claim",
                    name, with_visible_characters(label));
  // A rename looks the same as a name that the account should never have had.
  for (auto& linked : user.names)
    if (linked != who.name && linked != label && !std::ranges::contains(who.other_names, linked)
        && is_news(linked))
      logs::auth.info("name-kept-by-account {}: this name stays linked to the account that logs in "
                      "as {}. If it belongs to another person, run nacre users unlink",
                      with_visible_characters(linked), name);
  auto all = std::set(who.groups.begin(), who.groups.end()).size();
  auto kept = read_identity(user.outside_identity).groups.size();
  if (kept < all && is_news("groups"))
    logs::auth.warn("groups-left-out {}: {} of {} groups don't fit into a token. New entries for "
                    "them apply from the next login",
                    name, all - kept, all);
  if (who.lacks_groups && is_news("provider"))
    logs::auth.warn("groups-left-out {}: the provider has left out the groups, because there are "
                    "too many. Let it send only those of this application, or use roles",
                    name);
  if (all == 0 && is_news("nothing"))
    logs::auth.info("login-without-groups {}: only an entry for this user gives permissions", name);
}

} // namespace

std::string admit_outside_user(const node_context& node, const outside_user& who, bool is_login) {
  auto identity = node.access.table.identity_of(who);
  if (auto* user = node.access.table.find(identity)) {
    link_names(node, *user, is_login);
    log_unexpected_permissions(node, who, *user);
  }
  return identity;
}

void link_new_entries(const node_context& node, const access_view::user& who) {
  auto now = node.clock.steady();
  auto due = node.access.next_link.load();
  if (due <= now && node.access.next_link.compare_exchange_strong(due, now + link_attempt_distance))
    link_names(node, who, false);
}

} // namespace nacre
