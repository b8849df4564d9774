#include "actors/distro/record_check.hpp"

#include <algorithm>

#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/replication.hpp"
#include "actors/cluster/silence_limit.hpp"

namespace nacre {

namespace {

constexpr std::size_t records_per_ms = 5;

void check_own_connection(const node_context& node, const lease& x, const publication_ptr& listed) {
  if (auto owner = node.connections.table.find(x.client.ip))
    caf::anon_send(owner->actor.get(),
                   confirm_connection{x.service, listed ? listed->lease : nullptr, nullptr,
                                      change_reason::repair});
  else if (auto service = node.naming.directory.find_actor(x.service->view()))
    caf::anon_send(service, verify_connection{x.client.ip.str()});
}

bool may_have_ended(const node_context& node, const cluster_view& view, const replica& x,
                    steady_time now) {
  if (!is_alive(x.state) || x.lease->client.kind == client_kind::connection)
    return false;
  return x.owner ? view.is_down(*x.owner)
                 : idle_of(*x.lease, now) > silence_limit(*x.lease, node.options.cluster);
}

void check(const node_context& node, const cluster_view& view, const replica& x, steady_time now) {
  auto& client = x.lease->client;
  auto service = node.naming.directory.find(x.lease->service->view());
  auto listed = service ? service->publication_of(client) : nullptr;
  bool is_equal = listed == x.what || (listed && x.what && same_publication(*listed, *x.what));
  if (client.kind == client_kind::connection) {
    if (!is_equal)
      check_own_connection(node, *x.lease, listed);
  } else if (!is_equal || may_have_ended(node, view, x, now)) {
    caf::anon_send(node.shard(client), check_record{x.lease});
  }
}

} // namespace

void record_check::step(const node_context& node, milliseconds elapsed) {
  constexpr auto buckets = replica_table::buckets_count;
  auto& cluster = *node.cluster;
  if (cluster.replicas.size() == 0)
    return;
  auto view = cluster.now();
  auto now = node.clock.steady();
  auto ms = static_cast<std::size_t>(to_ms(elapsed));
  auto pass = std::max(node.options.cluster.verify_interval, elapsed);
  auto due = 1 + buckets * ms / static_cast<std::size_t>(to_ms(pass));
  auto differing = cluster.replicas.sums().differences(node.naming.directory.sums());
  std::size_t seen = 0;
  auto is_suspect = [&, lists_differ = differing.any()](const replica& x) {
    ++seen;
    return (lists_differ && differing[publication_sums::group_of(*x.lease->service)])
           || may_have_ended(node, *view, x, now);
  };
  for (; due > 0 && seen < records_per_ms * ms; --due) {
    for (auto& x : cluster.replicas.bucket(bucket_, is_suspect))
      check(node, *view, x, now);
    bucket_ = (bucket_ + 1) % buckets;
  }
}

} // namespace nacre
