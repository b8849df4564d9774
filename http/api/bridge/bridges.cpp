// Bridges to Nacos clusters: what they copy, and the commands of operators.
#include <algorithm>

#include "actors/base/joined_tickets.hpp"
#include "actors/open_bridge.hpp"
#include "config/join_list.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/bridge/bridge_verdict.hpp"
#include "http/api/bridge/last_look.hpp"
#include "http/server/relay.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/bridge/server_url.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::size_t name_chars_max = 32;
constexpr std::size_t servers_max = 32;
constexpr std::size_t mark_chars = 8;

const bridge_link& known_link(const http_call& c, const bridge_state& state) {
  std::string name(c.optional("name"));
  auto found = state.links.find(name);
  if (found == state.links.end())
    throw refusal{report_or_error({ec::service_not_found, "there is no bridge '" + name + "'"})};
  return found->second;
}

/// The settings in a request.
bridge_link read_link(const http_call& c) {
  bridge_link x;
  x.name = c.optional("name", "nacos");
  auto is_allowed = [](char one) {
    return std::isalnum(static_cast<unsigned char>(one)) || one == '-';
  };
  if (x.name.size() > name_chars_max || !std::ranges::all_of(x.name, is_allowed))
    refuse_parameter("the name of a bridge has at most 32 letters, digits and hyphens");
  for (auto server : split(c.optional("servers"), ',')) {
    auto text = trim(server);
    if (text.empty())
      continue;
    if (!parse_server_url(text))
      refuse_parameter("'" + shortened(text, 100)
                       + "' is not an address such as http://10.0.0.1:8848");
    x.servers.emplace_back(text);
  }
  if (x.servers.empty() || x.servers.size() > servers_max)
    refuse_parameter("servers must specify the Nacos nodes, for example "
                     "http://10.0.0.1:8848,http://10.0.0.2:8848");
  x.username = c.optional("username");
  x.password = c.params.find("password").value_or("");
  x.ca_file = c.optional("caFile");
  x.certificate_file = c.optional("certificateFile");
  x.key_file = c.optional("keyFile");
  return x;
}

reply bridge_changed(const outcome& done) {
  if (done.code == ec::login_refused)
    return own_error(409, done.text);
  return report_or_error(done.ok() ? outcome{ec::none, R"({"done":true})"} : done);
}

std::optional<reply> change(const http_call& c, bridges::change what) {
  send_change(c.context(),
              {replicated::change_bridge{std::move(what)}, c.asked_by(), c.later(bridge_changed)});
  return std::nullopt;
}

// --- state ---

void write_settings(json_writer& out, const bridge_link& x) {
  out.field("name", x.name).key("servers").begin_array();
  for (auto& server : x.servers)
    out.string(server);
  out.end_array().field("username", x.username).field("paused", x.paused);
}

void write_open_bridge(json_writer& out, const std::optional<open_bridge>& x) {
  if (x)
    out.key("open")
      .begin_object()
      .field("severity", x->is_error ? "error" : "warning")
      .field("what", x->text())
      .end_object();
}

/// Lists all bridges, with what this node does for them.
std::optional<reply> list_bridges(http_call& c) {
  auto state = c.context().bridges.state.get();
  std::vector<bridge_link> links;
  for (auto& [name, x] : state->links)
    links.push_back(x);
  auto answer = c.later(report_or_error);
  bool disk_fails = c.context().store.fails;
  auto node = c.env.context;
  auto tickets = joined_tickets(2 * links.size(), [=](const std::vector<outcome>& all) {
    auto part = [&](std::size_t i) { return all[i].ok() ? std::string_view(all[i].text) : "null"; };
    json_writer out;
    out.begin_object().field("diskFails", disk_fails).key("bridges").begin_array();
    for (std::size_t i = 0; i < links.size(); ++i) {
      write_settings(out.begin_object(), links[i]);
      out.field("finished", state->progress_of(links[i].name).is_finished);
      write_open_bridge(out, find_open_bridge(*node, links[i].name));
      out.key("services").raw(part(2 * i)).key("configurations").raw(part(2 * i + 1)).end_object();
    }
    complete(answer, {ec::none, out.end_array().end_object().take()});
  });
  auto& bridges = c.context().bridges;
  for (std::size_t i = 0; i < links.size(); ++i) {
    caf::anon_send(bridges.services.get(),
                   describe_bridge{links[i].name, std::move(tickets[2 * i])});
    caf::anon_send(bridges.configs.get(),
                   describe_bridge{links[i].name, std::move(tickets[2 * i + 1])});
  }
  return std::nullopt;
}

