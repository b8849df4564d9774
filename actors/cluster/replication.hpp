#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/cluster/cluster_context.hpp"
#include "actors/node_context.hpp"

/// Converts publications of clients to records of the cluster, and back.
namespace nacre {

/// Replicates what the clients of one actor publish. Part of the state of that actor, which is a
/// `connection_client` or a `client_shard`. Each peer gets one message for all changes that the
/// actor makes in one batch. Does nothing in a standalone node.
class replicator {
public:
  /// @param self must handle `announce_changes` by calling `flush`
  replicator(caf::local_actor* self, node_context& node);

  /// The client published `x`. Increases the version of the record.
  /// @param reserved the result of `reserve`, if the caller needed the version earlier
  change_id changed(const publication_ptr& x, change_id reserved = {});

  /// The version for the next change of a connection.
  change_id reserve() const;

  /// The client still publishes `x`. Restores the record if it has ended.
  void confirm(const publication_ptr& x);

  /// The health of the published instances changed. Keeps the version, because the client did not
  /// request this.
  change_id health_changed(const publication_ptr& x);

  /// The publication has ended. Increases the version if it was removed on request (`removed`), and
  /// keeps it if the client was lost (`lapsed`).
  change_id ended(const lease_ptr& lease, record_state gone,
                  change_reason why = change_reason::request);

  /// Schedules sending a record to all peers.
  void announce(const lease_ptr& lease);

  /// Schedules sending a record to one peer.
  void announce_to(const std::string& peer, const lease_ptr& lease);

  /// Notifies the peers of all changes since the last call.
  void flush();

private:
  bool replicates(const client_id& client) const;
  change_id announce(const lease_ptr& lease, change_id id);
  change_id current_id(const lease& x) const;
  void wake();

  caf::local_actor* self_;
  node_context& node_;
  std::vector<changed_record> changes_;
  std::map<std::string, std::vector<changed_record>> for_one_;
};

/// Passes records from a peer to the client shards. `done` is released once queries return them.
void dispatch_records(const node_context& context, const std::string& from,
                      std::vector<instance_record> records, const ticket_ptr& done);

// --- records on the wire ---

record_key key_of(const replica& x);

std::optional<replica> find_record(const replica_table& all, const record_key& key);

instance_record record_of(const cluster_view& cluster, const replica& x, steady_time now);

/// Why a record from a peer was removed or has lapsed.
change_reason gone_why(const instance_record& x);

/// Exact size of the record in a message. Used to limit the size of messages.
std::size_t wire_bytes(const instance_record& x);

/// The client that a key names, or nothing if the key is invalid. Connections are returned as
/// connections to another node.
std::optional<client_id> client_of(const record_key& key);

/// Time since the last heartbeat of a client that any node received, according to its lease.
milliseconds idle_of(const lease& x, steady_time now);

} // namespace nacre
