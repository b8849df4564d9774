#include "actors/connections/connection_client.hpp"

#include <algorithm>
#include <utility>

#include "actors/cluster/loss_delay.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/may_push.hpp"
#include "actors/naming/admission.hpp"
#include "actors/naming/service.hpp"
#include "actors/tables/service_info.hpp"
#include "config/visible_text.hpp"
#include "logging/logs.hpp"
#include "protocol/nacos/model_json.hpp"
#include "protocol/nacos/naming_response.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// Timers may fire this much later, so that several tasks share one.
constexpr milliseconds tick_grain{200};

/// Maximum number of instances that the log lists when their connection ends.
constexpr std::size_t instances_logged = 5;

/// `10.0.0.1:80 of public@@DEFAULT_GROUP@@orders, … and 3 more`
std::string instances_text(const connection_rows& rows) {
  std::string text;
  std::size_t count = 0;
  for (auto& [service, x] : rows.publications)
    for (auto& one : x->instances)
      if (++count <= instances_logged)
        text += (text.empty() ? "" : ", ") + one.ip.str() + ':' + std::to_string(one.port) + " of "
                + service->full_name();
  if (count > instances_logged)
    text += " and " + std::to_string(count - instances_logged) + " more";
  return count == 0 ? "no instances" : with_visible_characters(text);
}

} // namespace

void connection_client_state::start(node_context_ptr ctx, connection_ptr x) {
  context = std::move(ctx);
  connection = std::move(x);
  records.emplace(self, *context);
  auto& opts = context->options.connections;
  pushes.emplace(opts.push_ack_timeout, opts.push_retry_delay);
  notices.emplace(opts.push_ack_timeout, opts.push_retry_delay);
  connection->actor.set(caf::actor_cast<connection_client_actor>(self));
  arm(context->clock.steady() + opts.detect_after);
  if (!is_restart(origin))
    return;
  send_all_rows();
  // Messages in the failed actor's mailbox are lost.
  if (connection->ended)
    self->send(self, client_disconnected{change_reason::connection_closed});
}

lease_ptr connection_client_state::new_lease(const service_ref& service) {
  client_id id{connection->info.id, 0, client_kind::connection};
  return make_lease(context->naming.directory.shared_key(service->view()), std::move(id),
                    context->clock.steady());
}

bool connection_client_state::send_publish(const publication_ptr& x, change_cause cause,
                                           ticket_ptr answer) {
  bool is_request = cause.why == change_reason::request;
  if (is_request) // otherwise, it only repeats an earlier one for a repair
    cause.first =
      first_step_of<connection_client_state, registration_started>(context->clock.precise_wall());
  return send_to_service(
    self, context, x->lease->service,
    client_register_service{x, std::move(cause), std::move(answer), is_request}, is_request);
}

void connection_client_state::on(publish_instances& msg) {
  auto& known = connection->rows.publications[msg.service];
  if (auto admitted = admit_instances(*context, known.get(), msg.instances); !admitted.ok()) {
    if (!known)
      connection->rows.publications.erase(msg.service);
    return complete(msg.answer, std::move(admitted));
  }
  auto lease = known ? known->lease : new_lease(msg.service);
  auto x = make_publication(lease, std::move(msg.instances));
  auto before = std::exchange(known, x);
  auto answer = msg.answer;
  auto id = records->reserve();
  if (send_publish(x, {change_reason::request, std::move(msg.by), id}, std::move(msg.answer))) {
    if (!before || !same_publication(*before, *x))
      records->changed(x, id);
    if (moved_until)
      keep_moved(*x, context->clock.steady());
    return;
  }
  if (before)
    known = before;
  else
    connection->rows.publications.erase(msg.service);
  complete(answer, services_limit_reached(*context));
}

