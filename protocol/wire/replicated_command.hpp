#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>
#include <variant>
#include <vector>

#include "protocol/access/access_change.hpp"
#include "protocol/bridge/bridge_state.hpp"
#include "protocol/configs/config_change.hpp"
#include "protocol/model/instance.hpp"
#include "protocol/model/override_change.hpp"
#include "protocol/model/service_metadata.hpp"
#include "protocol/review/review_change.hpp"
#include "protocol/sites/site_change.hpp"
#include "protocol/wire/level.hpp"
#include "protocol/wire/unreadable_frame.hpp"

namespace nacre::configs {

/// The archive calls this after reading. Commands and snapshots both contain publishes.
inline void complete(publish& x) {
  if (x.only_if > publish::condition::is_new)
    throw unreadable_frame("unknown condition of a publish");
}

} // namespace nacre::configs

/// The commands in the log of the replicated store. Every node applies them in the same order and
/// must get the same result. So the result may depend only on the command and the state, not on
/// clocks, random numbers or options. Pure, any thread.
namespace nacre::replicated {

/// The release that all members must have before a node proposes a command.
struct needed_level {
  wire_level level = baseline_level;
  /// The error while a member has a lower one.
  std::string_view otherwise;
};

struct service_name {
  std::string namespace_id;
  std::string group;
  std::string name;

  auto fields() { return std::tie(namespace_id, group, name); }
  friend auto operator<=>(const service_name&, const service_name&) = default;

  service_key_view view() const { return {namespace_id, group, name}; }
};

inline service_name name_of(const service_key& x) { return {x.namespace_id, x.group, x.name}; }

/// Changes overrides of instances of one service.
struct put_overrides {
  service_name service;
  std::vector<override_change> changes;

  auto fields() { return std::tie(service, changes); }
};

/// Removes overrides whose instances were removed long ago, unless they have been set again since.
struct expire_overrides {
  struct mark {
    std::string metadata_id;
    /// When the override was set.
    std::int64_t set_ms = 0;

    auto fields() { return std::tie(metadata_id, set_ms); }
  };
  service_name service;
  std::vector<mark> marks;

  auto fields() { return std::tie(service, marks); }
};

/// Creates a service. Fails if it exists.
struct create_service {
  service_name service;
  service_metadata metadata;

  auto fields() { return std::tie(service, metadata); }
};

/// Replaces the settings of a service, except its clusters and its kind.
struct update_service {
  service_name service;
  /// `ephemeral` is used only if nothing is stored about the service yet.
  service_metadata settings;

  auto fields() { return std::tie(service, settings); }
};

/// Replaces the settings of one cluster of a service.
struct put_cluster {
  service_name service;
  /// The kind of the service, used only if nothing is stored about it yet.
  bool ephemeral = false;
  std::string cluster;
  cluster_metadata settings;

  auto fields() { return std::tie(service, ephemeral, cluster, settings); }
};

/// Removes all stored data of a service. Fails if it has persistent instances.
struct remove_service {
  service_name service;

  auto fields() { return std::tie(service); }
};

/// Registers or updates a persistent instance.
struct put_instance {
  service_name service;
  instance what;

  auto fields() { return std::tie(service, what); }
};

/// Removes a persistent instance.
struct remove_instance {
  service_name service;
  std::string ip;
  std::uint16_t port = 0;

  auto fields() { return std::tie(service, ip, port); }
};

/// Changes the health of a persistent instance, after a health check or a request. Has no effect if
/// the instance doesn't exist.
struct set_health {
  service_name service;
  std::string ip;
  std::uint16_t port = 0;
  bool healthy = true;

  auto fields() { return std::tie(service, ip, port, healthy); }
};

struct put_namespace {
  namespace_record record;
  /// True to change an existing namespace, false to create one.
  bool must_exist = false;

  auto fields() { return std::tie(record, must_exist); }
};

struct remove_namespace {
  std::string id;

  auto fields() { return std::tie(id); }
};

struct set_switch {
  std::string entry;
  std::string value;

  auto fields() { return std::tie(entry, value); }
};

/// Changes users, roles or permissions.
struct change_access {
  access::change what;

  auto fields() { return std::tie(what); }
};

/// Changes a configuration.
struct change_config {
  configs::change what;

  auto fields() { return std::tie(what); }
};

/// Changes overrides, and replaces their reason and end.
struct put_limited_overrides {
  put_overrides what;
  override_terms terms;

  auto fields() { return std::tie(what, terms); }
};

/// Changes the links with Nacos clusters.
struct change_bridge {
  bridges::change what;

  auto fields() { return std::tie(what); }
};

/// Changes a draft of a configuration, or the review of a namespace.
struct change_review {
  reviews::change what;

  auto fields() { return std::tie(what); }
};

/// Changes several configurations, and the addresses of their MCP server or agent, or nothing.
struct change_release {
  /// A configuration as the sender has read it.
  struct expected {
    config_key key;
    /// Empty if it doesn't exist.
    std::string md5;

    auto fields() { return std::tie(key, md5); }
  };
  /// Makes this the only instance of a service, without health checks.
  struct put_address {
    service_name service;
    instance what;

    auto fields() { return std::tie(service, what); }
  };
  /// Removes a service with its persistent instances.
  struct remove_address {
    service_name service;
    /// The service in the same group that gets its instances and settings. Empty for none.
    std::string successor{};

