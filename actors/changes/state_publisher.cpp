#include "actors/changes/state_publisher.hpp"

#include "actors/base/countdown.hpp"
#include "actors/changes/publish_change.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

namespace {

/// Maximum number of changes published in one batch, so that client requests don't wait behind
/// them. At the start of the node there are no client requests yet.
constexpr std::size_t part_size = 200;
constexpr std::size_t part_size_at_start = 10'000;

/// Completes the caller's ticket, and releases the one that all changes of a part share.
class caller_ticket final : public ticket {
public:
  caller_ticket(ticket_ptr answer, ticket_ptr visible, std::string version)
    : answer_(std::move(answer)), visible_(std::move(visible)), version_(std::move(version)) {}
  ~caller_ticket() override { complete_if_dropped(); }

private:
  void deliver(outcome result) override {
    result.version = std::move(version_);
    nacre::complete(answer_, std::move(result));
  }

  ticket_ptr answer_;
  ticket_ptr visible_;
  std::string version_;
};

/// Identifies the subject of a change. A change replaces an earlier one with the same subject.
std::string subject_of(const replicated::change& x) {
  auto of_service = [](std::string_view kind, const replicated::service_name& service) {
    return std::string(kind) + '|' + service.namespace_id + '|' + service.group + '|'
           + service.name;
  };
  if (auto overrides = std::get_if<replicated::overrides_changed>(&x))
    return of_service("overrides", overrides->service);
  if (auto metadata = std::get_if<replicated::metadata_changed>(&x))
    return of_service("metadata", metadata->service);
  if (auto put = std::get_if<replicated::instance_put>(&x))
    return of_service(put->now->ip + ':' + std::to_string(put->now->port), put->service);
  if (auto removed = std::get_if<replicated::instance_removed>(&x))
    return of_service(removed->ip + ':' + std::to_string(removed->port), removed->service);
  if (auto record = std::get_if<replicated::namespace_put>(&x))
    return "namespace|" + record->now.id;
  if (auto removed = std::get_if<replicated::namespace_removed>(&x))
    return "namespace|" + removed->id;
  if (auto config = std::get_if<configs::effect>(&x))
    return "config|" + config->key.text();
  return {};
}

template <class... Changes>
bool is_one_of(const entries_committed::effect& x) {
  return x.change && (std::holds_alternative<Changes>(*x.change) || ...);
}

} // namespace

void state_publisher_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  // Changes that were sent to the failed predecessor are lost.
  if (auto store = context->store.raft.get(); store && is_restart(origin))
    self->send(store, resend_state{});
}

// --- order ---

void state_publisher_state::on(entries_committed& msg) {
  entries_committed answers;
  if (msg.is_whole_state) {
    // It contains all pending changes. Their callers are answered once it is published.
    for (auto& batch : pending)
      for (auto& x : batch.effects)
        if (x.answer)
          answers.effects.push_back({std::move(x.done), std::nullopt, {}, std::move(x.answer)});
    answers.when_seen = msg.when_seen;
    pending.clear();
  }
  pending.push_back(std::move(msg));
  if (!answers.effects.empty())
    pending.push_back(std::move(answers));
  publish_part();
}

void state_publisher_state::publish_part() {
  if (is_publishing || pending.empty())
    return;
  is_publishing = true;
  auto& batch = pending.front();
  if (std::exchange(batch.is_whole_state, false))
    stale = removals_of_everything();
  auto publisher = caf::actor_cast<state_publisher_actor>(self);
  auto visible =
    std::make_shared<countdown>([publisher] { caf::anon_send(publisher, part_is_seen{}); });
  auto left = context->store.is_shown ? part_size : part_size_at_start;
  bool removes_instances = false;
  while (left > 0 && !batch.effects.empty()) {
    auto& next = batch.effects.front();
    // Instances reach their service through a shard. A deletion or new settings would overtake
    // them, and must wait for the next part.
    if (removes_instances
        && is_one_of<replicated::service_removed, replicated::metadata_changed>(next))
      break;
    removes_instances = removes_instances || is_one_of<replicated::instance_removed>(next);
    left = next.is_step ? 0 : left - 1;
    publish_effect(next, visible);
    batch.effects.pop_front();
  }
  if (batch.effects.empty())
    for (auto& [subject, removal] : std::exchange(stale, {}))
      publish_change(self, context, removal, visible, {});
}

void state_publisher_state::on(const part_is_seen&) {
  is_publishing = false;
  auto& batch = pending.front();
  if (batch.effects.empty() && !batch.is_whole_state) {
    self->send(context->store.raft.get(), batch.when_seen);
    pending.pop_front();
  }
  publish_part();
}

void state_publisher_state::publish_effect(entries_committed::effect& x,
                                           const ticket_ptr& visible) {
  if (x.answer && x.done.code == ec::limit_reached)
    context->naming.refused.stored_bytes.add(context->clock.steady(), x.done.text);
  if (!x.change || !x.done.ok())
    return complete(x.answer, std::move(x.done));
  ++context->store.published_changes;
  if (!stale.empty())
    stale.erase(subject_of(*x.change));
  auto answer = x.answer ? std::make_shared<caller_ticket>(std::move(x.answer), visible,
                                                           std::move(x.done.version))
                         : visible;
  publish_change(self, context, *x.change, answer, x.by, x.index);
}

std::map<std::string, replicated::change> state_publisher_state::removals_of_everything() const {
  std::map<std::string, replicated::change> removals;
  auto add = [&](replicated::change x) { removals.emplace(subject_of(x), std::move(x)); };
  auto& store = context->naming.metadata;
  for (auto& service : store.services()) {
    if (store.overrides(service->view()))
      add(replicated::overrides_changed{replicated::name_of(*service), nullptr});
    if (store.metadata(service->view()))
      add(replicated::metadata_changed{replicated::name_of(*service), nullptr});
  }
  for (auto& x : store.namespaces())
    add(replicated::namespace_removed{x.id});
  for (auto& x : context->configs.table.all())
    add(configs::effect{x->key, nullptr, {}, nullptr});
  if (context->naming.persistent_clients == 0)
    return removals;
  context->naming.directory.for_each(
    [&](const service_ref& service, const service_actor&, const service_view_ptr& view) {
      if (view && view->kind == service_kind::persistent)
        view->publications.for_each([&](const publication_ptr& x) {
          auto& client = x->lease->client;
          add(replicated::instance_removed{replicated::name_of(*service), client.ip.str(),
                                           client.port});
        });
    });
  return removals;
}

// --- switches of this node ---

void state_publisher_state::on(const set_local_switch& msg) {
  auto next = std::make_shared<switch_domain>(*context->naming.metadata.switches());
  if (auto complaint = next->set(msg.entry, msg.value))
    return complete(msg.answer, {ec::illegal_value, std::move(*complaint)});
  context->naming.metadata.set_switches(std::move(next));
  complete(msg.answer);
}

// --- status ---

std::string state_publisher_state::summary() const {
  return counted(pending.size(), "batch", "batches")
         + " of committed changes waiting to be published";
}

void state_publisher_state::details(json_writer& out) const {
  out.field("pendingBatches", pending.size());
}

state_publisher_actor::behavior_type
state_publisher(state_publisher_actor::stateful_pointer<state_publisher_state> self,
                node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
