// The operators' calls for joined sites.
#include <algorithm>

#include "actors/base/joined_tickets.hpp"
#include "actors/changes/change_series.hpp"
#include "actors/sites/feed_page.hpp"
#include "config/network_list.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/sites/home_preview.hpp"
#include "http/api/sites/service_sites.hpp"
#include "http/api/sites/site_list.hpp"
#include "http/api/sites/site_previews.hpp"
#include "http/api/sites/standby_check.hpp"
#include "protocol/bridge/server_url.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::size_t site_servers_max = 32;
constexpr std::size_t site_text_bytes_max = 4'096;
constexpr std::size_t site_reason_bytes_max = 256;

ticket_ptr later_site_answer(const http_call& c) {
  return c.later([](const outcome& done) {
    return report_or_error(done.ok() ? outcome{ec::none, R"({"done":true})"} : done);
  });
}

std::optional<reply> change_sites(const http_call& c, sites::change what) {
  return c.change(replicated::change_sites{std::move(what)}, later_site_answer(c));
}

std::string limited_text(const http_call& c, std::string_view key, std::size_t bytes_max) {
  auto text = c.optional(key);
  if (text.size() > bytes_max)
    refuse_parameter(std::string(key) + " may have at most " + std::to_string(bytes_max)
                     + " bytes");
  return std::string(text);
}

/// The site that a parameter names, which may be `this_site`.
std::string known_site(const http_call& c, std::string_view key) {
  auto name = c.optional(key, this_site);
  if (name != this_site && !c.context().sites.settings.get()->find(name))
    throw refusal{own_error(404, sites::no_such_site(name))};
  return std::string(name);
}

// --- followed sites ---

std::vector<std::string> listed_texts(const http_call& c, std::string_view key) {
  std::vector<std::string> all;
  for (auto value : c.params.all(key))
    for (auto part : split(value, ','))
      if (!is_blank(part))
        all.emplace_back(trim(part));
  return all;
}

std::vector<std::string> read_site_servers(const http_call& c) {
  auto all = listed_texts(c, "servers");
  for (auto& text : all)
    if (text.size() > site_text_bytes_max || !parse_server_url(text))
      refuse_parameter("a server needs an address such as https://10.1.0.1:8848, without a login");
  return all;
}

std::vector<std::string> read_site_patterns(const http_call& c) {
  std::vector<std::string> all;
  for (auto& text : listed_texts(c, "services")) {
    auto pattern = pattern_of_services(text);
    if (!pattern)
      refuse_parameter("'" + shortened(text, 100)
                       + "' is not a choice of services such as prod, prod/shop or prod/pay@@*");
    all.push_back(*std::move(pattern));
  }
  if (all.size() > site_patterns_max)
    refuse_parameter("a site can have at most " + std::to_string(site_patterns_max)
                     + " choices of services");
  return all;
}

void check_site_tls(const followed_site& x) {
  if (x.ca_file.empty())
    return;
  for (auto& text : x.servers)
    if (!parse_server_url(text).value_or(server_url()).uses_tls)
      refuse_parameter("with --ca-file, start each address with https://. To stop using TLS, add "
                       "--ca-file ''");
}

void check_site_networks(const followed_site& x) {
  if (!x.patterns.empty() && x.networks.empty())
    refuse_parameter("to follow services, also name the networks of the site that callers can "
                     "reach, for example --networks 10.1.0.0/16, or --networks any");
  if (x.networks == any_network)
    return;
  auto networks = network_list::parse(x.networks);
  if (!networks)
    refuse_parameter("the networks must be a list such as 10.1.0.0/16,fd00::/8, or any");
  else if (networks->has_host_bits())
    refuse_parameter("a network in " + shortened(x.networks, 100)
                     + " has host bits set. Check its address and prefix length");
}

