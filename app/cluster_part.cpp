#include "app/cluster_part.hpp"

#include <cstdlib>
#include <future>

#include <caf/all.hpp>

#include "actors/access/remote_callers.hpp"
#include "actors/base/countdown.hpp"
#include "actors/cluster/cluster_context.hpp"
#include "grpc/link/grpc_peer_network.hpp"
#include "grpc/link/link_protocol.hpp"
#include "logging/logs.hpp"
#include "net/own_address.hpp"

namespace nacre {

using namespace std::chrono_literals;

cluster_part::cluster_part(io_threads& threads, const node_context_ptr& node)
  : threads_(threads),
    context_(node),
    lookup_(std::make_shared<member_lookup>(
      threads.front(), node->options.cluster, node->options.http.port,
      [node](std::vector<std::string> list) {
        caf::anon_send(node->cluster->membership.get(), members_listed{std::move(list)});
      })) {
  auto& opts = node->options;
  auto members = lookup_->first();
  auto self = lookup_->own(opts.server_ip);
  node->cluster =
    std::make_shared<cluster_context>(self, to_ms(node->clock.wall()) * 1'000, std::move(members));
  node->cluster->network =
    std::make_shared<grpc_peer_network>(threads_, opts.cluster, self, link_limits(), node->run_id);
}

cluster_part::~cluster_part() {
  if (context_->cluster)
    context_->cluster->network = nullptr; // waits until all links are closed
}

void cluster_part::start() {
  auto& opts = context_->options;
  auto& node = context_;
  auto handlers = handlers_of(node);
  handlers.on_remote = remote_caller_report_of(*node);
  links_ = std::make_unique<cluster_server>(
    threads_, opts.cluster, node->cluster->self, opts.http.address_of_grpc(),
    static_cast<std::uint16_t>(opts.http.port + cluster_port_offset), std::move(handlers),
    node->connections.cluster_port);
  lookup_->start();
}

void cluster_part::hand_over_leadership() {
  std::promise<void> done;
  auto result = done.get_future();
  auto answer =
    std::make_shared<countdown>([done = std::move(done)]() mutable { done.set_value(); });
  caf::anon_send(context_->store.raft.get(), prepare_to_leave{std::move(answer)});
  result.wait();
}

void cluster_part::leave(caf::actor_system& system) {
  caf::scoped_actor self(system);
  self->request(context_->cluster->membership.get(), 2s, leave_cluster{})
    .receive([](const left_cluster&) {},
             [](const caf::error&) {
               logs::cluster.warn("cluster-left: the other members could not be notified");
             });
}

std::unique_ptr<cluster_part> join_cluster(io_threads& threads, const node_context_ptr& node,
                                           const signal_wait& signals, service_manager& manager) {
  using clock = std::chrono::steady_clock;
  auto wait = [&](milliseconds patience) {
    manager.report(false, "joining the cluster");
    return signals.next(patience);
  };
  for (auto next_warning = clock::now();;) {
    auto created =
      std::async(std::launch::async, [&] { return std::make_unique<cluster_part>(threads, node); });
    while (created.wait_for(0s) != std::future_status::ready)
      if (wait(1ms)) {
        // The other thread may wait for a name server, which nothing can interrupt. End the process
        // without it: nothing is open yet that needs closing.
        logs::node.info("node-stopped");
        logs::node.flush();
        std::_Exit(0);
      }
    try {
      return created.get();
    } catch (const unresolved_member& problem) {
      if (clock::now() >= next_warning) {
        logs::cluster.warn("own-name-unresolved: {}; retrying every second", problem.what());
        next_warning = clock::now() + 1min;
      }
    }
    if (wait(1s))
      return nullptr;
  }
}

} // namespace nacre
