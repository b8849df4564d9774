#include "actors/push/udp_push.hpp"

#include <iterator>

#include "actors/cluster/readiness.hpp"
#include "logging/logs.hpp"
#include "protocol/nacos/push_packet.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

namespace {
/// How often to look for missing acknowledgements.
constexpr milliseconds check_interval{200};
/// Maximum number of held pushes, and how long each is held.
constexpr std::size_t held_max = 10'000;
constexpr milliseconds held_term{60'000};
} // namespace

void udp_push_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  auto& push = context->options.push;
  table.emplace(push.udp_ack_timeout, push.udp_retransmits, push.udp_pending_max);
  if (is_restart(origin))
    self->send(context->push.engine.get(), push_channel_restarted{});
}

void udp_push_state::send(const udp_push_task& task,
                          const std::shared_ptr<const std::string>& datagram) {
  auto& client = task.who->lease->client;
  if (context->push.datagrams)
    context->push.datagrams->send(client.ip.str(), client.port, datagram);
}

void udp_push_state::arm() {
  auto now = context->clock.steady();
  if (table->pending() > 0 || !held.empty())
    timer.set_after(self, check_interval, now);
}

void udp_push_state::hand_back(const udp_push_task& task) {
  self->send(context->push.engine.get(), service_subscribed{task.who});
}

void udp_push_state::on(const udp_push_task& msg) {
  if (holds_pushes(*context))
    return hand_back(msg);
  auto now = context->clock.steady();
  auto& client = msg.who->lease->client;
  if (!msg.packet) { // the client polls this list, so no older one may follow
    table->cancel_older(msg);
    held.erase({client.ip.str(), client.port, msg.who->lease->service, msg.clusters});
    ++context->push.failed;
    return;
  }
  if (context->push.targets.admit(client.ip, msg.packet->size(), now))
    start_push(msg, now);
  else
    hold(msg, now);
  arm();
}

void udp_push_state::start_push(const udp_push_task& task, steady_time now) {
  if (!table->add(task, now))
    return;
  auto& client = task.who->lease->client;
  if (task.packet->size() > readable_bytes_max(task.who->agent.str())) {
    // It was added first, so that no older list is sent again. The client polls the new one.
    table->take({client.ip.str(), client.port, task.packet_ref_time});
    ++context->push.failed;
    return;
  }
  ++context->push.sent;
  if (task.empty)
    ++context->push.empty;
  send(task, task.packet);
}

void udp_push_state::hold(const udp_push_task& task, steady_time now) {
  auto& client = task.who->lease->client;
  channel_key key{client.ip.str(), client.port, task.who->lease->service, task.clusters};
  if (held.size() >= held_max && !held.contains(key)) {
    ++context->push.failed;
    return;
  }
  held.insert_or_assign(key, task);
  // If the list is too long for an unknown address, a short probe may bring the acknowledgement.
  auto probe = std::make_shared<const std::string>(make_probe_packet(task.packet_ref_time));
  if (task.packet->size() > context->options.push.udp_unproved_bytes_max
      && context->push.targets.admit(client.ip, probe->size(), now))
    send(task, probe);
}

bool udp_push_state::is_probed(const udp_ack& ack) const {
  for (auto i = held.lower_bound({ack.ip, ack.port, nullptr, {}}); i != held.end(); ++i) {
    if (std::get<0>(i->first) != ack.ip || std::get<1>(i->first) != ack.port)
      return false;
    if (i->second.packet_ref_time == ack.packet_ref_time)
      return true;
  }
  return false;
}

bool udp_push_state::is_released(const udp_push_task& task, steady_time now) {
  if (holds_pushes(*context)) {
    hand_back(task);
    return true;
  }
  if (context->push.targets.admit(task.who->lease->client.ip, task.packet->size(), now)) {
    start_push(task, now);
    return true;
  }
  if (now - task.changed_at < held_term)
    return false;
  ++context->push.failed;
  return true;
}

void udp_push_state::release(steady_time now) {
  std::erase_if(held, [&](const auto& x) { return is_released(x.second, now); });
}

void udp_push_state::release_to(const std::string& ip, steady_time now) {
  auto i = held.lower_bound({ip, 0, nullptr, {}});
  while (i != held.end() && std::get<0>(i->first) == ip)
    i = is_released(i->second, now) ? held.erase(i) : std::next(i);
}

void udp_push_state::on(const udp_ack& msg) {
  auto now = context->clock.steady();
  auto task = table->take(msg);
  if (!task && !is_probed(msg))
    return;
  context->push.targets.prove(msg.ip, now);
  if (task) {
    context->push.count_acked(task->changed_at, now);
    task->who->confirm(task->clusters, task->list.acknowledged(), now);
  }
  release_to(msg.ip, now); // the timer releases those of other addresses
}

void udp_push_state::on(const timer_fired& msg) {
  if (!timer.rings(msg))
    return;
  auto now = context->clock.steady();
  if (holds_pushes(*context))
    for (auto& task : table->take_all())
      hand_back(task);
  auto overdue = table->take_overdue(now);
  for (auto& task : overdue.again)
    if (context->push.targets.admit(task.who->lease->client.ip, task.packet->size(), now))
      send(task, task.packet);
  context->push.failed += overdue.failed.size();
  for (auto& task : overdue.failed)
    logs::clients.debug("push-failed {} to {}: not acknowledged",
                        task.who->lease->service->grouped_name(),
                        task.who->lease->client.address());
  release(now);
  arm();
}

std::string udp_push_state::summary() const {
  return counted(table->pending(), "unacknowledged datagram");
}

void udp_push_state::details(json_writer& out) const {
  auto& push = context->push;
  out.field("pending", table->pending())
    .field("sent", push.sent.load())
    .field("acknowledged", push.acked.load())
    .field("failed", push.failed.load());
}

udp_push_actor::behavior_type udp_push(udp_push_actor::stateful_pointer<udp_push_state> self,
                                       node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
