// The API for followers. They log in as ordinary users, and the node keeps no state for them.
#include "actors/cluster/readiness.hpp"
#include "actors/configs/read_config.hpp"
#include "actors/sites/feed_page.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/caller_rights.hpp"
#include "http/api/sites/standby_feed.hpp"
#include "http/server/observe_caller.hpp"
#include "net/gzip.hpp"
#include "protocol/sites/config_feed.hpp"
#include "protocol/sites/copied_change.hpp"
#include "protocol/sites/move_evidence.hpp"
#include "protocol/sites/standby_users.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// A follower believes each answer, so only a node that has everything gives one.
void require_complete_node(const http_call& c) {
  auto& node = c.context();
  auto problem = describe(why_no_feed(node), node);
  if (problem.empty() && store_id(node).empty())
    problem = "it is starting";
  if (!problem.empty())
    throw refusal{own_error(503, problem)};
}

reply feed_reply(const http_call& c, std::string json) {
  constexpr std::size_t plain_bytes_max = 512;
  if (json.size() <= plain_bytes_max || !names_encoding(c.request.accept_encoding, "gzip"))
    return json_reply(std::move(json));
  auto answer = json_reply(gzip_packed(json));
  answer.more_headers = "Content-Encoding: gzip\r\n";
  return answer;
}

std::vector<std::string_view> repeated_values(const http_call& c, std::string_view key,
                                              std::size_t max) {
  auto all = c.params.all(key);
  if (all.size() > max)
    refuse_parameter(std::string(key) + " can be given at most " + std::to_string(max) + " times");
  return all;
}

// --- services ---

std::vector<watch_pattern> permitted_patterns(const http_call& c) {
  auto rights = rights_of(c);
  std::vector<watch_pattern> all;
  for (auto text : repeated_values(c, "match", site_patterns_max)) {
    auto x = text.size() > watch_text_bytes_max ? std::nullopt : parse_watch_pattern(text);
    if (!x)
      refuse_parameter("match must have the form namespace>>group>>name");
    observe_need(c, {needs_naming, access_action::read, x->namespace_id, x->group, x->name});
    if (!rights.may_read(service_key_view{x->namespace_id, x->group, x->name}))
      throw refusal{
        own_error(403, c.caller->name + " may not read the services " + services_of_pattern(text))};
    all.push_back(*std::move(x));
  }
  return all;
}

std::optional<reply> feed_services(http_call& c) {
  auto& node = c.context();
  auto patterns = permitted_patterns(c);
  require_complete_node(c);
  auto cursor = feed_cursor::parse(c.optional("cursor"));
  if (!is_up_to_date(node, cursor))
    c.defer();
  return feed_reply(c, feed_page(node, patterns, cursor));
}

std::optional<reply> feed_standby(http_call& c) {
  require_complete_node(c);
  return feed_reply(c, standby_page(c));
}

// --- configurations ---

/// A home that is leaving still has the newest data.
bool is_home_of(const node_context& node, const config_group& group) {
  auto homes = node.sites.mirrors.get();
  auto* known = homes->setting_of(group);
  return !known || known->is_leaving();
}

std::shared_ptr<const group_listing> listing_for_followers(node_context& node,
                                                           const config_group& group) {
  if (!group.is_whole_namespace())
    return node.sites.listings.of(node.configs.table, group);
  auto names = std::make_shared<group_listing>();
  for (auto& name : groups_of(node.configs.table, group.namespace_id))
    if (!is_written_by_providers(name))
      names->hashes.emplace(std::move(name), "-");
  names->seal();
  return names;
}

/// What an operator has moved here, away from the site with this store. Empty if nothing.
std::string_view took_over_from(const node_context& node, const mirror_state& homes,
                                const config_group& group, std::string_view store) {
  auto sites = node.sites.table.view.get();
  auto was_there = [&](const config_group& x) {
    auto former = homes.former_homes.find(x);
    if (former == homes.former_homes.end())
      return false;
    auto* site = sites->find(former->second);
    auto* past = homes.past_of(x);
    return (site && site->store == store)
           || (past && !past->stores.empty() && past->stores.back() == store);
  };
  if (store.empty())
    return {};
  if (was_there(group))
    return "group";
  return homes.follows_namespace(group) && was_there(group.whole_namespace()) ? "namespace" : "";
}

