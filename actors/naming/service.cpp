#include "actors/naming/service.hpp"

#include <algorithm>
#include <set>

#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/distro_rules.hpp"
#include "actors/naming/history_entries.hpp"
#include "logging/logs.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// How long a restarted service waits before it asks silent shards again.
constexpr auto rebuild_retry = 200ms;

/// Records from a Distro or Raft snapshot aren't traced, because they would fill the ring.
bool is_from_snapshot(const client_id& client, const change_cause& cause) {
  return client.kind == client_kind::persistent
           ? cause.id.number == 0
           : cause.is_from_peer && cause.why == change_reason::restart;
}

} // namespace

void service_state::start(node_context_ptr ctx, service_ref service) {
  context = std::move(ctx);
  table.emplace(service, context->next_ref_time());
  if (is_restart(origin)) {
    rebuild = std::make_unique<rebuilding>();
    rebuild->heard.resize(context->naming.shards.size());
    rebuild->last_view = context->naming.directory.find(service->view());
    if (auto& last = rebuild->last_view) {
      table->continue_after(*last);
      take_connection_rows(*last);
      counted = share_of(*last);
      present = last->is_present();
      shown_foreign = last->foreign;
    }
  }
  load_stored();
  load_foreign();
  if (rebuild)
    ask_silent_shards();
  else
    publish_view();
}

bool service_state::load_stored() {
  auto key = table->key()->view();
  auto metadata = context->naming.metadata.metadata(key);
  if (metadata && !metadata->ephemeral && table->kind() == service_kind::ephemeral)
    become_persistent();
  return table->set_stored(context->naming.metadata.overrides(key), std::move(metadata),
                           context->next_ref_time(), !context->store.is_shown);
}

bool service_state::load_foreign() {
  return table->set_foreign(context->sites.table.sources_of(table->key()),
                            context->next_ref_time());
}

void service_state::note_used_sites() {
  auto before = used_sites(std::exchange(shown_foreign, table->foreign()).get());
  auto now = used_sites(shown_foreign.get());
  // Otherwise, services that nobody uses here would push those that matter out of the history.
  bool matters = table->kind() != service_kind::undecided || !table->subscribers().empty();
  auto note = [&](auto& sites, auto& others, change_kind what, std::int64_t change) {
    for (auto& site : sites)
      if (!others.contains(site)) {
        context->sites.table.count_use(site, change);
        if (matters)
          remember(what, {change_reason::sites}, nullptr, site);
      }
  };
  note(before, now, change_kind::site_unused, -1);
  note(now, before, change_kind::site_used, 1);
}

void service_state::publish_view() {
  if (!table->is_shown()) {
    auto view = table->make_view();
    context->naming.directory.publish(view);
    count(*view);
  }
  if (shown_foreign != table->foreign())
    note_used_sites();
  bool now_present = table->is_present();
  if (std::exchange(present, now_present) != now_present)
    self->send(context->push.fuzzy_watch.get(), presence_changed{table->key(), now_present});
  if (now_present)
    on(release_first_lists{});
}

service_state::share service_state::share_of(const service_view& view) {
  return {view.instances,
          view.unhealthy,
          static_cast<std::uint32_t>(view.publications.size()),
          view.connections,
          static_cast<std::uint32_t>(view.subscribers.size()),
          view.subscribed_connections,
          static_cast<std::uint32_t>(view.hidden.size())};
}

void service_state::count(const service_view& view) {
  auto& naming = context->naming;
  auto& push = context->push;
  gauge* const totals[] = {&naming.instances,          &naming.unhealthy_instances,
                           &naming.publications,       &naming.connection_publications,
                           &push.subscribers,          &push.connection_subscribers,
                           &naming.hidden_publications};
  auto now = share_of(view);
  for (std::size_t i = 0; i < now.size(); ++i)
    if (now[i] != counted[i])
      *totals[i] += std::int64_t(now[i]) - std::int64_t(counted[i]);
  counted = now;
  auto changes = view.revision - 1; // a new service has revision 1
  if (auto& ranking = context->naming.changes; ranking.admits(changes)) {
    auto& key = *view.key;
    ranking.add(key.namespace_id + "##" + key.grouped_name(), changes);
  }
}

void service_state::finish_change(bool visible, const ticket_ptr& answer) {
  if (!table->hidden().empty() && !rebuild && show_hidden())
    visible = true;
  if (visible && !rebuild) {
    publish_view();
    if (!table->subscribers().empty())
      self->send(context->push.engine.get(), service_changed{table->key(), table->changed_at()});
  }
  complete_when_rebuilt(answer);
}

void service_state::finish_change_of(std::uint64_t revision, const ticket_ptr& answer) {
  bool visible = table->revision() != revision;
  if (!visible && !rebuild)
    publish_view(); // operators see who publishes an instance
  finish_change(visible, answer);
}