void connection_client_state::on(withdraw_instances& msg) {
  if (auto known = connection->rows.publications.extract(msg.service))
    return send_withdrawal(known.mapped()->lease, {change_reason::request, msg.by}, msg.answer);
  if (msg.named.empty() || !context->naming.directory.find(msg.service->view()))
    return complete(msg.answer); // already removed
  auto left = make_publication(new_lease(msg.service), std::move(msg.named));
  send_to_service(self, context, msg.service, client_left{left, msg.answer}, false);
}

void connection_client_state::send_withdrawal(const lease_ptr& lease, change_cause cause,
                                              ticket_ptr answer) {
  cause.first =
    first_step_of<connection_client_state, removal_started>(context->clock.precise_wall());
  cause.id = records->ended(lease, record_state::removed, cause.why);
  send_to_service(self, context, lease->service,
                  client_deregister_service{lease, std::move(cause), std::move(answer)});
}

void connection_client_state::on(const subscribe_service& msg) {
  auto i = connection->rows.subscriptions.find(msg.service);
  auto known = i == connection->rows.subscriptions.end() ? nullptr : i->second;
  if (auto admitted = admit_subscription(*context, known.get(), msg.clusters); !admitted.ok())
    return complete(msg.answer, std::move(admitted));
  auto clusters = with_selection(known.get(), msg.clusters);
  if (known && clusters.front() != known->clusters.front())
    pushes->forget({msg.service, known->clusters.front()}); // dropped to make room
  auto lease = known ? known->lease : new_lease(msg.service);
  auto x = successor_of(known, new subscriber(lease, std::move(clusters), msg.app,
                                              connection->info.client_version,
                                              connection->info.client_ip));
  if (send_to_service(self, context, msg.service, client_subscribe_service{x, msg.answer}))
    connection->rows.subscriptions[msg.service] = x;
  else
    complete(msg.answer, services_limit_reached(*context));
}

void connection_client_state::on(const unsubscribe_service& msg) {
  auto i = connection->rows.subscriptions.find(msg.service);
  if (i == connection->rows.subscriptions.end())
    return complete(msg.answer);
  auto known = i->second;
  // Remove one of several selections. If it is the only one, or unknown, remove the whole
  // subscription.
  auto left = known->clusters;
  std::erase(left, msg.clusters);
  if (!left.empty() && left.size() < known->clusters.size()) {
    pushes->forget({msg.service, msg.clusters});
    i->second = successor_of(known, new subscriber(known->lease, std::move(left), known->app,
                                                   known->agent, known->client_ip));
    send_to_service(self, context, msg.service, client_subscribe_service{i->second, msg.answer});
    return;
  }
  for (auto& clusters : known->clusters)
    pushes->forget({msg.service, clusters});
  send_to_service(self, context, msg.service,
                  client_unsubscribe_service{known->lease, {change_reason::request}, msg.answer});
  connection->rows.subscriptions.erase(i);
}

void connection_client_state::on(const publish_refused& msg) {
  auto i = connection->rows.publications.find(msg.what->lease->service);
  if (i == connection->rows.publications.end() || i->second != msg.what)
    return;
  connection->rows.publications.erase(i);
  records->ended(msg.what->lease, record_state::removed);
}

void connection_client_state::on(const confirm_connection& msg) {
  auto published = connection->rows.publications.find(msg.service);
  if (published != connection->rows.publications.end()) {
    send_publish(published->second, {msg.why}, nullptr);
    records->confirm(published->second);
  } else if (msg.published) {
    send_to_service(self, context, msg.service,
                    client_deregister_service{msg.published, {msg.why}, nullptr});
  }
  auto subscribed = connection->rows.subscriptions.find(msg.service);
  if (subscribed != connection->rows.subscriptions.end())
    send_to_service(self, context, msg.service, client_subscribe_service{subscribed->second});
  else if (msg.subscribed)
    send_to_service(self, context, msg.service,
                    client_unsubscribe_service{msg.subscribed, {change_reason::request}});
}