/// @param wanted `namespace/group/digest`, and for a move also `/store`
void write_group(json_writer& out, const http_call& c, const read_rights& rights,
                 std::string_view wanted) {
  auto& node = c.context();
  auto parts = split(wanted, '/');
  if (parts.size() < 2 || parts[0].empty() || parts[1].empty()
      || wanted.size() > http_call::searched_name_bytes_max)
    refuse_parameter("group must have the form namespace/group/digest");
  config_group group{std::string(parts[0]), std::string(parts[1])};
  auto digest = parts.size() > 2 ? parts[2] : std::string_view();
  // A site asks about the role of each of its own groups, without needing them.
  if (!group.is_whole_namespace() && (digest != no_listing || parts.size() <= 3))
    observe_need(c, {needs_config, access_action::read, group.namespace_id, group.group});
  out.begin_object();
  if (group.is_whole_namespace() ? !rights.may_read_configs_of(group.namespace_id)
                                 : !rights.may_read(group.key())) {
    out.field("problem", c.caller->name + " may not read the configurations of " + group.text());
    out.end_object();
    return;
  }
  // Read first: the listing of a home that is leaving must have its last change.
  auto homes = node.sites.mirrors.get();
  auto* known = homes->setting_of(group);
  bool is_home = !known || known->is_leaving();
  out.field("isHome", is_home);
  auto listing = digest == no_listing ? nullptr : listing_for_followers(node, group);
  bool differs = listing && listing->digest != digest;
  if (differs)
    write_listing(out, *listing);
  if (auto what = parts.size() > 3 ? took_over_from(node, *homes, group, parts[3]) : "";
      is_home && !what.empty())
    out.field("tookOverFromYou", what);
  if (parts.size() > 3)
    write_move_evidence(out, *homes, group, parts[3],
                        differs && is_home ? std::optional(entries_of(node.configs.table, group))
                                           : std::nullopt);
  out.end_object();
}

std::optional<reply> feed_listings(http_call& c) {
  auto wanted = repeated_values(c, "group", config_feed_names_max);
  require_complete_node(c);
  auto rights = rights_of(c);
  json_writer out;
  out.begin_object()
    .field("store", store_id(c.context()))
    .field("lastChange", std::to_string(c.context().configs.last_change))
    .key("groups")
    .begin_array();
  for (auto i = wanted.begin();
       i != wanted.end() && out.size() < c.context().options.sites.page_bytes; ++i)
    write_group(out, c, rights, *i);
  return feed_reply(c, out.end_array().end_object().take());
}

config_key whole_group(const http_call& c) {
  return {std::string(c.namespace_id()), std::string(c.optional("groupName", default_group)), {}};
}

std::optional<reply> feed_versions(http_call& c) {
  auto& node = c.context();
  auto wanted = repeated_values(c, "dataId", config_feed_names_max);
  require_complete_node(c);
  auto named = whole_group(c);
  config_group group{named.namespace_id, named.group};
  bool was_home = is_home_of(node, group);
  json_writer out;
  out.begin_object().key("versions").begin_array();
  for (auto i = wanted.begin(); i != wanted.end() && out.size() < content_page_bytes; ++i) {
    auto entry = node.configs.table.find(group.key(std::string(*i)));
    if (!entry || !entry->formal)
      write_version(out, *i, {}, nullptr);
    else if (auto content = read_content(node, entry->formal))
      write_version(out, *i, entry->formal, content.get());
    else if (read_flag(c, "skipMissing"))
      write_missing_version(out, *i);
    else if (i != wanted.begin()) // the caller asks again for the rest
      break;
    else
      return own_error(503, "it is loading configurations from another node");
  }
  out.end_array();
  if (auto number = parse_int64(c.optional("change")).value_or(0); number > 0)
    if (auto event = visible_history(node).event(static_cast<std::uint64_t>(number)))
      out.field("changeHash", change_hash(event->key, event->after));
  // The home may have moved while the contents were read.
  out.field("store", store_id(node))
    .field("lastChange", std::to_string(node.configs.last_change))
    .field("isHome", was_home && is_home_of(node, group));
  return feed_reply(c, out.end_object().take());
}

} // namespace

std::vector<api_call> site_feed_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto permitted = needs_login(reveals::permitted);
  return {
    {get, service_feed_path, main_api, feed_services, own, permitted, cost::if_slow(cost::feed),
     "The lists of usable instances that have changed since the cursor",
     call_details{.basic_login = true}},
    {get, standby_feed_path, main_api, feed_standby, own, needs_resource(standby_feed_path),
     cost::feed, "The users and groups of namespaces, for the check of a standby",
     call_details{.basic_login = true}},
    {get, config_feed_path, main_api, feed_listings, own, permitted, cost::feed,
     "The data ids of groups, each with a hash of its version", call_details{.basic_login = true}},
    {get, content_feed_path, main_api, feed_versions, own, needs_config, cost::feed,
     "The current versions of configurations in one group",
     call_details{.config = whole_group, .basic_login = true}},
  };
}

} // namespace nacre
