#include "http/api/sites/standby_feed.hpp"
#include "http/server/observe_caller.hpp"

#include <algorithm>
#include <set>

#include "actors/sites/feed_page.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/caller_rights.hpp"
#include "protocol/access/token.hpp"
#include "protocol/sites/standby_users.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// The answer gets no further users or groups at this size.
constexpr std::size_t standby_page_bytes = std::size_t{8} * 1024 * 1024;

std::vector<std::string> permitted_namespaces(const http_call& c, const read_rights& rights) {
  auto named = c.params.all("namespace");
  if (named.size() > site_patterns_max)
    refuse_parameter("specify at most " + std::to_string(site_patterns_max) + " namespaces");
  for (auto x : named) {
    if (auto why = check_names({.namespace_id = x}); why || x.empty())
      refuse_parameter(why.value_or("a namespace needs a name"));
    observe_need(c, {needs_naming, access_action::read, x, "*", "*"}, true);
    if (!rights.has_permission_in(x))
      throw refusal{own_error(403, c.caller->name + " may not read " + std::string(x))};
  }
  return {named.begin(), named.end()};
}

/// A token of the caller that has long expired. It reveals no more about the key than a login.
std::string sample_token(const http_call& c) {
  auto keys = c.context().access.table.now().token_keys;
  return keys->empty() ? "" : make_token({c.caller->name, 1}, keys->front());
}

/// A follower of some groups learns nothing about the others.
bool concerns(const read_rights& rights, const std::string& space, const permission& x) {
  std::string group(split(x.resource, ':').at(1));
  return group.contains('*') || rights.may_read(service_key_view{space, group, {}})
         || rights.may_read(config_key{space, group, {}});
}

void write_standby_users(json_writer& out, const http_call& c, const read_rights& rights,
                         const std::vector<std::string>& spaces) {
  auto& state = c.context().access.table.now().view.state();
  out.key("users").begin_array();
  for (auto& [name, record] : state.users) {
    if (out.size() >= standby_page_bytes)
      break;
    std::vector<permission> all;
    for (auto& space : spaces)
      for (auto& x : permissions_in(state, name, space))
        if (concerns(rights, space, x))
          all.push_back(std::move(x));
    bool is_follower = name.starts_with(user_of_site({}))
                       && std::ranges::all_of(all, [](auto& x) { return x.action == "r"; });
    if (all.empty() || is_follower)
      continue;
    out.begin_object().field("name", name).key("permissions").begin_array();
    for (auto& x : all)
      out.begin_object().field("resource", x.resource).field("action", x.action).end_object();
    out.end_array().end_object();
  }
  out.end_array();
}

void write_standby_groups(json_writer& out, const node_context& node, const read_rights& rights,
                          const std::string& space) {
  std::set<std::string> groups;
  node.configs.table.for_each_from({space, {}, {}}, [&](auto& x) {
    if (x->key.namespace_id == space && x->formal)
      groups.insert(x->key.group);
    return x->key.namespace_id == space;
  });
  auto mirrors = node.sites.mirrors.get();
  out.begin_object().field("id", space).field("readsAllGroups", rights.may_read_configs_of(space));
  out.field("needsReview", node.configs.reviews.get()->policies.contains(space));
  out.key("groups").begin_array();
  for (auto& name : groups)
    if (config_group group{space, name};
        out.size() < standby_page_bytes && rights.may_read(group.key()))
      out.begin_object()
        .field("name", name)
        .field("isHome", !mirrors->setting_of(group))
        .end_object();
  out.end_array().end_object();
}

/// How this site follows the one that asks. Nothing if it doesn't, or has never reached it.
void write_way_back(json_writer& out, const node_context& node, std::string_view store) {
  auto view = node.sites.table.view.get();
  auto found = std::ranges::find(view->sites, store, &site_status::store);
  if (store.empty() || found == view->sites.end())
    return;
  auto& site = *view->settings->find(found->name);
  out.key("follows").begin_object().field("name", site.name).field("networks", site.networks);
  out.key("patterns").begin_array();
  for (auto& x : site.patterns)
    out.string(x);
  out.end_array().end_object();
}

} // namespace

std::string standby_page(const http_call& c) {
  auto& node = c.context();
  auto rights = rights_of(c);
  auto spaces = permitted_namespaces(c, rights);
  bool needs_login = node.access.table.protects(access_scope::client);
  json_writer out;
  out.begin_object().field("store", store_id(node)).field("needsLogin", needs_login);
  write_way_back(out, node, c.optional("store"));
  if (needs_login && c.caller) {
    out.field("token", sample_token(c)).field("tokenSeconds", node.access.table.token_seconds());
    write_standby_users(out, c, rights, spaces);
  }
  out.key("namespaces").begin_array();
  for (auto& space : spaces)
    write_standby_groups(out, node, rights, space);
  bool is_complete = out.size() < standby_page_bytes;
  return out.end_array().field("complete", is_complete).end_object().take();
}

} // namespace nacre