bool service_state::clients_move() const {
  return context->cluster && context->cluster->now()->some_owner_is_down();
}

void service_state::complete_when_rebuilt(const ticket_ptr& answer) {
  if (rebuild && answer)
    rebuild->waiting.push_back(answer);
  else
    complete(answer);
}

/// Only ephemeral instances are rejected: a persistent one makes the service persistent.
void service_state::refuse_request(const client_register_service& msg) {
  if (table->publication_of(msg.what->lease->client))
    keep(msg.what); // its earlier registration was acknowledged
  else
    refuse(msg.what);
  complete(msg.answer, {ec::kind_conflict, kind_conflict_text(table->key()->grouped_name(), true)});
  note_use();
}

publish_result service_state::keep(const publication_ptr& x) {
  if (!x->ephemeral() && table->kind() == service_kind::ephemeral)
    become_persistent();
  auto done = table->publish(x, context->next_ref_time(), clients_move());
  if (done != publish_result::conflict)
    return done;
  if (table->hidden().empty() && !rebuild)
    logs::clients.info("instances-hidden {}: the service is persistent", table->key()->full_name());
  if (holds(distro_rule::keep_unlisted_records))
    table->hide(x);
  else
    refuse(x);
  if (!rebuild)
    publish_view();
  return done;
}

bool service_state::show_hidden() {
  auto shown = table->show_hidden(context->next_ref_time());
  for (auto& x : shown)
    remember_change(nullptr, x.get(), {});
  return !shown.empty();
}

void service_state::remember(change_kind what, const change_cause& cause, const lease_ptr& who,
                             std::string about) {
  context->naming.history.add(
    table->key(), {context->clock.wall(), who, cause.by, what, cause.why, std::move(about)});
}

template <class Event>
trace_step service_state::applied_step(change_id id) const {
  return {.type = &step_of<service_state, Event, step_action::applied>,
          .at = context->clock.precise_wall(),
          .service = table->key()->hash,
          .change = id,
          .list = table->changed_at()};
}

template <class Event>
void service_state::trace_commit(change_id id) const {
  if (id.number != 0)
    context->naming.trace.add(applied_step<Event>(id));
}

void service_state::remember_change(const publication* before, const publication* now,
                                    const change_cause& cause) {
  auto& lease = (now ? now : before)->lease;
  if (cause.why == change_reason::repair)
    logs::clients.warn("list-repaired {}: it differed from what {} had registered",
                       table->key()->full_name(), lease->client.to_string());
  auto step = now ? applied_step<client_register_service>(cause.id)
                  : applied_step<client_deregister_service>(cause.id);
  if (is_connection(lease->client.kind)) { // only connections can publish several instances
    auto is_listed = [this](const instance& x) { return table->has_address_of(x); };
    auto changes = instance_changes(before, now, is_listed);
    bool is_mixed =
      std::ranges::any_of(changes, [&](auto& x) { return x.what != changes.front().what; });
    for (auto& x : changes) {
      add_to_step(step, {is_mixed ? change_kind::updated : x.what, x.about});
      remember(x.what, cause, lease, std::move(x.about));
    }
  } else {
    step.what = !now      ? change_kind::removed
                : !before ? change_kind::registered
                          : kind_of_update(before->instances.front(), now->instances.front());
    remember(*step.what, cause, lease);
  }
  if (is_from_snapshot(lease->client, cause))
    return;
  step.set_client(lease->client);
  step.why = cause.why;
  step.set_first(cause.first);
  if (cause.is_from_peer)
    step.peer = cause.by;
  context->naming.trace.add(std::move(step));
}

void service_state::on(const client_register_service& msg) {
  auto revision = table->revision();
  auto done = msg.is_request ? table->publish(msg.what, context->next_ref_time(), clients_move())
                             : keep(msg.what);
  if (done == publish_result::conflict && msg.is_request)
    return refuse_request(msg);
  bool is_change = done == publish_result::added || done == publish_result::updated;
  if (is_change)
    remember_change(done.before.get(), msg.what.get(), msg.cause);
  is_change ? finish_change_of(revision, msg.answer) : finish_change(false, msg.answer);
  if (is_change) {
    notify_moved(*msg.what);
    end_superseded(*msg.what);
  }
}

/// Persistent instances are committed by the whole cluster. They take precedence over ephemeral
/// ones, which a single node may have accepted at the same time. Those are only hidden, because
/// this node may be behind, and the service already deleted.
void service_state::become_persistent() {
  auto ended = table->become_persistent(context->next_ref_time());
  if (ended.empty())
    return;
  logs::clients.warn("service-becomes-persistent {}: hiding the ephemeral instances of {} clients",
                     table->key()->full_name(), ended.size());
  for (auto& x : ended)
    remember_change(x.get(), nullptr, {change_reason::persistent_agreed});
}

