// /nacre/admin/callers: who calls this node, and what authentication refuses them or would refuse.
#include <algorithm>
#include <tuple>

#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/server/http_date.hpp"
#include "protocol/text/counted.hpp"
#include "protocol/text/text.hpp"
#include "protocol/verdict_obstacle.hpp"

namespace nacre {

namespace {

/// A caller under today's users and permissions.
struct judged_caller {
  caller_record record;
  bool is_connected = false;
  login_state login = login_state::none;
  /// Empty unless the login is valid.
  std::string user = {};
  std::vector<const caller_need*> needs = {};

  bool is_in_trouble() const { return login != login_state::valid || !needs.empty(); }
};

judged_caller judge_caller(const access_table& access, caller_record record, bool is_connected,
                           steady_time since) {
  auto& facts = *record.facts;
  bool has_needs = record.last_need >= since;
  judged_caller x{std::move(record), is_connected, facts.login};
  auto* user = x.login == login_state::valid ? facts.user.user_in(access) : nullptr;
  if (user)
    x.user = user->name;
  else if (x.login == login_state::valid)
    x.login = login_state::invalid; // revoked since
  for (auto& need : facts.needs.all())
    if (has_needs && !is_allowed(user, need.request()))
      x.needs.push_back(&need);
  return x;
}

struct found_callers {
  std::vector<judged_caller> all;
  std::size_t earlier_connections = 0;
};

found_callers find_callers(const node_context& node, steady_time since) {
  found_callers found;
  auto& access = node.access;
  // First, as the record of a connection moves to the table when it closes.
  for (auto& x : node.connections.table.with_moved()) {
    bool is_connected = !x->moved && !x->ended;
    found.earlier_connections += is_connected && x->caller.is_earlier ? 1 : 0;
    if (auto record = x->caller.get(); record.facts)
      found.all.push_back(judge_caller(access.table, std::move(record), is_connected, never));
  }
  for (auto& x : access.callers.all(since))
    found.all.push_back(judge_caller(access.table, std::move(x), false, since));
  return found;
}

std::string_view name_of_login(login_state x) {
  constexpr std::string_view names[] = {"valid", "none", "invalid", "unchecked"};
  return names[static_cast<std::size_t>(x)];
}

void write_caller(json_writer& out, const node_clock& clock, const judged_caller& x) {
  auto& facts = *x.record.facts;
  auto idle = std::max(clock.steady() - x.record.last, milliseconds(0));
  out.begin_object().field("address", facts.address);
  x.user.empty() ? out.null_field("user") : out.field("user", x.user);
  out.field("login", name_of_login(x.login))
    .field("app", facts.app)
    .field("version", facts.version)
    .field("connected", x.is_connected)
    .field("lastAt", to_ms(clock.wall() - idle))
    .field("idleMs", to_ms(idle))
    .key("needs")
    .begin_array();
  for (auto* need : x.needs)
    out.begin_object()
      .field("resource", need->resource())
      .field("action", need->action() == access_action::read ? "r" : "w")
      .end_object();
  out.end_array().end_object();
}

milliseconds time_of_callers(const http_call& c) {
  constexpr std::int64_t within_ms_max = 366LL * 24 * 3'600'000;
  auto within = parse_int64(c.optional("withinMs", "3600000"));
  if (!within || *within < 0 || *within > within_ms_max)
    refuse_parameter("withinMs must be a number of milliseconds, of at most 366 days");
  return milliseconds(*within);
}

std::optional<reply> list_callers(http_call& c) {
  constexpr std::int32_t limit_max = 10'000;
  constexpr std::size_t answer_bytes_max = 4 * 1024 * 1024; // another node may have to receive it
  c.audit = audited::refusals;
  auto& node = c.context();
  auto offset = static_cast<std::size_t>(std::max(c.int_or("offset", 0), 0));
  auto limit = static_cast<std::size_t>(std::clamp(c.int_or("limit", 100), 0, limit_max));
  auto since = node.clock.steady() - time_of_callers(c);
  auto [all, earlier_connections] = find_callers(node, since);
  auto complete_since = node.access.callers.complete_since(); // last, as it only rises
  auto unchecked = std::ranges::count(all, login_state::unchecked, &judged_caller::login);
  if (auto user = c.optional("user"); !user.empty())
    std::erase_if(all, [&](auto& x) { return x.user != user; });
  std::ranges::stable_sort(all, {}, [](const judged_caller& x) {
    return std::tuple(!x.is_in_trouble(), std::string_view(x.user),
                      std::string_view(x.record.facts->address));
  });
  json_writer out;
  out.begin_object().key("completeSince");
  complete_since == never ? out.null() : out.integer(to_ms(node.clock.wall(complete_since)));
  out.field("complete", complete_since != never && complete_since <= since)
    .field("earlierConnections", earlier_connections)
    .field("unchecked", unchecked)
    .field("found", all.size())
    .field("inTrouble", std::ranges::count_if(all, &judged_caller::is_in_trouble))
    .key("callers")
    .begin_array();
  for (auto i = offset; i < std::min(all.size(), offset + limit) && out.size() < answer_bytes_max;
       ++i)
    write_caller(out, node.clock, all[i]);
  return json_reply(out.end_array().end_object().take());
}

/// Why the list of a node may lack callers. Nothing if it is complete.
std::optional<verdict_obstacle> gap_in(const peer_answer& x, bool is_of_user) {
  if (!x.json["completeSince"].number())
    return {{"no-administrator",
             "it records callers only once there is an administrator. Run nacre password nacos", 0,
             x.node}};
  if (auto count = x.json["earlierConnections"].integer(); count > 0)
    return {{"earlier-connections",
             "it has " + counted(count, "connection")
               + " from before it recorded, or before a permission was removed. Restart these "
                 "applications, or drain the node and undo that",
             count, x.node}};
  if (auto count = x.json["unchecked"].integer(); is_of_user && count > 0)
    return {
      {"unchecked",
       "it has " + counted(count, "caller")
         + " with an unchecked password, and so with an unknown user. See nacre users callers",
       count, x.node}};
  if (auto since = x.json["completeSince"].integer(); x.json["complete"].boolean() != true)
    return {{"too-short",
             "its list only goes back to " + iso_time(since) + ". Wait, or use a shorter --within",
             since, x.node}};
  return std::nullopt;
}

answer_joiner join_callers(const http_call& c) {
  return [is_of_user = !c.optional("user").empty()](json_writer& out, const peer_answers& nodes) {
    std::int64_t found = 0, refused = 0;
    std::vector<verdict_obstacle> gaps;
    for (const auto& x : nodes.answered) {
      found += x.json["found"].integer();
      refused += x.json["inTrouble"].integer();
      if (auto gap = gap_in(x, is_of_user))
        gaps.push_back(std::move(*gap));
    }
    for (const auto& [node, why] : nodes.missing)
      gaps.push_back({"node-missing", why + ". Try again when all nodes answer", 0, node, why});
    out.field("found", found).field("inTrouble", refused).field("complete", gaps.empty());
    out.field("canEnable", gaps.empty() && refused == 0);
    write_obstacles(out, gaps);
  };
}

} // namespace

std::vector<api_call> caller_calls() {
  return {{http_method::get, "/nacre/admin/callers", user_api, list_callers, api_style::own,
           needs_admin, cost::scan, "Who calls this node, and what authentication would refuse",
           call_details{.join = join_callers}}};
}

} // namespace nacre
