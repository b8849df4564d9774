#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "actors/interfaces.hpp"
#include "actors/runtime/cell.hpp"
#include "protocol/model/service_key.hpp"
#include "protocol/nacos/message_body.hpp"

namespace nacre {

/// Why the node ends an xDS call.
enum class xds_end : std::uint8_t { unavailable, limit_reached };

/// The call of an xDS client. Any thread.
class xds_link {
public:
  virtual ~xds_link() = default;

  /// @param held is released once the connection has taken the response
  virtual void respond(message_body response, std::shared_ptr<const void> held) = 0;
  virtual void close(xds_end how, std::string_view why) = 0;
};

/// A client's latest request of one type, until its stream actor takes it.
struct xds_request {
  xds_names names;
  /// Whether it wants all resources too.
  bool wants_all = false;
  /// Other requests came before this one. If they left out a name, the client has dropped that
  /// resource, and needs it again.
  bool replaces_others = false;
};

/// How a client introduces itself. Only for display.
struct xds_node {
  std::string id;
  std::string agent;
};

/// One xDS call, as its connection and its actor share it. Thread-safe.
class xds_client {
public:
  xds_client(std::string address, std::uint16_t from_port, std::weak_ptr<xds_link> call)
    : ip(std::move(address)), port(from_port), link(std::move(call)) {}

  /// Passes a request to the actor. It replaces a waiting one of its type, so that no client can
  /// fill a mailbox.
  void request(const std::string& type_url, xds_request x);
  std::map<std::string, xds_request> take_requests();

  /// `ip:port`
  std::string address() const;

  const std::string ip;
  const std::uint16_t port;
  const std::weak_ptr<xds_link> link;
  /// Set by `xds_table::add`.
  std::uint64_t id = 0;
  cell<xds_stream_actor> actor;
  cell<xds_node> node;
  /// Its first request for clusters named a version, which it has from an earlier stream.
  std::atomic<bool> has_earlier_clusters{false};
  /// The last response that the client has rejected, and why.
  cell<std::string> rejection;

private:
  std::mutex lock_;
  std::map<std::string, xds_request> requests_;
};

using xds_client_ptr = std::shared_ptr<xds_client>;

/// The xDS streams of a node. Thread-safe.
class xds_table {
public:
  /// @returns false if there are `max` streams already
  bool add(const xds_client_ptr& x, std::size_t max);
  void remove(std::uint64_t id);

  /// Null if there is none.
  xds_client_ptr find(std::uint64_t id) const;
  std::vector<xds_client_ptr> all() const;
  std::size_t size() const;

  // The streams that subscribe to each service, for operators. Only the `xds_catalog` changes
  // them. A null service means all services with a host name.
  void follow(const service_ref& service, std::uint64_t id);
  void unfollow(const service_ref& service, std::uint64_t id);
  void unfollow_all();
  std::vector<xds_client_ptr> followers(const service_ref& service) const;

private:
  mutable std::mutex lock_;
  std::uint64_t last_id_ = 0;
  std::map<std::uint64_t, xds_client_ptr> streams_;
  /// A stream may follow a service under several names.
  std::map<service_ref, std::multiset<std::uint64_t>> followers_;
};

} // namespace nacre