answer_joiner join_bridges(const http_call&) {
  return [](json_writer& out, const peer_answers& nodes) {
    out.key("bridges").begin_array();
    for (auto& [name, x] : bridge_verdict::of_all(nodes)) {
      x.write(out.begin_object());
      out.end_object();
    }
    out.end_array();
  };
}

// --- changes ---

std::optional<reply> add_bridge(http_call& c) {
  bridges::put_link put{read_link(c), random_secret().substr(0, mark_chars)};
  if (!may_open_nacos(c.context(), put.link) || c.context().options.access.allows_open_bridges)
    return change(c, std::move(put));
  auto add = [put, node = c.env.context, by = c.asked_by(),
              answer = c.later(bridge_changed)](const outcome& checked) {
    if (checked.ok())
      send_change(*node, {replicated::change_bridge{put}, by, answer});
    else
      complete(answer, checked);
  };
  caf::anon_send(c.context().bridges.services.get(),
                 survey_nacos{survey_nacos::kind::login, put.link, c.asked_by(), ticket_for(add)});
  return std::nullopt;
}

std::optional<reply> remove_bridge(http_call& c) {
  auto& node = c.context();
  bridges::remove_link removal{known_link(c, *node.bridges.state.get()).name};
  // Nacos can't know a key that the cluster has created.
  auto& opts = node.options.access;
  bool may_share_key = !opts.token_key.empty() || !opts.previous_token_key.empty();
  send_change(node, {.what = replicated::change_bridge{std::move(removal)},
                     .by = c.asked_by(),
                     .answer = c.later(bridge_changed),
                     .wants_new_rules = may_share_key});
  return std::nullopt;
}

std::optional<reply> pause_bridge(http_call& c) {
  auto paused = optional_flag(c, "paused");
  if (!paused)
    refuse_parameter("paused must be true or false");
  return change(c, bridges::pause_link{std::string(c.optional("name")), *paused});
}

std::optional<reply> accept_missing(http_call& c) {
  std::string name(c.optional("name"));
  auto& bridges = c.context().bridges;
  if (read_flag(c, "configurations"))
    caf::anon_send(bridges.configs.get(), accept_removals{name});
  caf::anon_send(bridges.services.get(), accept_removals{name, c.later(report_or_error)});
  return std::nullopt;
}

/// Declares one version of a configuration outdated, so that the other one is copied.
std::optional<reply> resolve_conflict(http_call& c) {
  config_key key{std::string(c.namespace_id()), std::string(c.optional("groupName", default_group)),
                 std::string(c.optional("dataId"))};
  std::string outdated(c.optional("outdated"));
  if (key.data_id.empty() || outdated.empty())
    refuse_parameter("dataId and outdated, the md5 of the version to replace, are required");
  // The bridge would replace nacre's version only after this answer.
  auto ours = c.context().configs.table.find(key);
  if (ours && ours->formal.md5 == outdated)
    if (auto why = refusal_of(c.context(), configs::remove{key, {}, {}, {}}, {}))
      return own_error(403, *why);
  return change(c, bridges::note_synced{std::string(c.optional("name")), {{key, outdated}}});
}

// --- Nacos ---

std::optional<reply> start_survey(http_call& c, survey_nacos::kind what, bridge_link link,
                                  bool includes_private = false) {
  caf::anon_send(c.context().bridges.services.get(),
                 survey_nacos{what, std::move(link), c.asked_by(), c.later(report_or_error),
                              std::string(c.optional("removalsId")), includes_private});
  return std::nullopt;
}

bridge_link named_link(const http_call& c) {
  return known_link(c, *c.context().bridges.state.get());
}

