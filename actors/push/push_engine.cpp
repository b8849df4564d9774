#include "actors/push/push_engine.hpp"

#include <algorithm>

#include "actors/cluster/loss_delay.hpp"
#include "actors/cluster/readiness.hpp"
#include "logging/logs.hpp"
#include "protocol/nacos/push_packet.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

namespace {

/// Maximum number of services with a pending push. At the limit, a change is only pushed together
/// with the next one.
constexpr std::size_t tasks_max = 1'000'000;

/// How often to check whether pushes are possible again.
constexpr milliseconds paused_check{500};

/// How often to check whether an empty list may be pushed now.
constexpr milliseconds doubt_check{1'000};

/// Minimum time between two warnings about the list of one service.
constexpr milliseconds warned_interval{60'000};

} // namespace

void push_engine_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  tasks.emplace(context->options.push.merge_window, tasks_max);
  // The failed actor may have lost some changes.
  if (is_restart(origin))
    on(push_channel_restarted{});
}

void push_engine_state::on(const push_channel_restarted&) {
  auto now = context->clock.steady();
  context->naming.directory.for_each(
    [&](const service_ref& key, const service_actor&, const service_view_ptr& view) {
      if (view && !view->subscribers.empty())
        tasks->submit(key, {true, {}, now}, now);
    });
  run();
}

void push_engine_state::on(const service_changed& msg) {
  context->naming.trace.add(
    {.type = &step_of<push_engine_state, service_changed, step_action::notified>,
     .at = context->clock.precise_wall(),
     .service = msg.service->hash,
     .list = msg.list});
  auto now = context->clock.steady();
  if (!tasks->submit(msg.service, {true, {}, now}, now))
    context->push.refused_subscribers.add(now, "too many pending pushes, last for "
                                                 + msg.service->full_name());
  run();
}

void push_engine_state::on(const service_subscribed& msg) {
  // Push only to the new subscriber. The service has not changed, so this starts no merge window.
  auto& service = msg.who->lease->service;
  auto now = context->clock.steady();
  if (holds_pushes(*context)) {
    tasks->submit(service, {false, {msg.who->lease->client}, now}, now);
    return run();
  }
  packets.clear();
  if (auto view = msg.view ? msg.view : context->naming.directory.find(service->view()))
    push_to(*view, msg.who, now);
}

void push_engine_state::on(const timer_fired& msg) {
  if (timer.rings(msg))
    run();
}

void push_engine_state::run() {
  auto now = context->clock.steady();
  bool enabled = context->naming.metadata.switches()->push_enabled && !holds_pushes(*context);
  if (enabled)
    for (auto& [service, task] : tasks->take_due(now))
      push(service, task);
  if (auto next = tasks->next_due())
    timer.set(self, enabled ? *next : now + paused_check, now);
  context->push.pending = static_cast<std::int64_t>(tasks->pending());
}

void push_engine_state::push(const service_ref& service, const push_delay_task& task) {
  auto view = context->naming.directory.find(service->view());
  if (!view)
    return;
  if (auto delay = loss_delay(*context, *view, ""); delay > milliseconds(0))
    return tasks->put_back(service, task, context->clock.steady(), delay);
  packets.clear();
  trace_step step{.type = &step_of<push_engine_state, push_delay_task, step_action::pushed>,
                  .at = context->clock.precise_wall(),
                  .service = service->hash,
                  .list = view->changed_at};
  auto push_one = [&](const subscriber_ptr& who) {
    who->receipts.note_due(task.since);
    step.count += push_to(*view, who, task.since) ? 1 : 0;
  };
  if (task.to_all)
    view->subscribers.for_each(push_one);
  else
    for (auto& target : task.targets)
      if (auto who = view->subscribers.find(target))
        push_one(*who);
  packets.clear();
  if (step.count > 0)
    context->naming.trace.add(std::move(step));
}

bool push_engine_state::push_to(const service_view& view, const subscriber_ptr& who,
                                steady_time changed_at) {
  auto& client = who->lease->client;
  auto is_withheld = [&](auto& x) {
    return why_withheld(*context, who->as_caller(), view.key->view(), &view, x) != obstacle::none;
  };
  auto try_again = [&](milliseconds delay) {
    auto now = context->clock.steady();
    tasks->submit_later(view.key, {false, {client}, changed_at}, now, delay);
    timer.set_after(self, delay, now);
  };
  if (std::ranges::all_of(who->clusters, is_withheld)) {
    try_again(doubt_check);
    return false;
  }
  bool is_pushed = false;
  bool uses_grpc = client.kind == client_kind::connection;
  for (auto& clusters : who->clusters) {
    if (auto delay = loss_delay(*context, view, clusters); delay > milliseconds(0)) {
      try_again(delay);
      continue;
    }
    is_pushed = true;
    if (!uses_grpc) {
      auto message = packet(view, clusters);
      who->note_sent(clusters, message.list);
      message.who = who;
      message.changed_at = changed_at;
      self->send(context->push.udp.get(), std::move(message));
    }
  }
  if (auto x = uses_grpc ? context->connections.table.find(client.ip) : nullptr)
    self->send(x->actor.get(), view_push{service_view_ptr(&view), changed_at});
  return is_pushed;
}

const udp_push_task& push_engine_state::packet(const service_view& view,
                                               const std::string& clusters) {
  auto [i, is_new] = packets.try_emplace(clusters);
  if (is_new) {
    context->naming.queries.note_push(view);
    auto cache_millis = context->naming.metadata.switches()->default_push_cache_millis;
    auto list = view.rendered({clusters, false, true}, cache_millis);
    i->second.clusters = clusters;
    i->second.list_ref_time = view.ref_time;
    i->second.packet_ref_time = next_packet_ref_time();
    i->second.list = view.id_of(*list->array);
    i->second.empty = list->array->count == 0;
    i->second.packet = make_datagram(view, *list, cache_millis, i->second);
    if (!i->second.packet)
      warn_too_large(view);
  }
  return i->second;
}

std::shared_ptr<const std::string> push_engine_state::make_datagram(const service_view& view,
                                                                    const rendered_list& list,
                                                                    std::int64_t cache_millis,
                                                                    const udp_push_task& task) {
  auto& clusters = task.clusters;
  if (list.hosts().size() > pushed_hosts_bytes_max
      || (too_large.lock() == list.array && clusters.size() >= too_large_clusters))
    return nullptr;
  auto json = render_push(view.key->view(), clusters, list, cache_millis,
                          std::max(view.ref_time, context->least_ref_time()));
  if (auto packet = make_push_packet(json, task.packet_ref_time))
    return std::make_shared<const std::string>(std::move(*packet));
  too_large = list.array;
  too_large_clusters = clusters.size();
  return nullptr;
}

void push_engine_state::warn_too_large(const service_view& view) {
  auto now = context->clock.steady();
  std::erase_if(warned, [&](auto& x) { return now - x.second >= warned_interval; });
  if (warned.try_emplace(view.key, now).second)
    logs::clients.warn(
      "push-too-large {}: {} instances don't fit into a datagram, 1.x clients have to poll",
      view.key->grouped_name(), view.instances);
}

/// Nanoseconds, as in Nacos. Acknowledgements are matched by this number, so it is never used
/// twice, even after a restart of this actor.
std::int64_t push_engine_state::next_packet_ref_time() {
  auto now =
    std::chrono::duration_cast<std::chrono::nanoseconds>(self->clock().now().time_since_epoch())
      .count();
  auto& last = context->push.last_packet_ref_time;
  return last = std::max<std::int64_t>(last + 1, now);
}

std::string push_engine_state::summary() const {
  return counted(tasks->pending(), "service") + " with a push pending";
}

void push_engine_state::details(json_writer& out) const {
  out.field("pendingTasks", tasks->pending());
}

push_engine_actor::behavior_type
push_engine(push_engine_actor::stateful_pointer<push_engine_state> self, node_context_ptr context,
            start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
