#include "actors/changes/publish_change.hpp"

#include <algorithm>

#include "actors/changes/apply_access.hpp"
#include "actors/changes/state_publisher.hpp"
#include "actors/naming/history_entries.hpp"
#include "actors/naming/service.hpp"
#include "config/visible_text.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

/// Changes of one request that get their own log line.
constexpr std::size_t changes_logged = 10;

constexpr step_type commit_step{state_publisher_state::name, "RaftCommit", step_action::committed};

/// One function for each kind of change.
class publication_of_change {
public:
  publication_of_change(caf::local_actor* publisher, const node_context_ptr& context,
                        const ticket_ptr& answer, const std::string& by, change_id commit = {})
    : publisher_(publisher), context_(context), answer_(answer), by_(by), commit_(commit) {}

  // --- persistent instances ---

  void operator()(const replicated::instance_put& x) const {
    client_id client{x.now->ip, x.now->port, client_kind::persistent};
    auto service = ref_of(x.service);
    if (auto health = context_->naming.health_check.get())
      caf::anon_send(health,
                     instance_shown{service, client, x.now->cluster_name, x.unhealthy_since_ms});
    auto cause =
      x.checked ? change_cause{change_reason::probe} : change_cause{change_reason::request, by_};
    cause.id = commit_;
    trace(service);
    caf::anon_send(context_->shard(client),
                   apply_instance{service, client, *x.now, std::move(cause), answer_});
  }

  void operator()(const replicated::instance_removed& x) const {
    client_id client{x.ip, x.port, client_kind::persistent};
    auto service = ref_of(x.service);
    if (auto health = context_->naming.health_check.get())
      caf::anon_send(health, instance_taken{service, client});
    trace(service);
    caf::anon_send(context_->shard(client),
                   apply_removal{service, client, {change_reason::request, by_, commit_}, answer_});
  }

  // --- services ---

  void operator()(const replicated::overrides_changed& x) const {
    auto service = ref_of(x.service);
    auto before = context_->naming.metadata.overrides(service->view());
    auto view = context_->naming.directory.find(service->view());
    remember(service,
             override_changes_of(before, x.now, view ? view->publications : publication_set()));
    context_->naming.metadata.set_overrides(service, x.now);
    if (context_->naming.metadata.first_override_end())
      caf::anon_send(context_->naming.override_keeper.get(), schedule_changed{});
    notify(service, instance_metadata_changed{answer_, commit_});
  }

  void operator()(const replicated::metadata_changed& x) const {
    auto service = ref_of(x.service);
    if (!by_.empty()) {
      auto view = context_->naming.directory.find(service->view());
      remember(service, settings_changes(context_->naming.metadata.metadata(service->view()), x.now,
                                         view && view->listed));
    }
    context_->naming.metadata.set_metadata(service, x.now);
    if (!x.now)
      return notify(service, service_metadata_changed{answer_, commit_});
    send_to_service(publisher_, context_, service, service_metadata_changed{answer_, commit_},
                    false);
  }

  void operator()(const replicated::service_removed& x) const {
    auto service = ref_of(x.service);
    if (!by_.empty())
      remember(service, {{change_kind::deleted, ""}});
    context_->naming.metadata.set_overrides(service, nullptr);
    context_->naming.metadata.set_metadata(service, nullptr);
    notify(service, delete_service{answer_, commit_});
  }

  // --- namespaces, switches and users ---

  void operator()(const replicated::namespace_put& x) const {
    context_->naming.metadata.set_namespace(x.now);
    complete(answer_);
  }

  void operator()(const replicated::namespace_removed& x) const {
    context_->naming.metadata.remove_namespace(x.id);
    complete(answer_);
  }

  void operator()(const replicated::switches_changed& x) const {
    context_->naming.metadata.set_switches(x.now);
    complete(answer_);
  }

  void operator()(const replicated::access_changed& x) const {
    apply_access(*context_, x.now);
    if (auto keeper = context_->access.keeper.get(); keeper && !x.now->users.empty())
      caf::anon_send(keeper, users_changed{});
    complete(answer_);
  }
  void operator()(const replicated::bridges_changed& x) const {
    context_->bridges.state.set(x.now);
    caf::anon_send(context_->bridges.services.get(), bridge_links_changed{});
    caf::anon_send(context_->bridges.configs.get(), bridge_links_changed{});
    complete(answer_);
  }

  // --- joined sites ---

  void operator()(const replicated::sites_changed& x) const {
    auto& sites = context_->sites;
    if (x.now->empty() && sites.settings.get()->empty())
      return complete(answer_);
    sites.settings.set(x.now);
    if (!context_->store.is_shown && sites.network && x.now->follows_services())
      sites.is_loading = true;
    caf::anon_send(sites.config_mirror.get(), sites_changed{});
    caf::anon_send(sites.follower.get(), sites_changed{answer_});
  }

