#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "actors/bridge/copy_export.hpp"
#include "actors/bridge/missing_lookup.hpp"
#include "actors/bridge/nacos_inventory.hpp"
#include "actors/bridge/offline_instances.hpp"
#include "actors/bridge/outage_checks.hpp"
#include "actors/bridge/regular_comparison.hpp"
#include "actors/bridge/survey.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/runtime/alarm.hpp"

namespace nacre {

/// State of `service_bridge`: exchanges instances with each Nacos cluster that an operator has
/// linked.
struct service_bridge_state : actor_state {
  static constexpr const char* name = "service-bridge";

  explicit service_bridge_state(service_bridge_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(const describe_bridge& msg);
  void on(const accept_removals& msg);
  void on(const compare_now& msg);
  void on(const survey_nacos& msg);
  void on(const bridge_reply auto& msg) { inbox.deliver(msg); }
  void on(const bridge_links_changed& msg);
  void on(const timer_fired& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  struct link {
    link(service_bridge_state& of, bridge_link settings, const std::string& cluster_mark);

    const bridge_link settings;
    const nacos::copy_mark mark;
    nacos_requests requests;
    request_budget budget;
    copy_import from_nacos;
    moved_instances moved;
    copy_export to_nacos;
    outage_checks outages;
    missing_lookup lookup;
    offline_instances offline;
    regular_comparison comparison;
    /// When to read the names of all services again.
    steady_time next_inventory = never;
    reading_pause inventory_pause;
    bool is_reading = false;
    std::string problem;
    /// Those in which Nacos may have services. Empty until its names were read.
    std::vector<std::string> namespaces;
    /// Those that Nacos lists. They come from its database, so services don't wait for them.
    std::optional<std::set<std::string>> created;
    bool is_reading_namespaces = false;
    std::string namespaces_problem;
    /// See `bridge_figures`.
    std::optional<nacos_login> login;
    steady_time next_login_check = never;
  };

  /// Starts and ends links as operators have decided.
  void update_links();
  void check_login(link& x);
  void read_names(link& x, steady_time now);
  void take_inventory(link& x, const nacos_inventory& found, steady_time started);
  void take_namespaces(link& x, const nacos_inventory& found);

  void publish_figures(steady_time now);

  service_bridge_actor::pointer self;
  node_context_ptr context;
  std::shared_ptr<const bridge_state> state;
  bridge_inbox inbox;
  alarm timer;
  std::map<std::string, std::unique_ptr<link>> links;
  std::vector<std::unique_ptr<survey>> surveys;
  steady_time next_figures = never;
};

service_bridge_actor::behavior_type
service_bridge(service_bridge_actor::stateful_pointer<service_bridge_state> self,
               node_context_ptr context, start_info_ptr origin);

} // namespace nacre