    auto fields() { return std::tie(service, successor); }
  };

  /// Fails with `ec::config_conflict` if one of these has changed.
  std::vector<expected> reads;
  /// The list of versions.
  config_key list;
  /// Fails in the same way if another configuration in the group of `list` has this tag.
  std::string unique_tag;
  /// Versions without conditions. Queries see them in this order, after new addresses and
  /// before old ones are removed.
  std::vector<proposal> configs;
  std::vector<put_address> new_addresses;
  std::vector<remove_address> old_addresses;

  auto fields() { return std::tie(reads, list, unique_tag, configs, new_addresses, old_addresses); }
};

/// Changes the settings of joined sites.
struct change_sites {
  sites::change what;

  auto fields() { return std::tie(what); }
};

/// Changes a mirror. Fails with `ec::config_conflict` if it has changed since the versions were
/// read, so that a deposed leader can't bring back old ones.
struct copy_configs {
  config_group group;
  /// `mirror::counter` before the versions were read.
  std::uint64_t counter = 0;
  /// Formal versions without conditions, and removals.
  std::vector<proposal> configs{};
  /// The number of the home's last change of any configuration. If it has decreased, the home runs
  /// on an old copy of its disks, and the mirror stops copying.
  std::uint64_t home_change = 0;

  auto fields() { return std::tie(group, counter, configs, home_change); }
};

/// Records that a new group imports its first data, or lets another run take over. Has no effect
/// once the import is done.
struct begin_import {
  /// See `first_import::run`. 0 keeps the present one.
  std::uint64_t run = 0;

  auto fields() { return std::tie(run); }
};

/// A part of the first import. Fails with `ec::config_conflict` unless `run` is the present one.
struct import_config {
  std::uint64_t run = 0;
  proposal what;

  auto fields() { return std::tie(run, what); }
};

/// Ends the first import, under the same condition. Adds its namespaces and users in the same step,
/// so that an interrupted run leaves none behind.
struct finish_import {
  std::uint64_t run = 0;
  std::vector<namespace_record> namespaces{};
  std::vector<access::change> accounts{};
  /// See `first_import::skipped`.
  std::vector<config_key> skipped{};

  auto fields() { return std::tie(run, namespaces, accounts, skipped); }
};

/// Changes single parts of overrides of one service.
struct change_parts {
  service_name service;
  std::vector<part_change> changes;

  auto fields() { return std::tie(service, changes); }
};

/// Changes the users and permissions of a role in one step.
struct change_role {
  access::role_change what;

  auto fields() { return std::tie(what); }
};

/// The group of the services that releases create for their addresses.
inline constexpr std::string_view release_services_group = "mcp-endpoints";

inline service_metadata settings_for_direct_address(const instance& x) {
  service_metadata settings;
  settings.ephemeral = false;
  settings.clusters[x.cluster_name.str()].checker.type = health_checker::kind::none;
  return settings;
}

/// The index is part of the format on the disk, so add new commands at the end.
using command =
  std::variant<put_overrides, expire_overrides, create_service, update_service, put_cluster,
               remove_service, put_instance, remove_instance, put_namespace, remove_namespace,
               set_switch, set_health, change_access, change_config, put_limited_overrides,
               change_bridge, change_review, change_release, change_sites, copy_configs,
               begin_import, import_config, finish_import, change_parts, change_role>;

/// A command that the previous release doesn't understand has a `static constexpr needed_level
/// needs`.
inline needed_level needs_of(const command& x) {
  return std::visit(
    []<class Command>(const Command&) {
      if constexpr (requires { Command::needs; })
        return Command::needs;
      else
        return needed_level();
    },
    x);
}

/// The version of the rules by which nodes apply requests. Increase it with each change of a
/// result, so that nodes with different releases still get the same state. Use new rules only once
/// all members understand them, and put what the sender wants into a field of the command.
/// - 1: the original rules
/// - 2: changing settings doesn't change the kind of a service with persistent instances, and
///   `pushVersion` replaces only the version of the same SDK
/// - 3: removing a user of LDAP or OIDC ends their logins, and removing the last bridge those of
///   Nacos. Changes of configurations follow `configs::apply_with_details`. The release of a
///   prompt, skill or AgentSpec has passed its review at the sender
inline constexpr std::uint8_t newest_rules = 3;
/// For requests that don't ask for the newest rules, see `propose::wants_new_rules`.
inline constexpr std::uint8_t default_rules = 2;

/// A command with its origin. If it is sent more than once, it is applied only once.
struct request {
  /// A random number that identifies one process run of a node.
  std::uint64_t session = 0;
  /// Counts the requests of the session.
  std::uint64_t number = 0;
  /// All requests with smaller numbers have been answered and won't be repeated.
  std::uint64_t answered_below = 0;
  /// The address of the caller, for operators. Empty if the node itself made the request.
  std::string by;
  /// When the node received the request, by its own wall clock.
  std::int64_t at_ms = 0;
  command what;
  /// The version of the rules by which all nodes apply it. Encoded as the version of the format.
  std::uint8_t rules = default_rules;
  /// See `version_set::allows`. Empty for no condition. Otherwise, it needs the newest rules, and
  /// is encoded after the other fields.
  std::string if_version{};

  auto fields() { return std::tie(session, number, answered_below, by, at_ms, what); }
};

} // namespace nacre::replicated
