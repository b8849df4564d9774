#include "actors/distro/distro_verify.hpp"

#include <algorithm>
#include <iterator>
#include <set>

#include "actors/cluster/replication.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

namespace {

/// Size after which a listing is sent and the next one started. The heartbeats of Raft wait behind
/// it.
constexpr std::size_t listing_bytes_max = std::size_t{256} * 1024;
/// What a listing needs for a record, apart from its names.
constexpr std::size_t summary_bytes = 32;
/// Leaves time for other work between two listings.
constexpr milliseconds listing_interval{50};
/// Number of records that a comparison lists of buckets that may differ only for a moment.
constexpr std::size_t early_records_max = 50'000;
constexpr int left_out_max = 2;

} // namespace

void distro_verify_state::start(node_context_ptr ctx, cluster_peer_ptr other) {
  context = std::move(ctx);
  peer = std::move(other);
  self->delayed_send(self, context->options.cluster.verify_interval, caf::tick_atom_v);
}

void distro_verify_state::on(const caf::tick_atom&) {
  self->delayed_send(self, context->options.cluster.verify_interval, caf::tick_atom_v);
  // It would find what is on its way. But changes may never pause, and losses need their repair.
  if (context->cluster->has_backlog(context->clock.steady()) && ++left_out <= left_out_max)
    return;
  left_out = 0;
  send_digests();
}

void distro_verify_state::on(const link_state& msg) {
  if (msg.open)
    send_digests();
  else
    to_list.clear();
}

void distro_verify_state::send_digests() {
  auto& cluster = *context->cluster;
  if (!peer->open() || !cluster.now()->own().loaded)
    return;
  if (cluster.send(*peer, verify_request{cluster.replicas.digests()}))
    ++peer->counters.verifies;
}

void distro_verify_state::note_result(const bucket_choice::result& x) {
  auto& counters = peer->counters;
  auto now = context->clock.steady();
  counters.verified = now;
  counters.differing = x.differing;
  if (x.differing == 0)
    counters.differing_since = never;
  else if (!x.has_lasted)
    counters.differing_since = now;
}

void distro_verify_state::on(const verify_request& msg) {
  auto& cluster = *context->cluster;
  if (!cluster.now()->own().loaded || msg.digests.size() != replica_table::buckets_count)
    return;
  auto bucket_size = cluster.replicas.size() / replica_table::buckets_count;
  auto chosen =
    choice.next(cluster.replicas.digests(), msg.digests, 1 + early_records_max / (1 + bucket_size));
  note_result(chosen);
  to_list = std::move(chosen.to_list);
  send_listing();
}

void distro_verify_state::on(const timer_fired& msg) {
  if (timer.rings(msg))
    send_listing();
}

void distro_verify_state::send_listing() {
  auto& cluster = *context->cluster;
  auto now = context->clock.steady();
  if (!to_list.empty() && cluster.has_arrived(*peer, long_listing_sent, now)) {
    verify_listing listing;
    for (std::size_t bytes = 0; !to_list.empty() && bytes < listing_bytes_max;
         to_list.pop_front()) {
      listing.buckets.push_back(to_list.front());
      for (auto& x : cluster.replicas.bucket(to_list.front())) {
        auto& key = listing.records.emplace_back(key_of(x), x.version, x.state).key;
        bytes += summary_bytes + key.client.size() + key.namespace_id.size() + key.group.size()
                 + key.service.size();
      }
    }
    cluster.send(*peer, std::move(listing));
    if (!to_list.empty())
      cluster.has_arrived(*peer, long_listing_sent = now, now); // starts to look for evidence
  }
  if (!to_list.empty())
    timer.set_after(self, listing_interval, now);
}

void distro_verify_state::on(const verify_listing& msg) {
  auto& cluster = *context->cluster;
  std::vector<replica> own;
  for (auto i : std::set(msg.buckets.begin(), msg.buckets.end()))
    if (i < replica_table::buckets_count)
      std::ranges::move(cluster.replicas.bucket(i), std::back_inserter(own));
  std::vector<const lease*> listed;
  client_verify_failed wanted;
  auto lacking = std::make_shared<std::vector<changed_record>>();
  for (auto& theirs : msg.records) {
    auto mine = find_record(cluster.replicas, theirs.key);
    if (!mine) {
      if (is_alive(theirs.state))
        wanted.keys.push_back(theirs.key);
      continue;
    }
    auto& x = *mine;
    listed.push_back(x.lease.get());
    bool differs = x.version != theirs.version || x.state != theirs.state;
    if (!differs || (!is_alive(x.state) && !is_alive(theirs.state)))
      continue;
    // If only the states differ, exchange the records in both directions, so that both nodes apply
    // `merge_record`.
    if (theirs.version >= x.version)
      wanted.keys.push_back(theirs.key);
    if (x.version >= theirs.version)
      lacking->push_back({x.lease, {x.version, x.state}});
  }
  std::ranges::sort(listed);
  for (auto& x : own)
    if (is_alive(x.state) && !std::ranges::binary_search(listed, x.lease.get()))
      lacking->push_back({x.lease, {x.version, x.state}}); // the peer does not know this record
  for (auto& x : *lacking)
    context->naming.trace.add(step_of<distro_verify_state, verify_listing, step_action::compared>,
                              context->clock.precise_wall(), *x.lease, x.id, peer->shared_address);
  if (!lacking->empty())
    self->send(peer->sync.get(), client_changed{std::move(lacking)});
  if (!wanted.keys.empty())
    cluster.send(*peer, std::move(wanted));
}

std::string distro_verify_state::summary() const {
  return counted(peer->counters.differing.load(), "bucket") + " differed in the last comparison";
}

void distro_verify_state::details(json_writer& out) const {
  auto& counters = peer->counters;
  auto verified = counters.verified.load();
  out.field("rounds", counters.verifies.load())
    .field("differingBuckets", counters.differing.load())
    .field("lastVerifyAgoMs", verified == never ? -1 : to_ms(context->clock.steady() - verified));
}

distro_verify_actor::behavior_type
distro_verify(distro_verify_actor::stateful_pointer<distro_verify_state> self,
              node_context_ptr context, cluster_peer_ptr peer, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context), std::move(peer));
}

} // namespace nacre
