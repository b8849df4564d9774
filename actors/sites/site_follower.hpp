#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/sites/service_poll.hpp"

namespace nacre {

/// State of `site_follower`: has a `service_poll` for each followed site, and publishes their
/// states. A restarted actor reads all lists again; until then, the `site_table` stays as it is.
struct site_follower_state : actor_state {
  static constexpr const char* name = "site-follower";
  /// An answer can have tens of thousands of instances.
  static constexpr bool has_own_thread = true;

  explicit site_follower_state(site_follower_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(const sites_changed& msg);
  void on(const site_answered& msg);
  void on(const site_changes_finished&) {}
  void on(const timer_fired& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  void run();
  void publish_view();
  /// Lets a starting node serve clients once it has waited long enough for the sites.
  void end_loading(steady_time now);

  site_follower_actor::pointer self;
  node_context_ptr context;
  std::shared_ptr<const site_state> settings;
  std::map<std::string, std::unique_ptr<service_poll>> polls;
  std::uint64_t last_client = 0;
  bool has_ended_loading = false;
  alarm timer;
};

site_follower_actor::behavior_type
site_follower(site_follower_actor::stateful_pointer<site_follower_state> self,
              node_context_ptr context, start_info_ptr origin);

} // namespace nacre