void check_site(const followed_site& x) {
  if (auto why = site_name_problem(x.name); !why.empty())
    refuse_parameter(why);
  if (x.servers.empty() || x.servers.size() > site_servers_max)
    refuse_parameter("name 1 to 32 nodes of the site, for example "
                     "https://10.1.0.1:8848,https://10.1.0.2:8848");
  check_site_tls(x);
  if (x.username.contains(':'))
    refuse_parameter("the name of the user can't contain a colon");
  if (!x.username.empty() && x.password.empty())
    refuse_parameter("the password is empty. To get a new one, run nacre sites allow "
                     "--new-password at the other site");
  check_site_networks(x);
  if (x.dubbo && x.patterns.empty())
    refuse_parameter("--dubbo also needs --services");
}

/// @param known the stored settings of the site, or null
void check_site_password(const followed_site& x, const followed_site* known) {
  if (x.password.empty())
    return;
  for (auto& text : x.servers) {
    auto server = parse_server_url(text).value_or(server_url());
    bool has_got_it =
      known && !known->password.empty() && std::ranges::contains(known->servers, text);
    if (!server.uses_tls && !is_loopback_host(server.host) && !has_got_it)
      refuse_parameter("the password would reach " + text
                       + " as plain text. Use https://. To accept plain text, use --yes, or "
                         "allowHttp=true in the API");
  }
}

/// A known site keeps the settings that the request doesn't name.
followed_site read_site(const http_call& c) {
  auto settings = c.context().sites.settings.get();
  auto* known = settings->find(c.optional("name"));
  if (!known && !c.params.find("servers"))
    refuse_parameter(sites::no_such_site(c.optional("name"))
                     + ". To add it, name 1 to 32 nodes, such as https://10.1.0.1:8848");
  auto x = known ? *known : followed_site{std::string(c.optional("name")), {}};
  if (c.params.find("servers"))
    x.servers = read_site_servers(c);
  if (c.params.find("services"))
    x.patterns = read_site_patterns(c);
  for (auto [key, value] : {std::pair("username", &x.username), std::pair("networks", &x.networks),
                            std::pair("caFile", &x.ca_file), std::pair("keyFile", &x.key_file),
                            std::pair("certificateFile", &x.certificate_file)})
    if (c.params.find(key))
      *value = limited_text(c, key, site_text_bytes_max);
  if (c.params.find("username") || c.params.find("password"))
    x.password = c.params.find("password").value_or("").substr(0, site_text_bytes_max);
  if (auto dubbo = optional_flag(c, "dubbo"))
    x.dubbo = *dubbo;
  check_site(x);
  if (!optional_flag(c, "allowHttp").value_or(false))
    check_site_password(x, known);
  return x;
}

std::optional<reply> add_site(http_call& c) {
  auto order = c.optional("order");
  auto place = order.empty() ? 0 : parse_int32(order).value_or(0);
  if (!order.empty() && place < 1)
    refuse_parameter("the order is a number from 1");
  return change_sites(c, sites::put_site{read_site(c), static_cast<std::uint32_t>(place)});
}

std::optional<reply> show_site_preview(http_call& c) {
  auto site = read_site(c);
  preview_site(c.env.context, std::move(site), c.later(report_or_error));
  return std::nullopt;
}

std::optional<reply> remove_site(http_call& c) {
  auto name = known_site(c, "name");
  if (name == this_site)
    refuse_parameter("specify a followed site");
  return change_sites(c, sites::remove_site{std::move(name)});
}

// --- what callers get ---

min_scope read_min_scope(const http_call& c) {
  min_scope x{std::string(c.namespace_id())};
  if (auto service = named_service(c, "service"))
    x = {service->namespace_id, service->group, service->name};
  else if (!c.optional("service").empty())
    refuse_parameter("the service needs a name");
  if (auto why =
        check_names({.namespace_id = x.namespace_id, .service_name = x.name, .group = x.group}))
    refuse_parameter(*why);
  if (x.name.contains('*') || x.group.contains('*'))
    refuse_parameter("min is set for one service or for a whole namespace, not for a pattern");
  return x;
}

std::optional<reply> set_min(http_call& c) {
  auto min = min_rule::parse(c.optional("min"));
  if (!min)
    refuse_parameter("min is a number of instances such as 3, or a share such as 30%");
  return change_sites(c, sites::put_min{read_min_scope(c), *min});
}

