#pragma once

#include <map>
#include <optional>
#include <string>

#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "protocol/discovery/xds_resources.hpp"

namespace nacre {

/// State of `xds_stream`: the "state of the world" protocol for one call. At most one response of
/// each type waits to be sent. After that, the client gets the newest state.
struct xds_stream_state : actor_state, numerous_tag {
  static constexpr const char* name = "xds-stream";

  explicit xds_stream_state(xds_stream_actor::pointer me) : self(me) {}

  void start(node_context_ptr context, xds_client_ptr client);

  void on(const xds_requested&);
  void on(const xds_changed& msg);
  void on(const xds_writable& msg);
  void on(const xds_catalog_restarted&);
  void on(const xds_call_ended&) { self->quit(); }

  std::string key() const { return key_of(*client); }
  static std::string key_of(const xds_client& x);
  std::string summary() const;
  void details(json_writer& out) const;

private:
  struct subscription {
    xds_kind kind = xds_kind::other;
    xds_names names;
    bool wants_all = false;
    /// The client needs a response even if no content has changed.
    bool is_due = false;
    /// The last response waits to be sent.
    bool is_sending = false;
    /// The list of all services in the last response.
    xds_content_ptr sent_list;
  };

  void subscribe(const std::string& type_url, xds_request request);
  void forget_endpoints_except(const xds_names& names);
  /// Reports the subscriptions to the catalog, once it has responded to the last report.
  void update_watch();
  void respond();
  void respond_with_endpoints(const std::string& type_url, subscription& x);
  void respond_with_all(const std::string& type_url, subscription& x);
  /// Envoy waits for the endpoints of a new cluster, even if it has them for one of its own.
  void repeat_endpoints_of_new_clusters(const xds_content* before, const xds_content& now);
  /// @param resources all, or the start of them if there is a shared part
  /// @returns false if there is no room for the response now
  bool send(const std::string& type_url, subscription& x, const std::string& resources,
            const xds_content_ptr& shared);

  xds_stream_actor::pointer self;
  node_context_ptr context;
  xds_client_ptr client;
  std::optional<address_budget::waiter> waiter;
  /// By type.
  std::map<std::string, subscription> subscriptions;
  /// The subscriptions that this stream reports to the catalog.
  xds_watch watch;
  bool is_watch_outdated = false;
  bool awaits_catalog = false;
  // By name:
  std::map<std::string, xds_content_ptr> unsent_endpoints;
  std::map<std::string, std::uint64_t> sent_hashes;
  // Null until the catalog has sent them:
  xds_content_ptr all_clusters;
  xds_content_ptr service_entries;
  std::uint64_t responses = 0;
};

/// Adds a stream and spawns its actor. Any thread.
/// @returns which limit is reached. Empty if none is
std::string open_xds_stream(caf::actor_system& system, const node_context_ptr& context,
                            const xds_client_ptr& client);

/// Removes a stream whose call is over. Any thread.
void end_xds_stream(node_context& context, const xds_client& client);

} // namespace nacre
