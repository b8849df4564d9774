#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/xds/service_lists.hpp"

namespace nacre {

/// State of `xds_catalog`. While there are streams, it regularly compares what they watch with the
/// `directory`. So registrations do no work for xDS, and no change can get lost.
struct xds_catalog_state : supervising_state<std::string> {
  static constexpr const char* name = "xds-catalog";

  explicit xds_catalog_state(xds_catalog_actor::pointer me) : supervising_state(me), self(me) {}

  void start(node_context_ptr context);

  void on(const supervise_xds_stream& msg);
  void on(const xds_watch& msg);
  void on(const timer_fired& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  struct stream {
    xds_client_ptr client;
    xds_watch watch;
  };

  struct watched_name {
    std::set<std::uint64_t> streams;
    /// Null if no service has this name.
    service_ref service;
    /// Null until the node knows them, and while the name is disputed.
    xds_content_ptr localities;
  };

  struct encoded_service {
    service_targets_ptr targets;
    xds_content_ptr localities;
  };

  /// A list of all services.
  struct watched_list {
    std::set<std::uint64_t> streams;
    /// Null until the node knows it.
    xds_content_ptr content;
  };

  /// By stream.
  using changes = std::map<std::uint64_t, xds_changed>;

  /// Adds a stream if it is new. @returns null if it has ended
  stream* supervise(std::uint64_t id);
  void on_down(const caf::down_msg& msg);
  void set_watch(stream& x, const xds_watch& next);
  void unwatch_name(const std::string& resource, std::uint64_t id);
  /// Looks up a name again. @returns whether it has new localities
  bool refresh(const std::string& resource, watched_name& x);
  xds_content_ptr localities_of(const service_ref& service, const service_view* view);
  void refresh_names(changes& out);
  /// @param is_sure if false, no service is removed from the lists
  void refresh_lists(changes& out, bool is_sure);

  xds_catalog_actor::pointer self;
  node_context_ptr context;
  alarm timer;
  std::map<std::uint64_t, stream> streams;
  /// The stream of each actor.
  std::map<caf::actor_id, std::uint64_t> stream_of_actor;
  std::map<std::string, watched_name> names;
  std::map<service_ref, encoded_service> encoded;
  watched_list all_clusters;
  watched_list service_entries;
  service_entry_list entries;
  /// The versions of the directory that names and lists show. Nothing if some are missing.
  std::optional<std::uint64_t> names_version;
  std::optional<std::uint64_t> lists_version;
  /// Clients have not got some removals, because the node is in doubt.
  bool has_held_back = false;
  steady_time lists_built = never;
};

xds_catalog_actor::behavior_type
xds_catalog(xds_catalog_actor::stateful_pointer<xds_catalog_state> self, node_context_ptr context,
            start_info_ptr origin);

} // namespace nacre