void connection_client_state::verify_with_services() {
  context->naming.directory.for_each(
    [this](const service_ref&, const service_actor& actor, const service_view_ptr&) {
      self->send(actor, verify_connection{connection->info.id});
    });
}

void connection_client_state::send_all_rows() {
  for (auto& [service, x] : connection->rows.publications) {
    send_publish(x, {change_reason::restart}, nullptr);
    records->changed(x);
  }
  for (auto& [service, x] : connection->rows.subscriptions) {
    send_to_service(self, context, service, client_subscribe_service{x});
    if (auto view = context->naming.directory.find(service->view()))
      self->send(self, view_push{view, context->clock.steady()});
  }
  verify_with_services();
  on(fuzzy_watch_restarted{});
}

// --- pushes ---

const subscriber* connection_client_state::subscription_of(const service_ref& service) const {
  auto i = connection->rows.subscriptions.find(service);
  return i == connection->rows.subscriptions.end() ? nullptr : i->second.get();
}

void connection_client_state::on(const view_push& msg) {
  auto* subscribed = subscription_of(msg.view->key);
  if (!subscribed)
    return; // has unsubscribed since then
  for (auto& clusters : subscribed->clusters)
    if (pushes->is_news({msg.view->key, clusters}, msg.view->ref_time))
      push_view(*msg.view, clusters, msg.changed_at);
}

bool connection_client_state::may_read(const service_key_view& x, protection needed) const {
  return may_push(*context, *connection, needed, x);
}

void connection_client_state::push_view(const service_view& view, const std::string& clusters,
                                        steady_time changed_at) {
  if (loss_delay(*context, view, clusters) > milliseconds(0))
    return; // the `push_engine` sends the view again
  auto now = context->clock.steady();
  if (holds_pushes(*context) || !may_read(view.key->view())) {
    // The client needs the newest list once pushes are possible again.
    pushes->blocked({view.key, clusters}, changed_at, now);
    return arm(now + context->options.connections.push_retry_delay);
  }
  auto id = next_request_id();
  auto cache_millis = context->naming.metadata.switches()->default_push_cache_millis;
  list_id list;
  auto body = request_body(
    id, "naming",
    list_for_grpc(&view, view.key->view(), {clusters, false, true}, cache_millis, {}, &list));
  context->naming.queries.note_push(view);
  if (auto* who = subscription_of(view.key))
    who->note_sent(clusters, list);
  if (!connection->link->send({"NotifySubscriberRequest", std::move(body)})) {
    pushes->blocked({view.key, clusters}, changed_at, now);
    return arm(now + context->options.connections.push_retry_delay);
  }
  pushes->sent({view.key, clusters}, view.ref_time, id, changed_at, now, list);
  ++context->push.sent;
  if (!view.has_instances())
    ++context->push.empty;
  arm(now + context->options.connections.push_ack_timeout);
}

void connection_client_state::push_due(steady_time now) {
  auto due = pushes->take_due(now);
  context->push.failed += due.overdue;
  if (due.given_up > 0)
    logs::clients.warn("push-given-up to {}: {} pushes not acknowledged", connection->info.id,
                       due.given_up);
  for (auto& x : due.again)
    if (auto view = context->naming.directory.find(x.key.service->view()))
      push_view(*view, x.key.clusters, x.changed_at);
}

void connection_client_state::on(const request_answered& msg) {
  auto now = context->clock.steady();
  if (notices->answered(msg.request_id, msg.ok, now))
    return send_notices(now);
  if (take_metrics(msg))
    return;
  if (!pushes->is_waiting(msg.request_id)) {
    // Any other answer is late, forged, or belongs to a liveness check.
    if (connection->listens)
      self->send(context->configs.listeners.get(),
                 config_push_answered{connection, msg.request_id});
    return;
  }
  auto acked = pushes->answered(msg.request_id, msg.ok, now);
  if (!acked) {
    if (auto due = pushes->next_due())
      arm(*due);
    return;
  }
  context->push.count_acked(acked->changed_at, now);
  if (auto* who = subscription_of(acked->key->service))
    who->confirm(acked->key->clusters, acked->list.acknowledged(), now);
}

