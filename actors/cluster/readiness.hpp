#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "actors/node_context.hpp"
#include "protocol/nacos/warm_up_callers.hpp"

/// The state of this node, as every way out of it sees it. Three questions build on each other:
/// does it serve, should clients come here, and can an empty list be believed? Any thread.
namespace nacre {

/// Why the answer to one of these questions is no.
enum class obstacle : std::uint8_t {
  none,
  loading_cluster,
  loading_store,
  starting,
  loading_sites,
  stopping,
  /// See `store_standing`.
  store_incomplete,
  store_behind,
  store_outnumbered,
  importing,
  no_descriptors,
  drained,
  joining,
  overridden,
  warming_up,
  cut_off,
};

/// For operators and clients. Empty for `none`.
std::string describe(obstacle x, const node_context& node);

// --- Does it serve? Each request asks one of these, so they don't allocate. ---

/// gRPC and DNS, which are also served while the node stops: some SDKs only change the node when
/// their stream is closed.
obstacle why_not_serving(const node_context& node);

/// HTTP.
obstacle why_no_requests(const node_context& node);

/// Configurations and the AI registry, in addition to the above. Ephemeral instances don't need the
/// replicated state.
obstacle why_no_configs(const node_context& node);

/// Whether this member has had no leader since its start or a pause, or none for a while. It serves
/// the configurations that it has, so that applications can start. But it must not say that one is
/// missing or has changed: running applications may have a newer state.
bool may_be_outdated(const node_context& node);

inline constexpr std::string_view existence_unknown =
  "this node has been without a Raft leader, so it may lack recent changes";

/// Bridges copy only this site's data, so they don't wait for other sites.
obstacle why_no_bridges(const node_context& node);

/// Whether pushes must wait, because the lists are about to be corrected: the node loads the
/// cluster's data, or applies what has arrived during a pause.
bool holds_pushes(const node_context& node);

// --- Should clients come here? ---

/// systemd. It ignores Nacos' status override, which may apply to all nodes and outlast a restart.
obstacle why_out_of_service(const node_context& node);

/// Readiness probes. A node may pass them without serving configurations, as long as no leader can
/// send it any: an ordered start of the cluster waits for each node.
obstacle why_unready(const node_context& node);

/// Whether its users and overrides stay out of date until an operator helps, while another node
/// takes clients. Such a node is not ready, refuses logins, and hands its clients over.
bool knows_better_node(const node_context& node);

/// New gRPC connections. Without its users, the node would refuse all their calls, and some SDKs
/// repeat a registration only on a new connection. A client that it has handed over may return.
obstacle why_no_connections(const node_context& node, std::string_view remote_ip);

/// Drains and rebalancing on other nodes.
obstacle why_no_clients(const node_context& node);

/// xDS, which can do without the Raft group. A node that is cut off refuses clients only part of
/// the time: long enough that they try their other addresses, but they may reach no better node.
obstacle why_no_xds_clients(const node_context& node);

/// The feed for other sites, which believe each answer.
obstacle why_no_feed(const node_context& node);

// --- Can an empty list be believed? ---

/// DNS, xDS and other sites: why a service may only seem to be missing or empty.
/// @param service null if it doesn't exist, or for all services
obstacle why_in_doubt(const node_context& node, const service_view* service = nullptr);

/// HTTP and gRPC, apart from the warm-up. SDKs don't try another node by themselves, so a partition
/// only counts until the instances of the other side would have expired, and hides no
/// deregistration.
obstacle why_no_empty_list(const node_context& node, const service_view* service = nullptr);

/// Why this caller doesn't get the list for these clusters. One with instances is never withheld.
obstacle why_withheld(const node_context& node, const list_caller& caller,
                      const service_key_view& key, const service_view* service,
                      std::string_view clusters = {});

/// The error that callers get instead.
std::string withheld_list_text(obstacle x, const node_context& node);

} // namespace nacre