std::optional<reply> check_other_side(http_call& c) {
  return start_survey(c, survey_nacos::kind::check, read_link(c));
}

std::optional<reply> list_clients_of_nacos(http_call& c) {
  c.audit = audited::refusals;
  return start_survey(c, survey_nacos::kind::clients, named_link(c));
}

bridge_link link_as_administrator(const http_call& c) {
  auto link = named_link(c);
  link.password = c.params.find("password").value_or("");
  if (!link.username.empty() || !link.password.empty())
    link.username = c.optional("username", "nacos");
  return link;
}

std::optional<reply> copy_users(http_call& c) {
  auto link = link_as_administrator(c);
  using enum survey_nacos::kind;
  return start_survey(c, read_flag(c, "dryRun") ? preview_users : users, std::move(link));
}

std::optional<reply> copy_ai_resources(http_call& c) {
  using enum survey_nacos::kind;
  return start_survey(c, read_flag(c, "dryRun") ? preview_ai : ai, link_as_administrator(c),
                      read_flag(c, "includePrivate"));
}

/// Asks all nodes of nacre and of Nacos.
/// @param then gets the verdict, and the same as JSON. Any thread
void with_verdict(http_call& c, const bridge_link& link, const ticket_ptr& answer,
                  std::function<void(const bridge_verdict&, std::string)> then) {
  auto ask_nacos = [node = c.env.context, link, by = c.asked_by(), answer,
                    then = std::move(then)](const std::vector<node_answer>& nodes) {
    auto judge = [nodes, name = link.name, answer, then](const outcome& clients) {
      if (!clients.ok())
        return complete(answer, clients);
      std::optional<bridge_verdict> verdict;
      json_writer out;
      join_answers(out.begin_object(), nodes, [&](json_writer& fields, const peer_answers& found) {
        auto all = bridge_verdict::of_all(found);
        if (!all.contains(name))
          return;
        verdict = std::move(all.at(name));
        verdict->add_clients(json_answer(clients.text).root());
        verdict->write(fields);
      });
      if (verdict)
        then(*verdict, out.end_object().take());
      else
        complete(answer, {ec::unavailable, "no node has reported the bridge, try again"});
    };
    caf::anon_send(node->bridges.services.get(),
                   survey_nacos{survey_nacos::kind::clients, link, by, ticket_for(judge)});
  };
  ask_all_in_queue(c, "/nacre/admin/bridges", answer, std::move(ask_nacos));
}

std::optional<reply> show_verdict(http_call& c) {
  c.audit = audited::refusals; // the console asks every few seconds
  auto link = named_link(c);
  auto answer = c.later(report_or_error);
  with_verdict(c, link, answer, [answer](auto&, std::string json) {
    complete(answer, {ec::none, std::move(json)});
  });
  return std::nullopt;
}

bool is_waived(const std::string& codes, std::string_view code) {
  return std::ranges::contains(split(codes, ','), code);
}

void with_all_obstacles(http_call& c, const bridge_link& link, const ticket_ptr& answer,
                        decltype(last_look::done) then) {
  last_look look{c.env.context, link,   link_as_administrator(c),
                 c.asked_by(),  answer, std::move(then)};
  bool can_log_in = look.administrator->username.empty() || !look.administrator->password.empty();
  if (is_waived(std::string(c.optional("waive")), bridge_verdict::ai_not_compared().code)
      || !can_log_in)
    look.administrator.reset();
  with_verdict(c, link, answer, [look](auto& verdict, auto) { look.start(verdict); });
}

std::optional<reply> list_all_obstacles(http_call& c) {
  c.audit = audited::refusals;
  auto link = named_link(c);
  auto answer = c.later(report_or_error);
  with_all_obstacles(c, link, answer, [answer](const auto& all, const auto& notes) {
    json_writer out;
    write_obstacles(out.begin_object(), all);
    out.key("notes").begin_array();
    for (const auto& x : notes)
      out.string(x);
    complete(answer, {ec::none, out.end_array().end_object().take()});
  });
  return std::nullopt;
}