void connection_client_state::on(const link_drained&) {
  auto now = context->clock.steady();
  pushes->drained(now);
  push_due(now);
  send_notices(now);
}

// --- the end ---

void connection_client_state::on(const client_disconnected& msg) {
  give_up_metrics(steady_time::max());
  if (connection->listens)
    self->send(context->configs.listeners.get(), listening_client_gone{connection});
  if (!context->stopping && has_moved(msg.why))
    return outlast_move();
  auto& rows = connection->rows;
  auto log_close = [&, instances = instances_text(rows),
                    subscriptions = rows.subscriptions.size()](std::string_view when) {
    logs::clients.info("connection-closed {} ({}): {}, removes {}{}; {} subscriptions",
                       connection->info.id, connection->info.client_version, to_string(msg.why),
                       instances, when, subscriptions);
  };
  if (!context->stopping && outlast_proxy(msg.why))
    return log_close(", unless only a proxy has stopped");
  context->access.callers.adopt(connection->caller, connection->info.id, context->clock.steady());
  // Remove the connection from the table first. Otherwise, a service that restarts now would take
  // over its data.
  context->connections.table.remove(connection->info.id);
  if (context->stopping) {
    // The client reconnects to another node and keeps its instances. Don't report to subscribers or
    // other nodes that they were removed.
    records->flush();
    logs::clients.info("connection-closed {} ({}): this node is stopping", connection->info.id,
                       connection->info.client_version);
    return self->quit();
  }
  for (auto& [service, x] : rows.publications)
    send_withdrawal(x->lease, {msg.why});
  for (auto& [service, x] : rows.subscriptions)
    send_to_service(self, context, service, client_unsubscribe_service{x->lease, {msg.why}});
  if (is_restart(origin))
    verify_with_services(); // services may know more of the failed actor than its rows contain
  rows = {};
  notify_fuzzy_watch();
  records->flush();
  log_close("");
  self->quit();
}

void connection_client_state::close(change_reason why, std::string_view text) {
  end_connection(connection, why); // first, because a closing link reports another cause
  connection->link->close(text);
}

bool connection_client_state::check_liveness(steady_time now) {
  auto& opts = context->options.connections;
  if (reset_until && now >= *reset_until) {
    close(change_reason::connection_closed, "the client was asked to reconnect");
    return false;
  }
  auto active = connection->active.load();
  if (detection_sent && active >= *detection_sent)
    detection_sent.reset();
  if (detection_sent) {
    // Both the check and its answer may wait in a busy node.
    auto until = *detection_sent + opts.detect_timeout + 2 * context->work.read_delay();
    if (now < until) {
      arm(until);
      return true;
    }
    close(change_reason::connection_silent, "no response from the client");
    return false;
  }
  auto due = active + opts.detect_after;
  if (now >= due) {
    detection_sent = now;
    due = now + opts.detect_timeout;
    connection->link->send({"ClientDetectionRequest", request_body(next_request_id(), "internal")});
  }
  arm(due);
  return true;
}

void connection_client_state::on(const timer_fired& msg) {
  if (!timer.rings(msg))
    return;
  auto now = context->clock.steady();
  if (moved_until)
    return remove_moved(now);
  if (!check_liveness(now))
    return;
  give_up_metrics(now);
  push_due(now);
  send_notices(now);
  if (auto due = pushes->next_due())
    arm(*due);
}

void connection_client_state::arm(steady_time due) {
  auto now = context->clock.steady();
  timer.set(self, std::max(due, now + 1ms), now, tick_grain);
}

void connection_client_state::on(const announce_changes&) { records->flush(); }

// --- status ---