void service_state::refuse(const publication_ptr& x) {
  auto& client = x->lease->client;
  if (client.kind != client_kind::connection)
    self->send(context->shard(client), publish_refused{x});
  else if (auto owner = context->connections.table.find(client.ip))
    self->send(owner->actor.get(), publish_refused{x});
}

void service_state::on(const client_deregister_service& msg) {
  // If the same address has registered again, it has a new lease. Keep that registration.
  auto known = table->publication_of(msg.lease->client);
  if (!known || known->lease != msg.lease)
    return finish_change(false, msg.answer);
  bool on_request = msg.cause.why == change_reason::request;
  auto revision = table->revision();
  auto gone =
    table->withdraw(msg.lease->client, context->next_ref_time(), on_request, clients_move());
  remember_change(gone.get(), nullptr, msg.cause);
  finish_change_of(revision, msg.answer);
  if (on_request) {
    end_superseded(*gone); // for the copies of a bridge
    end_left_behind(*gone, true);
  }
  note_use();
}

void service_state::on(const service_metadata_changed& msg) {
  bool visible = load_stored();
  trace_commit<service_metadata_changed>(msg.commit);
  finish_change(visible, msg.answer);
  note_use();
}

void service_state::on(const instance_metadata_changed& msg) {
  bool visible = load_stored();
  trace_commit<instance_metadata_changed>(msg.commit);
  finish_change(visible, msg.answer);
  note_use();
}

void service_state::on(const delete_service& msg) {
  bool visible = load_stored(); // the store may already have later changes
  if (table->publications().empty()) {
    visible = visible || table->listed();
    table->mark_deleted(context->next_ref_time());
    if (!rebuild)
      publish_view();
  }
  trace_commit<service_metadata_changed>(msg.commit);
  finish_change(visible, msg.answer);
  note_use();
}

void service_state::on(const foreign_lists_changed& msg) {
  bool visible = load_foreign();
  if (!visible && !rebuild)
    publish_view(); // operators also see the lists that callers don't get
  finish_change(visible, msg.answer);
  note_use();
}

void service_state::on(const time_jumped&) {
  table->show_as_of(context->next_ref_time());
  finish_change(true, nullptr);
}

void service_state::on(const shard_asks_rows& msg) {
  service_gives_rows answer;
  answer.attempt = msg.attempt;
  auto of_shard = [&](const client_id& client) {
    return client.kind != client_kind::connection && context->shard_of(client) == msg.shard;
  };
  auto collect = [&](const publication_set& publications, const subscriber_set& subscribers) {
    publications.for_each([&](auto& x) {
      if (of_shard(x->lease->client))
        answer.publications.push_back(x);
    });
    subscribers.for_each([&](auto& x) {
      if (of_shard(x->lease->client))
        answer.subscribers.push_back(x);
    });
  };
  // While rebuilding, the last view contains more rows than the table. Those of the table are
  // newer, so they come last.
  if (rebuild && rebuild->last_view) {
    collect(rebuild->last_view->publications, rebuild->last_view->subscribers);
    collect(rebuild->last_view->hidden, {});
  }
  collect(table->publications(), table->subscribers());
  collect(table->hidden(), {});
  self->send(context->naming.shards[msg.shard].get(), std::move(answer));
}

void service_state::on(const shard_gives_rows& msg) {
  if (!rebuild || rebuild->heard[msg.shard])
    return;
  rebuild->heard[msg.shard] = true;
  for (auto& x : msg.publications)
    keep(x);
  for (auto& x : msg.subscribers)
    table->subscribe(x);
  if (!std::ranges::contains(rebuild->heard, false))
    finish_rebuilding();
}

void service_state::ask_silent_shards() {
  for (std::size_t i = 0; i < rebuild->heard.size(); ++i)
    if (!rebuild->heard[i])
      self->send(context->naming.shards[i].get(), service_asks_rows{table->key()});
  self->delayed_send(self, rebuild_retry, rows_overdue{});
}

void service_state::on(const rows_overdue&) {
  if (rebuild)
    ask_silent_shards();
}

void service_state::take_connection_rows(const service_view& last) {
  auto of_connection = [](auto& x) { return x->lease->client.kind == client_kind::connection; };
  last.publications.for_each([&](const publication_ptr& x) {
    if (of_connection(x))
      table->publish(x, context->next_ref_time());
  });
  last.hidden.for_each([&](const publication_ptr& x) {
    if (of_connection(x))
      table->hide(x);
  });
  last.subscribers.for_each([&](const subscriber_ptr& x) {
    if (of_connection(x))
      table->subscribe(x);
  });
}