std::optional<reply> take_over_services(http_call& c) {
  using enum survey_nacos::kind;
  auto link = named_link(c);
  if (optional_flag(c, "complete") == false)
    return start_survey(c, take_over_anyway, std::move(link));
  // The text of this failure is the whole answer.
  auto answer = c.later([](const outcome& x) {
    auto result = x.code == ec::config_conflict ? json_reply(x.text) : report_or_error(x);
    result.status = x.code == ec::config_conflict ? 409 : result.status;
    return result;
  });
  auto decide = [node = c.env.context, order = survey_nacos{take_over, link, c.asked_by(), answer},
                 waived = std::string(c.optional("waive"))](std::vector<verdict_obstacle> left,
                                                            const auto&) {
    std::erase_if(left, [&](auto& x) { return is_waived(waived, x.code); });
    if (left.empty())
      return caf::anon_send(node->bridges.services.get(), order);
    json_writer out;
    out.begin_object().field("error", join_list(left, "; ", [](auto& x) { return x.text; }));
    write_obstacles(out, left);
    complete(order.answer, {ec::config_conflict, out.end_object().take()});
  };
  with_all_obstacles(c, link, answer, std::move(decide));
  return std::nullopt;
}

std::optional<reply> compare_both_sides(http_call& c) {
  compare_now order{named_link(c).name};
  caf::anon_send(c.context().bridges.services.get(), order);
  caf::anon_send(c.context().bridges.configs.get(), order);
  return json_reply(R"({"started":true})");
}

} // namespace

std::vector<api_call> bridge_calls() {
  using enum http_method;
  using enum api_style;
  return {
    {get, "/nacre/admin/bridges", main_api, list_bridges, own, needs_admin, cost::report,
     "The bridges to Nacos clusters, and what this node copies",
     call_details{.join = join_bridges}},
    {get, "/nacre/admin/bridges/verdict", main_api, show_verdict, own, needs_admin, cost::survey,
     "Whether applications can move and Nacos can be stopped, with all obstacles"},
    {post, "/nacre/admin/bridges/obstacles", main_api, list_all_obstacles, own, needs_admin,
     cost::survey, "What would keep the move from finishing now. Changes nothing"},
    {post, "/nacre/admin/bridges", main_api, add_bridge, own, needs_admin, cost::survey,
     "Adds a bridge, or changes its settings"},
    {put, "/nacre/admin/bridges", main_api, pause_bridge, own, needs_admin, cost::small,
     "Pauses or resumes a bridge"},
    {del, "/nacre/admin/bridges", main_api, remove_bridge, own, needs_admin, cost::small,
     "Removes a bridge, with its copies of instances on both sides"},
    {post, "/nacre/admin/bridges/check", main_api, check_other_side, own, needs_admin, cost::survey,
     "What a bridge would copy. Changes nothing"},
    {post, "/nacre/admin/bridges/removals", main_api, accept_missing, own, needs_admin, cost::small,
     "Removes what waits because many instances or configurations are missing on one side",
     call_details{.for_any_node = true}},
    {post, "/nacre/admin/bridges/configurations", main_api, resolve_conflict, own, needs_admin,
     cost::small, "Decides which version of a configuration stays"},
    {get, "/nacre/admin/bridges/clients", main_api, list_clients_of_nacos, own, needs_admin,
     cost::survey, "The clients that still use Nacos"},
    {post, "/nacre/admin/bridges/users", main_api, copy_users, own, needs_admin, cost::survey,
     "Copies the users of Nacos with their passwords, roles and permissions"},
    {post, "/nacre/admin/bridges/ai", main_api, copy_ai_resources, own, needs_admin, cost::survey,
     "Copies the prompts, skills and AgentSpecs of Nacos"},
    {post, "/nacre/admin/bridges/instances", main_api, take_over_services, own, needs_admin,
     cost::survey, "Takes over the persistent instances of Nacos, and the settings of its services",
     call_details{.for_any_node = true}},
    {post, "/nacre/admin/bridges/comparison", main_api, compare_both_sides, own, needs_admin,
     cost::small, "Compares both sides now", call_details{.for_any_node = true}},
  };
}

} // namespace nacre