std::optional<reply> remove_min(http_call& c) {
  return change_sites(c, sites::remove_min{read_min_scope(c)});
}

std::optional<reply> show_evacuation_preview(http_call& c) {
  return json_reply(preview_evacuation(c.context(), known_site(c, "name")));
}

std::optional<reply> evacuate_site(http_call& c) {
  return change_sites(
    c, sites::evacuate{known_site(c, "name"), limited_text(c, "reason", site_reason_bytes_max)});
}

std::optional<reply> end_site_evacuation(http_call& c) {
  return change_sites(c, sites::end_evacuation{known_site(c, "name")});
}

service_ref service_of_sites(const http_call& c) { return named_service(c, "service"); }

std::optional<reply> show_sites_of_service(http_call& c) {
  auto service = service_of_sites(c);
  if (!service)
    refuse_parameter("specify a service, for example service=shop");
  auto view = c.context().naming.directory.find(service->view());
  if (!view)
    return json_reply(R"({"sites":null})");
  if (view->foreign)
    c.defer();
  json_writer out;
  write_sites(out.begin_object(), c.context(), *view);
  return json_reply(out.end_object().take());
}

// --- homes ---

config_key group_with_home(const http_call& c) {
  return {std::string(c.namespace_id()), std::string(c.optional("groupName", default_group)),
          std::string(c.optional("dataId"))};
}

config_group checked_group(const http_call& c, std::string_view name) {
  config_group group{std::string(c.namespace_id()), std::string(name)};
  if (auto why = check_config_key(
        {group.namespace_id, group.is_whole_namespace() ? "any" : group.group, "any"}))
    refuse_parameter(*why);
  return group;
}

config_group read_mirrored_group(const http_call& c) {
  return checked_group(c, c.optional("groupName", default_group));
}

std::optional<reply> show_home(http_call& c) {
  auto mirrors = c.context().sites.mirrors.get();
  auto* known = mirrors->setting_of(read_mirrored_group(c));
  json_writer out;
  out.begin_object().field("home", known ? std::string_view(known->home) : this_site);
  return json_reply(out.end_object().take());
}

std::optional<reply> show_home_preview(http_call& c) {
  home_question x{.home = known_site(c, "home"),
                  .waited = milliseconds(parse_int32(c.optional("waitedMs")).value_or(0))};
  for (auto& name : listed_texts(c, "groupName"))
    x.groups.insert(checked_group(c, name));
  if (x.groups.empty())
    x.groups.insert(checked_group(c, default_group));
  if (x.groups.size() > mirrors_max)
    refuse_parameter(sites::too_many(mirrors_max, "mirrors"));
  preview_home(c.env.context, std::move(x), c.later(report_or_error));
  return std::nullopt;
}

/// Keeps a group here although another site has taken it over. Leaving for that site and returning
/// at once records this decision, and copies nothing.
std::optional<reply> keep_second_home(http_call& c, const config_group& group,
                                      const newer_home& other) {
  std::vector<replicated::command> both;
  both.emplace_back(
    replicated::change_sites{sites::set_home{{group, other.site, other.store}, true}});
  both.emplace_back(replicated::change_sites{sites::set_home{{group, std::string(this_site)}}});
  send_series(
    c.env.context, c.asked_by(), std::move(both),
    [answer = later_site_answer(c)](auto& results) { complete(answer, first_error(results)); });
  return std::nullopt;
}

