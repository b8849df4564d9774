#include "actors/bridge/config_bridge.hpp"

#include "actors/bridge/bridge_node.hpp"
#include "actors/cluster/cluster_context.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

void config_bridge_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  inbox.open(self->address());
  timer.set_after(self, idle_bridge_interval, context->clock.steady());
}

void config_bridge_state::on(const bridge_links_changed&) {
  timer.set_after(self, bridge_interval, context->clock.steady());
}

void config_bridge_state::on(const timer_fired& msg) {
  if (!timer.rings(msg))
    return;
  auto state = context->bridges.state.get();
  bridge_duty duty(*context);
  bool is_ready = is_ready_for_bridges(*context) && why_no_configs(*context) == obstacle::none;
  // A paused link ends here, and starts again with the versions that were equal last.
  std::erase_if(links, [&](auto& x) {
    auto wanted = state->links.find(x.first);
    return !is_ready || wanted == state->links.end() || !duty.leads(x.first)
           || wanted->second != x.second.settings;
  });
  if (is_ready)
    for (auto& [link_name, settings] : state->links)
      if (!settings.paused && duty.leads(link_name) && !links.contains(link_name))
        links[link_name] = {settings, std::make_unique<config_exchange>(context, settings, inbox)};
  for (auto& [link_name, x] : links)
    x.exchange->check(context->clock.steady());
  std::map<std::string, std::size_t> now;
  for (auto& [link_name, x] : links)
    now[link_name] = x.exchange->conflicts().size();
  if (now != conflicts) {
    conflicts = now;
    context->bridges.config_conflicts.set(
      std::make_shared<const std::map<std::string, std::size_t>>(std::move(now)));
  }
  if (!state->links.empty())
    timer.set_after(self, links.empty() ? idle_bridge_interval : bridge_interval,
                    context->clock.steady());
}

void config_bridge_state::on(const compare_now& msg) {
  if (auto i = links.find(msg.link); i != links.end())
    i->second.exchange->compare_now();
}

void config_bridge_state::on(const accept_removals& msg) {
  if (auto i = links.find(msg.link); i != links.end())
    i->second.exchange->accept_removals();
}

/// Keeps the status small while nothing can be read.
static constexpr std::size_t reasons_shown = 1'000;

static void write_reasons(json_writer& out, const std::map<config_key, std::string>& all) {
  out.begin_array();
  std::size_t count = 0;
  for (auto& [key, why] : all)
    if (++count <= reasons_shown)
      out.begin_object()
        .field("namespaceId", key.namespace_id)
        .field("groupName", key.group)
        .field("dataId", key.data_id)
        .field("why", why)
        .end_object();
  out.end_array();
}

/// Configurations with a pending removal, or with a name that is in both tenants.
static std::map<config_key, std::string> different_in(const config_exchange& x) {
  auto all = x.pending_removals();
  for (auto& [key, text] : x.held())
    all.emplace(key, text + ": see nacre bridge status");
  for (auto& key : x.in_both_tenants())
    all.emplace(key, "in two tenants of Nacos: see nacre bridge status");
  return all;
}

void config_bridge_state::on(const describe_bridge& msg) {
  auto i = links.find(msg.link);
  if (i == links.end()) // another node exchanges them
    return complete(msg.answer, {ec::none, "null"});
  auto& x = *i->second.exchange;
  auto counts = x.count();
  json_writer out;
  auto problems = x.problems();
  out.begin_object();
  if (x.compared() == never)
    out.null_field("ageMs");
  else
    out.field("ageMs", to_ms(context->clock.steady() - x.compared()));
  out.field("configurations", x.size())
    .field("equal", counts.equal)
    .field("waiting", counts.waiting)
    .field("removalsWaiting", x.held().size())
    .field("keptAfterFinish", x.kept().size())
    .field("hasAiResources", x.has_resources_there())
    .field("problem", problems.empty() ? "" : problems.front())
    .key("problems")
    .begin_array();
  for (auto& text : problems)
    out.string(text);
  out.end_array().key("conflicts").begin_array();
  for (auto& [key, conflict] : x.conflicts())
    out.begin_object()
      .field("namespaceId", key.namespace_id)
      .field("groupName", key.group)
      .field("dataId", key.data_id)
      .field("nacre", conflict.ours)
      .field("nacos", conflict.theirs)
      .end_object();
  write_reasons(out.end_array().key("refused"), x.refused());
  write_reasons(out.key("failed"), x.failed());
  write_reasons(out.key("different"), different_in(x));
  complete(msg.answer, {ec::none, out.end_object().take()});
}

std::string config_bridge_state::summary() const {
  return "exchanges the configurations of " + counted(links.size(), "link") + " to Nacos";
}

void config_bridge_state::details(json_writer& out) const {
  out.key("links").begin_array();
  for (auto& [link_name, x] : links)
    out.begin_object()
      .field("name", link_name)
      .field("configurations", x.exchange->size())
      .field("equal", x.exchange->count().equal)
      .field("conflicts", x.exchange->conflicts().size())
      .end_object();
  out.end_array();
}

config_bridge_actor::behavior_type
config_bridge(config_bridge_actor::stateful_pointer<config_bridge_state> self,
              node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