void connection_client_state::on(const list_services_of_client& msg) {
  for (auto& [service, x] : connection->rows.publications)
    msg.into->published.push_back(service);
  for (auto& [service, x] : connection->rows.subscriptions)
    msg.into->subscribed.push_back(service);
  std::sort(msg.into->published.begin(), msg.into->published.end());
  std::sort(msg.into->subscribed.begin(), msg.into->subscribed.end());
}

std::string connection_client_state::summary() const {
  auto& rows = connection->rows;
  return connection->info.client_version + ' ' + connection->info.remote_address + ", "
         + counted(rows.publications.size(), "publication") + ", "
         + counted(rows.subscriptions.size(), "subscription") + ", "
         + counted(pushes->pending(), "pending push", "pending pushes");
}

void connection_client_state::details(json_writer& out) const {
  auto& info = connection->info;
  out.field("clientIp", info.client_ip)
    .field("remoteAddress", info.remote_address)
    .field("version", info.client_version)
    .field("app", info.app)
    .field("tenant", info.tenant)
    .field("connectedAt", to_ms(info.connected_at))
    .field("silentMs", to_ms(context->clock.steady() - connection->active.load()))
    .field("pendingPushes", pushes->pending())
    .field("pendingNotices", notices->size())
    .key("labels");
  write(out, info.labels);
  out.key("publications").begin_array();
  for (auto& [service, x] : connection->rows.publications)
    out.begin_object()
      .field("service", service->full_name())
      .field("instances", x->instances.size())
      .end_object();
  out.end_array().key("subscriptions").begin_array();
  for (auto& [service, x] : connection->rows.subscriptions) {
    out.begin_object().field("service", service->full_name()).key("clusters").begin_array();
    for (auto& clusters : x->clusters)
      out.string(clusters);
    out.end_array().end_object();
  }
  out.end_array().key("watches").begin_array();
  for (auto& [id, watch] : connection->rows.watches)
    out.string(id.pattern);
  out.end_array();
}

connection_client_actor::behavior_type
connection_client(connection_client_actor::stateful_pointer<connection_client_state> self,
                  node_context_ptr context, connection_ptr connection, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context), std::move(connection));
}

connection_table::admission open_connection(caf::actor_system& system,
                                            const node_context_ptr& context,
                                            const connection_ptr& connection) {
  auto& opts = context->options.connections;
  auto now = context->clock.steady();
  if (!context->memory.all.admits(now))
    return connection_table::admission::no_memory;
  connection->caller.is_earlier = !context->access.callers.is_recording();
  connection->has_returned =
    context->connections.handed_over.contains(connection->info.client_ip, now);
  auto admission =
    context->connections.table.add(connection, opts.connections_max, opts.connections_per_ip_max);
  auto& refused = context->connections.refused;
  auto refuse = [&](refusal_counter& of, std::string_view limit, std::size_t max) {
    of.add(now, std::string(limit) + " (" + std::to_string(max) + "), last from "
                  + connection->info.remote_address);
    return admission;
  };
  if (admission == connection_table::admission::too_many)
    return refuse(refused.grpc, "gRPC connection limit reached", opts.connections_max);
  if (admission == connection_table::admission::too_many_of_address)
    return refuse(refused.grpc_per_address, "gRPC connection limit per address reached",
                  opts.connections_per_ip_max);
  // Set the handle here, because requests may arrive before the actor starts. A restarted actor
  // sets its handle itself.
  connection->actor.set(system.spawn(connection_client, context, connection, start_info_ptr{}));
  caf::anon_send(context->connections.registry.get(), supervise_connection{connection->info.id});
  logs::clients.info("connection-opened {} ({})", connection->info.id,
                     connection->info.client_version);
  return admission;
}

void end_connection(const connection_ptr& connection, change_reason why) {
  if (connection->ended.exchange(true))
    return;
  if (auto actor = connection->actor.get())
    caf::anon_send(actor, client_disconnected{why});
}

} // namespace nacre
