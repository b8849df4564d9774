#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "actors/tables/history.hpp"
#include "actors/tables/publication.hpp"
#include "actors/tables/publication_sums.hpp"
#include "containers/pointer_set.hpp"
#include "protocol/wire/cluster_message.hpp"

namespace nacre {

/// One run of a node that has gRPC connections.
struct connection_owner {
  std::string node;
  std::int64_t incarnation = 0;
};

using connection_owner_ptr = std::shared_ptr<const connection_owner>;

/// Describes one publication in the cluster, on this node or another one.
struct replica {
  /// Identifies client and service. The lease of `what`, or of the last publication.
  lease_ptr lease;
  std::int64_t version = 0;
  record_state state = record_state::healthy;
  /// Null if the publication was removed.
  publication_ptr what = nullptr;
  /// The node with the client's gRPC connection. Null if that is this node, and for ip:port
  /// clients.
  connection_owner_ptr owner = nullptr;
  /// When it was removed.
  steady_time gone_since{};
  /// Why it was removed. `peer` if that is unknown.
  change_reason gone_why = change_reason::peer;
};

/// The publications of the whole cluster as this node knows them, in buckets by client. Each bucket
/// has a digest of its live records, so that two nodes find differences by comparing digests.
/// Each record is written by one actor only: `connection_client` or `client_shard`. Thread-safe,
/// with short locks on one bucket.
///
/// Removed publications stay as tombstones for a while. Their number is limited, as clients can
/// create any number of them by registering and deregistering. If the oldest tombstone is dropped
/// before every peer knows of the removal, a peer may bring the record back. It is removed again
/// when its lease lapses, or when the node with its connection is asked.
class replica_table {
public:
  static constexpr std::size_t buckets_count = 1024;

  /// @param tombstones_max includes tombstones of publications that were registered again
  explicit replica_table(std::size_t tombstones_max = 250'000) : tombstones_max_(tombstones_max) {}

  /// All nodes compute the same bucket.
  static std::size_t bucket_of(const client_id& client);

  std::optional<replica> find(const client_id& client, const service_key_view& service) const;

  /// The record with the client and service of `x`. It may have another lease.
  std::optional<replica> find(const lease& x) const;

  /// Adds a record or replaces the one of the same client and service.
  void put(replica x);

  /// As `put`, for a live record. `next` computes its version from the previous one, which is 0 if
  /// there was no record. @returns that version
  template <class F>
  std::int64_t put_next(replica x, F next) {
    auto& p = parts_[bucket_of(x.lease->client)];
    std::lock_guard guard(p.lock);
    auto* known = p.find(*x.lease);
    auto version = x.version = next(known ? known->version : 0);
    put(p, known, std::move(x));
    return version;
  }

  /// Gives a live record this version, unless it has a higher one.
  void raise_version(const lease_ptr& lease, std::int64_t version);

  /// As `put`, but keeps a record whose version is the same or newer.
  void put_if_newer(replica x);

  std::vector<replica> bucket(std::size_t index) const;

  /// The matching records of a bucket. @param is_wanted runs under a lock
  template <class Filter>
  std::vector<replica> bucket(std::size_t index, Filter is_wanted) const {
    auto& p = parts_[index];
    std::vector<replica> found;
    std::lock_guard guard(p.lock);
    // Records and leases are spread over the memory, so waiting for them one by one is slow.
    p.records.each([](auto& x) { __builtin_prefetch(x.get()); });
    p.records.each([](auto& x) { __builtin_prefetch(&x->lease->renewed); });
    p.records.each([&](auto& x) {
      if (const replica& record = *x; is_wanted(record))
        found.push_back(record);
    });
    return found;
  }

  /// The digest of each bucket.
  std::vector<std::uint64_t> digests() const;

  /// Drops tombstones older than `limit` and those above the maximum number, the oldest first.
  void sweep(steady_time limit, std::size_t at_most = SIZE_MAX);

  template <class F>
  void for_each(F f) const {
    for (std::size_t i = 0; i < buckets_count; ++i)
      for (auto& x : bucket(i))
        f(x);
  }

  std::size_t alive() const { return alive_; }
  std::size_t size() const { return size_; }
  const publication_sums& sums() const { return sums_; }

private:
  struct entry : replica, boost::intrusive_ref_counter<entry, boost::thread_unsafe_counter> {
    explicit entry(replica x) : replica(std::move(x)) {}
  };

  struct key {
    key(const client_id& who, const service_key_view& name) : client(who), service(name) {}
    key(const lease& x) : client(x.client), service(*x.service) {}
    key(const entry& x) : key(*x.lease) {}

    const client_id& client;
    hashed_service_key service;
  };

  struct hasher {
    std::size_t operator()(const key& x) const { return x.client.hash() * 31 + x.service.hash; }
  };

  struct equal {
    bool operator()(const key& a, const key& b) const {
      return a.client == b.client && a.service.view == b.service.view;
    }
  };

  struct part {
    mutable std::mutex lock;
    pointer_set<entry, hasher, equal> records;
    std::uint64_t digest = 0;

    entry* find(const key& x) const {
      auto* found = records.find(x, hasher()(x));
      return found ? found->get() : nullptr;
    }
  };

  struct tombstone {
    lease_ptr lease;
    steady_time since;
  };

  /// A record's share of the digest of its bucket. 0 for a tombstone.
  static std::uint64_t digest_of(const replica& x);
  std::optional<replica> copy_of(const key& x) const;
  /// Replaces `known`, or adds a record if that is null. The caller has locked `p`.
  void put(part& p, entry* known, replica x);
  /// Removes and returns the oldest tombstone if it has to be dropped.
  std::optional<tombstone> take_tombstone(steady_time limit);

  const std::size_t tombstones_max_;
  std::array<part, buckets_count> parts_;
  std::atomic<std::size_t> alive_{0};
  std::atomic<std::size_t> size_{0};
  publication_sums sums_;
  /// May be locked while a bucket is locked, but not the reverse.
  std::mutex tombstones_lock_;
  /// Oldest first. Some of these publications may have been registered again.
  std::deque<tombstone> tombstones_;
};

} // namespace nacre