void service_state::reconcile_connections() {
  // A connection that closes leaves the table before it sends its removals to services. So if a
  // removal got lost with the failed actor, the connection is no longer in the table.
  std::set<client_id> gone;
  auto check = [&](auto& x) {
    auto& client = x->lease->client;
    if (client.kind == client_kind::connection && !context->connections.table.find(client.ip))
      gone.insert(client);
  };
  table->publications().for_each(check);
  table->hidden().for_each(check);
  table->subscribers().for_each(check);
  for (auto& client : gone)
    drop_connection(client);
  for (auto& x : context->connections.table.with_moved())
    send_check(*x);
}

void service_state::drop_connection(const client_id& client) {
  if (auto published = table->withdraw(client, context->next_ref_time()))
    remember_change(published.get(), nullptr, {change_reason::connection_closed});
  table->unsubscribe(client);
}

void service_state::send_check(const connection& x) {
  client_id client{x.info.id, 0, client_kind::connection};
  auto published = table->publication_of(client);
  auto subscribed = table->subscribers().find(client);
  self->send(x.actor.get(), confirm_connection{table->key(), published ? published->lease : nullptr,
                                               subscribed ? (*subscribed)->lease : nullptr});
}

void service_state::on(const verify_connection& msg) {
  if (rebuild)
    return; // `finish_rebuilding` compares all connections
  client_id client{msg.connection_id, 0, client_kind::connection};
  if (auto x = context->connections.table.find(msg.connection_id))
    return send_check(*x);
  if (!table->publication_of(client) && !table->subscribers().find(client))
    return;
  drop_connection(client);
  finish_change(true, nullptr);
  note_use();
}

void service_state::finish_rebuilding() {
  reconcile_connections();
  // Notices about other sites and moved clients may have gone to the failed actor.
  load_foreign();
  table->publications().for_each([this](auto& x) { on(client_moved{x}); });
  auto done = std::move(rebuild);
  remember(change_kind::rebuilt, {change_reason::restart}, nullptr);
  finish_change(true, nullptr);
  for (auto& answer : done->waiting)
    complete(answer);
  note_use();
}

void service_state::note_use() {
  empty_since = context->clock.steady();
  if (end_watched || rebuild || table->is_present())
    return;
  end_watched = true;
  self->delayed_send(self, context->options.cleaning.empty_service_expired, caf::tick_atom_v);
}

void service_state::on(const caf::tick_atom&) {
  end_watched = false;
  if (table->is_present())
    return;
  auto left =
    empty_since + context->options.cleaning.empty_service_expired - context->clock.steady();
  if (left > 0ms) {
    end_watched = true;
    self->delayed_send(self, left, caf::tick_atom_v);
    return;
  }
  if (table->metadata())
    return; // a service with stored settings stays
  if (table->listed()) {
    table->unlist(context->next_ref_time());
    publish_view();
  }
  if (table->subscribers().empty() && !table->foreign())
    retire();
}

void service_state::retire() {
  // No message can be sent through the directory while this condition is checked. So if the mailbox
  // is empty, no registration gets lost.
  bool ended = context->naming.directory.remove_if(table->key()->view(),
                                                   [this] { return is_mailbox_empty(self); });
  if (ended)
    self->quit();
  else
    note_use();
}

std::string service_state::summary() const {
  return nacre::counted(table->instances(), "instance") + ", "
         + nacre::counted(table->subscribers().size(), "subscriber") + ", revision "
         + std::to_string(table->revision()) + (rebuild ? ", rebuilding" : "");
}

void service_state::details(json_writer& out) const {
  out.field("namespaceId", table->key()->namespace_id)
    .field("groupName", table->key()->group)
    .field("name", table->key()->name)
    .field("revision", table->revision())
    .field("listed", table->listed())
    .field("ephemeral", table->kind() == service_kind::ephemeral);
  auto now = context->clock.steady();
  out.key("publishers").begin_array();
  table->publications().for_each([&](const publication_ptr& x) {
    out.begin_object()
      .field("clientId", x->lease->client.to_string())
      .field("instances", x->instances.size())
      .field("healthy", x->healthy());
    if (!x->instances.empty())
      out.field("cluster", x->instances.front().cluster_name);
    if (x->lease->client.kind == client_kind::ephemeral)
      out.field("lastBeatAgoMs", to_ms(now - x->lease->renewed.load()));
    out.end_object();
  });
  out.end_array().key("subscribers").begin_array();
  table->subscribers().for_each([&](const subscriber_ptr& x) {
    out.begin_object()
      .field("clientId", x->lease->client.to_string())
      .field("clusters", x->clusters.back())
      .field("app", x->app)
      .field("agent", x->agent)
      .end_object();
  });
  out.end_array();
}

service_actor::behavior_type service(service_actor::stateful_pointer<service_state> self,
                                     node_context_ptr context, service_ref key,
                                     start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context), std::move(key));
}

} // namespace nacre