std::optional<reply> move_home(http_call& c) {
  if (c.optional("home").empty())
    refuse_parameter("home must be the name of a site, or here");
  sites::put_home x{read_mirrored_group(c), known_site(c, "home"), limited_text(c, "store", 64),
                    limited_text(c, "digest", 64)};
  if (x.home != this_site && x.store.empty())
    refuse_parameter("store is required. Take it from /nacre/admin/sites/home/preview");
  auto copies = c.context().sites.copies.get();
  for (const auto& [group, other] : copies->newer_homes)
    if (x.home == this_site && (group == x.group || group.whole_namespace() == x.group))
      return keep_second_home(c, x.group, other);
  sites::set_home change{std::move(x), read_flag(c, "keepsChanges")};
  if (auto seen_at = parse_int64(c.optional("seenAt")))
    change.seen_at = static_cast<std::uint64_t>(*seen_at);
  if (change.what.home == this_site || !c.optional("keepsChanges").empty())
    return change_sites(c, std::move(change));
  // A caller that leaves the parameter out must not lose changes either.
  home_question asked{.groups = {change.what.group}, .home = change.what.home};
  auto send = [node = c.env.context, change, by = c.asked_by(),
               answer = later_site_answer(c)](const outcome& preview) {
    if (!preview.ok())
      return complete(answer, preview);
    json_answer document(preview.text);
    auto found = document.root();
    if (found["refusal"].string() != "" || found["lost"]["count"].number() > 0.0)
      return complete(answer, {ec::illegal_value,
                               "this would drop changes of this site. To see them, run nacre sites "
                               "home"});
    auto decided = change;
    decided.keeps_changes = found["keepsChanges"].boolean() == true;
    send_change(*node, {replicated::change_sites{std::move(decided)}, by, answer});
  };
  preview_home(c.env.context, std::move(asked), ticket_for(std::move(send)));
  return std::nullopt;
}

std::optional<reply> show_held_lists(http_call& c) {
  return json_reply(held_page(c.context(), c.optional("site"), c.optional("cursor")));
}

} // namespace

std::vector<api_call> site_calls() {
  using enum http_method;
  using enum api_style;
  return {
    {get, "/nacre/admin/sites", main_api, list_sites, own, needs_admin, cost::survey,
     "The followed sites and the mirrors, with their age on the worst node"},
    {post, "/nacre/admin/sites", main_api, add_site, own, needs_admin, cost::small,
     "Follows a site, or changes the given settings"},
    {del, "/nacre/admin/sites", main_api, remove_site, own, needs_admin, cost::small,
     "Stops following a site, and drops its lists"},
    {post, "/nacre/admin/sites/preview", main_api, show_site_preview, own, needs_admin,
     cost::survey, "What this site would get of another one. Changes nothing"},
    {get, standby_check_path, main_api, check_standby, own, needs_admin, cost::survey,
     "What would go wrong if this site took over from a followed one"},
    {post, "/nacre/admin/sites/min", main_api, set_min, own, needs_admin, cost::small,
     "Sets below how many instances callers also get other sites"},
    {del, "/nacre/admin/sites/min", main_api, remove_min, own, needs_admin, cost::small,
     "Removes such a rule"},
    {post, "/nacre/admin/sites/evacuation", main_api, evacuate_site, own, needs_admin, cost::small,
     "Makes callers avoid this site, or a followed one"},
    {del, "/nacre/admin/sites/evacuation", main_api, end_site_evacuation, own, needs_admin,
     cost::small, "Ends an evacuation"},
    {get, "/nacre/admin/sites/evacuation/preview", main_api, show_evacuation_preview, own,
     needs_admin, cost::scan, "Which services an evacuation would move"},
    {get, "/nacre/admin/sites/service", main_api, show_sites_of_service, own, needs_naming,
     cost::if_slow(cost::scan),
     "The instances that other sites have of a service, and which of them callers get",
     call_details{.service = service_of_sites}},
    {get, "/nacre/admin/sites/home", main_api, show_home, own, needs_config, cost::small,
     "The site at which a group is changed", call_details{.config = group_with_home}},
    {post, "/nacre/admin/sites/home", main_api, move_home, own, needs_admin, cost::survey,
     "Sets the home of a group, or with * of a whole namespace"},
    {get, "/nacre/admin/sites/home/preview", main_api, show_home_preview, own, needs_admin,
     cost::survey, "How groups differ from those of another site, and what a move would drop"},
    {get, held_lists_path, main_api, show_held_lists, own, needs_admin, cost::scan,
     "This node's lists of a followed site, for a node that has started during a network "
     "partition"},
  };
}

} // namespace nacre
