#include "actors/bridge/service_bridge.hpp"

#include "actors/bridge/anonymous_read.hpp"
#include "actors/bridge/bridge_node.hpp"
#include "actors/bridge/override_report.hpp"
#include "actors/open_bridge.hpp"
#include "logging/logs.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

namespace {

/// Names are read this often, or less often if Nacos takes long for them.
constexpr milliseconds inventory_interval{2'000};
/// The guide promises new services within half a minute, which includes copying them.
constexpr milliseconds inventory_interval_max{25'000};
/// A long list also costs both sides much if it arrives quickly.
constexpr milliseconds inventory_interval_per_service{1};
constexpr milliseconds figures_interval{5'000};
/// Operators can switch Nacos' authentication while it runs.
constexpr milliseconds login_check_interval{10'000};

/// Whether a link can continue with other settings than before.
bool has_same_servers(bridge_link a, const bridge_link& b) {
  a.paused = b.paused;
  return a == b;
}

outcome no_bridge(const std::string& name) {
  return {ec::service_not_found, "there is no bridge '" + name + "'"};
}

void note_problem(const std::string& link, std::string& known, const std::string& problem) {
  if (std::exchange(known, problem) != problem && !problem.empty())
    logs::bridge.warn("bridge-refused {}: {}", link, problem);
}

} // namespace

service_bridge_state::link::link(service_bridge_state& of, bridge_link x,
                                 const std::string& cluster_mark)
  : settings(std::move(x)),
    mark(cluster_mark),
    requests(of.inbox, of.context->bridges.network->open(settings)),
    budget(bridge_duty(*of.context).nodes()),
    from_nacos(of.self->system(), of.context, settings, requests, budget),
    moved(*of.context, settings.name, requests, budget, from_nacos),
    to_nacos(of.context, settings, mark, requests, budget, from_nacos, moved),
    outages(of.context, requests, from_nacos),
    lookup(*of.context, settings.name, requests, budget, from_nacos),
    offline(*of.context, settings.name, requests, budget, from_nacos),
    comparison(*of.context, settings.name, requests, from_nacos, to_nacos, offline),
    inventory_pause(inventory_interval, inventory_interval_max) {}

void service_bridge_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  inbox.open(self->address());
  timer.set_after(self, bridge_interval, context->clock.steady());
}

void service_bridge_state::update_links() {
  auto now = context->bridges.state.get();
  if (now == state)
    return;
  state = std::move(now);
  for (auto i = links.begin(); i != links.end();) {
    auto wanted = state->links.find(i->first);
    if (wanted != state->links.end() && has_same_servers(wanted->second, i->second->settings)) {
      ++i;
      continue;
    }
    if (wanted == state->links.end()) {
      i->second->from_nacos.end();
      logs::bridge.info("bridge-removed {}", i->first);
    }
    i = links.erase(i);
  }
  for (auto& [name, settings] : state->links) {
    auto& x = links[name];
    if (!x)
      x = std::make_unique<link>(*this, settings, state->mark);
    x->from_nacos.pause(settings.paused);
  }
}

void service_bridge_state::on(const bridge_links_changed&) {
  timer.set_after(self, bridge_interval, context->clock.steady());
}

void service_bridge_state::on(const timer_fired& msg) {
  if (!timer.rings(msg))
    return;
  bool is_ready = is_ready_for_bridges(*context);
  if (is_ready)
    update_links();
  if (!links.empty())
    timer.set_after(self, bridge_interval, context->clock.steady());
  else if (!surveys.empty() || !context->bridges.state.get()->links.empty())
    timer.set_after(self, idle_bridge_interval, context->clock.steady());
  std::erase_if(surveys, [](auto& x) { return x->is_over(); });
  auto missing = context->bridges.missing.take(!links.empty());
  if (!is_ready)
    return;
  auto now = context->clock.steady();
  for (auto& [name, x] : links) {
    x->from_nacos.check(now);
    x->moved.check(x->to_nacos, now);
    if (now >= x->next_login_check && may_open_nacos(*context, x->settings))
      check_login(*x);
    if (state->links.at(name).paused)
      continue;
    x->to_nacos.check(now);
    x->outages.check(x->from_nacos.is_connected(), now);
    if (!x->from_nacos.is_connected())
      continue;
    x->lookup.look_for(missing, now);
    x->offline.check(now);
    if (!x->is_reading && now >= x->next_inventory)
      read_names(*x, now);
    if (x->created && !x->namespaces.empty())
      x->comparison.check(x->namespaces, now);
  }

  if (now >= next_figures || links.empty())
    publish_figures(now);
}

void service_bridge_state::publish_figures(steady_time now) {
  next_figures = now + figures_interval;
  if (links.empty())
    return context->bridges.figures.set(nullptr);
  auto all = std::make_shared<std::map<std::string, bridge_figures>>();
  for (auto& [name, x] : links) {
    auto& one = (*all)[name];
    one.is_connected = x->from_nacos.is_connected();
    one.from_nacos = x->from_nacos.copies();
    one.to_nacos = x->to_nacos.published();
    one.delay = x->to_nacos.delay(now);
    for (auto& doubt : x->from_nacos.doubtful_removals())
      one.removals_waiting += doubt.instances;
    one.differences = x->comparison.differences();
    one.requests = x->budget.requests();
    one.login = x->login;
  }
  context->bridges.figures.set(std::move(all));
}

void service_bridge_state::check_login(link& x) {
  x.next_login_check = steady_time::max();
  auto ask = [&x](const auto& query, auto take) {
    x.requests.get(x.from_nacos.working_server(), query, [take](auto& page) { take({page}); });
  };
  read_anonymously(ask, [this, &x](nacos_login found, const nacos_page& /*unused*/) {
    auto now = context->clock.steady();
    x.next_login_check = now + login_check_interval;
    // The copies stay while Nacos is down, and so does the last answer.
    if (found != nacos_login::unknown || !x.login)
      x.login = found;
    publish_figures(now);
  });
}

void service_bridge_state::read_names(link& x, steady_time now) {
  x.is_reading = true;
  x.next_inventory = steady_time::max();
  auto server = x.requests.pages_of(x.from_nacos.working_server());
  if (!std::exchange(x.is_reading_namespaces, true))
    read_namespaces(server, [this, &x](auto& found) { take_namespaces(x, found); });
  auto ids = x.created.value_or(std::set<std::string>());
  for (auto& id : namespaces_in_use(*context))
    ids.insert(id);
  read_service_names(server, {std::from_range, ids},
                     [this, &x, now](auto& found) { take_inventory(x, found, now); });
}

void service_bridge_state::take_inventory(link& x, const nacos_inventory& found,
                                          steady_time started) {
  auto now = context->clock.steady();
  bool is_complete = found.problem.empty();
  x.is_reading = false;
  auto pause = is_complete ? x.inventory_pause.after(now - started) : inventory_interval;
  if (is_complete)
    pause = std::clamp<milliseconds>(std::ssize(found.services) * inventory_interval_per_service,
                                     pause, inventory_interval_max);
  x.next_inventory = std::min(x.next_inventory, now + pause);
  note_problem(x.settings.name, x.problem, found.problem);
  x.from_nacos.set_services(found.services, is_complete, now);
  x.namespaces = found.searched;
}

void service_bridge_state::take_namespaces(link& x, const nacos_inventory& found) {
  x.is_reading_namespaces = false;
  note_problem(x.settings.name, x.namespaces_problem, found.problem);
  if (!found.problem.empty())
    return;
  std::set<std::string> ids(found.searched.begin(), found.searched.end());
  if (std::exchange(x.created, ids) != ids) { // the last names may lack a namespace
    x.next_inventory = never;
    x.namespaces.clear();
  }
  // Clients use the ids of namespaces, so they must be the same on both sides.
  if (bridge_duty(*context).leads(x.settings.name))
    for (auto& one : found.namespaces)
      if (one.id != default_namespace && !context->naming.metadata.find_namespace(one.id))
        send_change(*context, {replicated::put_namespace{one, false},
                               user_of_bridge(x.settings.name), nullptr});
}

// --- operators ---

void service_bridge_state::on(const accept_removals& msg) {
  auto i = links.find(msg.link);
  if (i == links.end())
    return complete(msg.answer, no_bridge(msg.link));
  i->second->from_nacos.accept_removals(context->clock.steady());
  complete(msg.answer, {ec::none, R"({"accepted":true})"});
}

void service_bridge_state::on(const compare_now& msg) {
  if (auto i = links.find(msg.link); i != links.end()) {
    i->second->next_inventory = never;
    i->second->comparison.compare_now();
  }
}

void service_bridge_state::on(const survey_nacos& msg) {
  auto i = links.find(msg.link.name);
  // The timer removes the survey when it is over.
  timer.set_after(self, idle_bridge_interval, context->clock.steady());
  survey::start given{context, inbox, msg};
  switch (msg.what) {
    case survey_nacos::kind::check:
      return surveys.push_back(check_nacos(given));
    case survey_nacos::kind::login:
      return surveys.push_back(check_nacos_login(given));
    case survey_nacos::kind::clients:
      return surveys.push_back(list_nacos_clients(given));
    case survey_nacos::kind::users:
    case survey_nacos::kind::preview_users:
      return surveys.push_back(copy_nacos_users(given));
    case survey_nacos::kind::ai:
    case survey_nacos::kind::preview_ai:
      return surveys.push_back(copy_nacos_ai(given));
    case survey_nacos::kind::uncopied:
      return surveys.push_back(
        list_uncopied(given, i == links.end() ? 0 : i->second->from_nacos.working_server()));
    case survey_nacos::kind::take_over:
    case survey_nacos::kind::take_over_anyway:
      if (i == links.end())
        return complete(msg.answer, no_bridge(msg.link.name));
      surveys.push_back(take_over(given, i->second->from_nacos.working_server(),
                                  i->second->comparison.settings().synced()));
  }
}

void service_bridge_state::on(const describe_bridge& msg) {
  auto i = links.find(msg.link);
  if (i == links.end())
    return complete(msg.answer, no_bridge(msg.link));
  auto& x = *i->second;
  json_writer out;
  out.begin_object();
  if (bridge_duty(*context).leads(msg.link))
    write_overrides(out, *context, msg.link);
  write_dropped(out, x.moved.dropped());
  std::string problem;
  for (auto& each : {x.from_nacos.problem(), x.problem, x.namespaces_problem, x.to_nacos.problem(),
                     x.comparison.problem()})
    if (problem.empty())
      problem = each;
  out.field("connected", x.from_nacos.is_connected())
    .field("server", x.settings.servers[x.from_nacos.working_server()])
    .field("problem", problem)
    .field("fromNacos", x.from_nacos.copies())
    .field("toNacos", x.to_nacos.published())
    .field("waitingLists", x.from_nacos.waiting())
    .field("waitingPublications", x.to_nacos.waiting())
    .field("delayMs", to_ms(x.to_nacos.delay(context->clock.steady())))
    .key("doubtfulRemovals")
    .begin_array();
  for (auto& doubt : x.from_nacos.doubtful_removals())
    out.begin_object()
      .field("service", doubt.service->full_name())
      .field("instances", doubt.instances)
      .field("why", to_string(doubt.why))
      .end_object();
  out.end_array().key("refused").begin_array();
  for (auto& [instance, refusal] : x.to_nacos.refused())
    out.begin_object().field("instance", instance).field("why", refusal.why).end_object();
  out.end_array().key("rejected").begin_array();
  for (auto& [service, instances] : x.from_nacos.rejected())
    for (auto& one : instances)
      out.string(service->full_name() + ' ' + one);
  out.end_array().key("comparison");
  x.comparison.write(out);
  complete(msg.answer, {ec::none, out.end_object().take()});
}

std::string service_bridge_state::summary() const {
  return counted(links.size(), "link") + " to Nacos";
}

void service_bridge_state::details(json_writer& out) const {
  out.key("links").begin_array();
  for (auto& [link_name, x] : links)
    out.begin_object()
      .field("name", link_name)
      .field("connected", x->from_nacos.is_connected())
      .field("fromNacos", x->from_nacos.copies())
      .field("toNacos", x->to_nacos.published())
      .end_object();
  out.end_array();
}

service_bridge_actor::behavior_type
service_bridge(service_bridge_actor::stateful_pointer<service_bridge_state> self,
               node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
