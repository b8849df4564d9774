#include "actors/cluster/cluster_report.hpp"

#include <algorithm>
#include <map>

#include "actors/cluster/shown_state.hpp"

namespace nacre {

namespace {

/// Milliseconds since `then`, -1 if that never happened.
std::int64_t ago(std::optional<steady_time> then, steady_time now) {
  return then && *then != never ? to_ms(now - *then) : -1;
}

/// How long a condition has lasted in milliseconds, 0 if it does not hold.
std::int64_t lasting(steady_time since, steady_time now) {
  return since == never ? 0 : to_ms(now - since);
}

/// Maximum number of instances listed per client. Further ones are only counted.
constexpr std::size_t instances_shown_max = 10;

/// Writes the record that one node has of a client. Writes nothing if it has none.
void write_side(json_writer& out, std::string_view name, const instance_record* x) {
  if (!x)
    return;
  out.key(name)
    .begin_object()
    .field("version", x->summary.version)
    .field("state", to_string(x->summary.state));
  if (!x->owner.empty())
    out.field("owner", x->owner);
  out.field("count", x->instances.size()).key("instances").begin_array();
  for (std::size_t i = 0; i < std::min(x->instances.size(), instances_shown_max); ++i)
    out.string(x->instances[i].metadata_id());
  out.end_array().end_object();
}

} // namespace

void write_peer_fields(json_writer& out, const member& known, const peer_counters& c,
                       steady_time now) {
  out.field("address", known.address)
    .field("connected", known.link_open)
    .field("linkFailure", known.link_failure)
    .field("loaded", known.loaded)
    .field("left", known.left)
    .field("incarnation", known.incarnation)
    .field("heardAgoMs", ago(known.last_heard, now))
    .field("aliveAgoMs", ago(known.last_alive, now))
    .field("records", known.records)
    .field("pendingTasks", c.pending.load())
    .field("lagMs", lasting(c.pending_since, now))
    .field("lastVerifyAgoMs", ago(c.verified.load(), now))
    .field("differingBuckets", c.differing.load())
    .field("differingForMs", lasting(c.differing_since, now))
    .field("recordsSent", c.records_sent.load())
    .field("recordsReceived", c.records_received.load())
    .field("renewalsSent", c.renewals_sent.load())
    .field("framesSent", c.frames_sent.load())
    .field("framesReceived", c.frames_received.load())
    .field("framesDropped", c.frames_dropped.load())
    .field("framesUnreadable", c.frames_unreadable.load())
    .field("bytesSent", c.bytes_sent.load())
    .field("bytesReceived", c.bytes_received.load());
}

void write_cluster(json_writer& out, const node_context& node) {
  auto& cluster = *node.cluster;
  auto now = node.clock.steady();
  auto view = cluster.now();
  out.begin_object()
    .field("mode", "cluster")
    .field("self", view->self())
    .field("incarnation", view->incarnation())
    .field("loaded", view->own().loaded)
    .field("rejoining", view->own().rejoining)
    .field("problem", view->problem())
    .field("quorumContact", view->may_judge_clients())
    .field("ringNumber", view->ring_number())
    .key("ring")
    .begin_array();
  for (auto& address : view->ring().ring())
    out.string(address);
  out.end_array()
    .key("records")
    .begin_object()
    .field("alive", cluster.replicas.alive())
    .field("all", cluster.replicas.size()) // includes removed records, which are kept for a while
    .end_object()
    .key("members")
    .begin_array();
  for (auto& x : view->members()) {
    out.begin_object()
      .field("address", x.address)
      .field("state", shown_state(node, x))
      .field("dead", x.dead)
      .field("incarnation", x.incarnation)
      .field("listed", !x.listed_as.empty());
    if (auto peer = cluster.peers.find(x.address)) {
      out.key("peer").begin_object();
      write_peer_fields(out, x, peer->counters, now);
      out.end_object();
    }
    out.end_object();
  }
  out.end_array().key("removedMembers").begin_array();
  for (auto& x : view->removed())
    out.string(x.address);
  out.end_array().key("refusedLinks").begin_array();
  for (auto& x : cluster.refusals.all())
    out.begin_object()
      .field("claimedAddress", x.claimed)
      .field("ip", x.ip)
      .field("why", x.why)
      .field("agoMs", to_ms(now - x.at))
      .end_object();
  out.end_array().end_object();
}

bool write_differences(json_writer& out, const std::vector<instance_record>& here,
                       const std::vector<instance_record>& there) {
  struct sides {
    const instance_record* here = nullptr;
    const instance_record* there = nullptr;
  };
  std::map<std::pair<std::string_view, bool>, sides> by_client;
  for (auto& x : here)
    by_client[{x.summary.key.client, x.summary.key.connection}].here = &x;
  for (auto& x : there)
    by_client[{x.summary.key.client, x.summary.key.connection}].there = &x;
  std::erase_if(by_client, [](const auto& x) {
    auto& [mine, theirs] = x.second;
    return mine && theirs && mine->summary.version == theirs->summary.version
           && mine->summary.state == theirs->summary.state;
  });
  out.field("equal", by_client.empty())
    .field("records", there.size())
    .key("differences")
    .begin_array();
  std::size_t written = 0;
  for (auto& [client, x] : by_client) {
    if (written++ == differences_max)
      break;
    out.begin_object()
      .field("client", client.first)
      .field("connection", client.second)
      .field("what", !x.there  ? "missing there"
                     : !x.here ? "missing here"
                               : "differs");
    write_side(out, "here", x.here);
    write_side(out, "there", x.there);
    out.end_object();
  }
  out.end_array();
  if (by_client.size() > differences_max)
    out.field("differencesLeftOut", by_client.size() - differences_max);
  return by_client.empty();
}

elsewhere_counts count_elsewhere(const cluster_context* cluster) {
  elsewhere_counts counts;
  if (!cluster)
    return counts;
  auto view = cluster->now();
  // Count different hashes instead of clients, because a set of all clients would be slow.
  std::vector<std::size_t> connections;
  std::vector<std::size_t> beating;
  cluster->replicas.for_each([&](const replica& x) {
    auto& client = x.lease->client;
    bool here = client.kind == client_kind::connection
                || (client.kind == client_kind::ephemeral && view->is_responsible(client));
    if (!x.what || here)
      return;
    counts.instances += static_cast<std::int64_t>(x.what->instances.size());
    (is_connection(client.kind) ? connections : beating).push_back(client.hash());
  });
  auto different = [](std::vector<std::size_t>& hashes) {
    std::ranges::sort(hashes);
    return std::unique(hashes.begin(), hashes.end()) - hashes.begin();
  };
  counts.connections = different(connections);
  counts.beating_clients = different(beating);
  return counts;
}

} // namespace nacre