  void operator()(const replicated::mirrors_changed& x) const {
    auto before = context_->sites.mirrors.get();
    context_->sites.mirrors.set(x.now);
    auto is_same = [](auto& a, auto& b) {
      return a.first == b.first && a.second.stage == b.second.stage
             && a.second.set_at == b.second.set_at;
    };
    if (!std::ranges::equal(before->mirrors, x.now->mirrors, is_same))
      caf::anon_send(context_->sites.config_mirror.get(), sites_changed{});
    complete(answer_);
  }

  // --- configurations ---

  /// The answer contains the number of the change, which is the id of a new rollout.
  void operator()(const configs::effect& x) const {
    auto before = context_->configs.table.find(x.key);
    auto changes = context_->configs.table.set(x.key, x.now);
    bool present = x.now && x.now->formal;
    if (auto watch = context_->push.fuzzy_watch.get();
        watch && present != (before && before->formal))
      caf::anon_send(watch, config_presence_changed{x.key, present});
    if (auto& ranking = context_->configs.changes; ranking.admits(changes))
      ranking.add(x.key.namespace_id + '@' + x.key.group + '@' + x.key.data_id, changes);
    if (auto listeners = context_->configs.listeners.get())
      caf::anon_send(listeners, config_data_changed{x.key});
    complete(answer_, {ec::none, x.last_event()});
  }

  void operator()(const configs::capacity_effect& x) const {
    context_->configs.table.set_capacity(x.of, x.now);
    complete(answer_);
  }

  void operator()(const replicated::import_changed& x) const {
    context_->store.import.set(x.now);
    context_->store.import_stage = x.now.at;
    complete(answer_);
  }

  /// The answer contains the id of the draft.
  void operator()(const replicated::reviews_changed& x) const {
    if (const ticket_ptr none; x.published)
      publication_of_change(publisher_, context_, none, by_)(*x.published);
    context_->configs.reviews.set(x.now);
    caf::anon_send(context_->configs.draft_scheduler.get(), schedule_changed{});
    complete(answer_, {ec::none, std::to_string(x.draft)});
  }

private:
  service_ref ref_of(const replicated::service_name& x) const {
    return context_->naming.directory.shared_key(x.view());
  }

  /// Sends `event` to the actor of the service. Without one, there is nothing to update.
  template <class Event>
  void notify(const service_ref& service, Event event) const {
    bool found = context_->naming.directory.with_actor(
      service, [] { return service_actor{}; },
      [&](const service_actor& target) { caf::anon_send(target, std::move(event)); });
    if (!found)
      complete(answer_);
  }

  void trace(const service_ref& service, const std::vector<change>& changes = {}) const {
    if (commit_.number == 0)
      return;
    trace_step step{&commit_step, context_->clock.precise_wall(), service->hash, commit_};
    for (auto& x : changes)
      add_to_step(step, x);
    step.why = by_.empty() ? change_reason::override_ended : change_reason::request;
    context_->naming.trace.add(std::move(step));
  }

  /// Records what an operator changed in the history and the trace of the service.
  void remember(const service_ref& service, std::vector<change> changes) const {
    trace(service, changes);
    if (by_.empty()) // the history may have them from before a restart
      std::erase_if(changes, [&](const change& x) {
        return x.at_ms != 0
               && context_->naming.history.has_event(service->view(),
                                                     wall_time(milliseconds(x.at_ms)));
      });
    std::size_t logged = 0;
    for (auto& x : changes) {
      auto& author = x.by.empty() ? by_ : x.by;
      auto at = x.at_ms == 0 ? context_->clock.wall() : wall_time(milliseconds(x.at_ms));
      auto why = author.empty() ? change_reason::override_ended : change_reason::request;
      context_->naming.history.add(service, {at, nullptr, author, x.what, why, x.about});
      if (!by_.empty() && ++logged <= changes_logged)
        logs::clients.info("operator-change {}: {}{}{}, by {}", service->full_name(),
                           to_string(x.what), x.about.empty() ? "" : " ",
                           with_visible_characters(x.about), author);
    }
    if (logged > changes_logged)
      logs::clients.info("operator-change {}: {} more, see the history of the service",
                         service->full_name(), logged - changes_logged);
  }

  caf::local_actor* publisher_;
  const node_context_ptr& context_;
  const ticket_ptr& answer_;
  const std::string& by_;
  const change_id commit_;
};

} // namespace

void publish_change(caf::local_actor* publisher, const node_context_ptr& context,
                    const replicated::change& x, const ticket_ptr& answer, const std::string& by,
                    std::uint64_t raft_index) {
  change_id commit{static_cast<std::int64_t>(raft_index)};
  std::visit(publication_of_change(publisher, context, answer, by, commit), x);
}

} // namespace nacre
