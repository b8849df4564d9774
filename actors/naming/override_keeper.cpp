#include "actors/naming/override_keeper.hpp"

#include <algorithm>
#include <set>

#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/readiness.hpp"
#include "protocol/bridge/bridge_overrides.hpp"
#include "protocol/nacos/model_json.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

using replicated::name_of;

namespace {

/// Maximum number of expired overrides of one service that are removed in one batch.
constexpr std::size_t expired_at_once_max = 10'000;

/// How often to look for overrides whose end has come.
constexpr milliseconds end_interval{500};

/// A silent member may still serve instances that the other nodes have removed.
bool knows_all_instances(const node_context& node) {
  if (why_in_doubt(node) != obstacle::none)
    return false;
  auto view = node.cluster ? node.cluster->now() : nullptr;
  return !view || std::ranges::all_of(view->members(), [](const member& x) {
    return x.state == member_state::up || x.dead;
  });
}

} // namespace

void override_keeper_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  self->delayed_send(self, context->options.cleaning.expired_metadata_interval, caf::tick_atom_v);
  self->delayed_send(self, end_interval, end_overrides{});
}

void override_keeper_state::on(const end_overrides&) {
  self->delayed_send(self, end_interval, end_overrides{});
  if (context->clock.awaits_others())
    return;
  auto now = to_ms(context->clock.surely_reached());
  for (auto& service : context->naming.metadata.services_with_ended_overrides(now)) {
    auto overrides = context->naming.metadata.overrides(service->view());
    if (!overrides)
      continue;
    replicated::expire_overrides command{name_of(*service), {}};
    for (auto& [id, x] : *overrides)
      if (x->until_ms != 0 && x->until_ms <= now && command.marks.size() < expired_at_once_max)
        command.marks.push_back({id, x->set_ms});
    if (!command.marks.empty())
      send_change(*context, {std::move(command), {}, nullptr, true});
  }
}

void override_keeper_state::expire_overrides(const service_ref& service, bool is_sure) {
  auto overrides = context->naming.metadata.overrides(service->view());
  if (!overrides)
    return;
  std::set<std::string> present;
  if (auto view = context->naming.directory.find(service->view()))
    view->publications.for_each([&](const publication_ptr& x) {
      for (auto& one : x->instances)
        present.insert(one.metadata_id());
    });
  auto now = context->clock.steady();
  auto expired = context->options.cleaning.expired_metadata_expired;
  std::set<std::string> bridges;
  auto state = context->bridges.state.get();
  for (auto& [link, settings] : state->links)
    bridges.insert(user_of_bridge(link));
  replicated::expire_overrides command{name_of(*service), {}};
  for (auto& [id, content] : *overrides) {
    auto mark = std::pair(service, id);
    bool has_ended = false;
    if (is_hold(*content)) // its bridge ends it, or it ends with its bridge
      has_ended = !bridges.contains(content->set_by);
    else if (!is_sure || present.count(id) != 0 || content->until_ms != 0)
      absent_since.erase(mark);
    else
      has_ended = now - absent_since.try_emplace(mark, now).first->second >= expired;
    if (has_ended && command.marks.size() < expired_at_once_max)
      command.marks.push_back({id, content->set_ms});
  }
  if (!command.marks.empty())
    send_change(*context, {std::move(command), {}, nullptr, true});
}

/// Lists overrides. Each is kept until its end. Without one, it is kept as long as its instance
/// exists, and for a while after that.
void override_keeper_state::on(const describe_overrides& msg) {
  auto& store = context->naming.metadata;
  auto services = msg.service ? std::vector{msg.service} : store.overridden_services();
  std::sort(services.begin(), services.end()); // the same order on every page
  std::size_t found = 0;
  json_writer out;
  out.begin_object().key("overrides").begin_array();
  for (auto& service : services) {
    auto overrides = store.overrides(service->view());
    if (!overrides || !msg.rights.may_read(service->view())
        || (!msg.namespace_id.empty() && service->namespace_id != msg.namespace_id))
      continue;
    auto number = found;
    found += overrides->size();
    if (found <= msg.offset || number >= msg.offset + msg.limit)
      continue;
    for (auto& [id, x] : *overrides) {
      bool is_wanted = number >= msg.offset && number < msg.offset + msg.limit;
      ++number;
      if (!is_wanted)
        continue;
      out.begin_object()
        .field("namespaceId", service->namespace_id)
        .field("service", service->grouped_name())
        .field("instance", id)
        .field("weight", x->weight)
        .field("enabled", x->enabled)
        .key("metadata");
      write(out, x->metadata);
      out.field("setBy", x->set_by).field("setAt", x->set_ms).field("reason", x->reason);
      x->until_ms == 0 ? out.null_field("until") : out.field("until", x->until_ms);
      if (auto absent = absent_since.find({service, id}); absent != absent_since.end())
        out.field("holdsUntil",
                  to_ms(context->clock.wall(absent->second
                                            + context->options.cleaning.expired_metadata_expired)));
      else
        out.null_field("holdsUntil"); // its instance may exist
      out.end_object();
    }
  }
  out.end_array().field("found", found).end_object();
  complete(msg.answer, {ec::none, out.take()});
}

void override_keeper_state::on(const caf::tick_atom&) {
  self->delayed_send(self, context->options.cleaning.expired_metadata_interval, caf::tick_atom_v);
  if (context->cluster && !context->cluster->serves())
    return absent_since.clear(); // instances of other nodes may not be known yet
  bool is_sure = knows_all_instances(*context);
  for (auto& service : context->naming.metadata.overridden_services())
    expire_overrides(service, is_sure);
  // Forget overrides that were removed for another reason.
  std::erase_if(absent_since, [this](const auto& mark) {
    auto overrides = context->naming.metadata.overrides(mark.first.first->view());
    return !overrides || overrides->count(mark.first.second) == 0;
  });
}

// --- status ---

std::string override_keeper_state::summary() const {
  return counted(context->naming.metadata.overridden_services().size(), "service")
         + " with overrides";
}

void override_keeper_state::details(json_writer& out) const {
  out.field("servicesWithOverrides", context->naming.metadata.overridden_services().size());
}

override_keeper_actor::behavior_type
override_keeper(override_keeper_actor::stateful_pointer<override_keeper_state> self,
                node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
