#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "protocol/configs/config_entry.hpp"
#include "protocol/model/service_key.hpp"

/// What a cluster stores about other sites. Pure, any thread.
namespace nacre {

/// Stands for the own site wherever a command names one.
inline constexpr std::string_view this_site = "here";

/// Why a site can't have this name. Empty if it can.
std::string site_name_problem(std::string_view name);

/// The user as whom another site reads here, and under whose name its copies are stored.
inline std::string user_of_site(const std::string& site) { return "site-" + site; }

/// Another site that this one reads from.
struct followed_site {
  /// Chosen by the operator. Only this site knows it.
  std::string name;
  /// `https://10.1.0.1:8848`, one per node.
  std::vector<std::string> servers;
  /// Empty if the site needs no login.
  std::string username{};
  std::string password{};
  /// PEM files on each node, as for a bridge.
  std::string ca_file{};
  std::string certificate_file{};
  std::string key_file{};
  /// The followed services, as texts of `watch_pattern`. Without any, the site is only a home.
  std::vector<std::string> patterns{};
  /// The addresses that are kept: a `network_list`, or `any`.
  std::string networks{};
  /// Copy what Dubbo's discovery by application needs.
  bool dubbo = false;

  auto fields() {
    return std::tie(name, servers, username, password, ca_file, certificate_file, key_file,
                    patterns, networks, dubbo);
  }
  friend bool operator==(const followed_site&, const followed_site&) = default;
};

/// Below this number of usable instances, callers also get those of other sites.
struct min_rule {
  std::uint32_t value = 1;
  bool is_percent = false;

  auto fields() { return std::tie(value, is_percent); }
  friend bool operator==(const min_rule&, const min_rule&) = default;

  /// @param total the usable instances of all preferred sources
  std::uint32_t needed_of(std::uint32_t total) const;
  std::string text() const { return std::to_string(value) + (is_percent ? "%" : ""); }
  /// Reads `3` or `30%`.
  static std::optional<min_rule> parse(std::string_view text);
};

/// One service, or a whole namespace if group and name are empty.
struct min_scope {
  std::string namespace_id;
  std::string group{};
  std::string name{};

  auto fields() { return std::tie(namespace_id, group, name); }
  friend auto operator<=>(const min_scope&, const min_scope&) = default;
};

struct evacuation {
  std::string reason;
  std::string by;
  std::int64_t since_ms = 0;

  auto fields() { return std::tie(reason, by, since_ms); }
};

struct site_state {
  /// In the order in which callers get their instances.
  std::vector<followed_site> followed;
  std::map<min_scope, min_rule> minimums;
  /// By the name of the site, which may be `this_site`.
  std::map<std::string, evacuation, std::less<>> evacuations;

  auto fields() { return std::tie(followed, minimums, evacuations); }
  bool empty() const { return followed.empty() && minimums.empty() && evacuations.empty(); }

  /// Null if there is none.
  const followed_site* find(std::string_view name) const;
  min_rule min_of(const service_key_view& service) const;
  bool follows_services() const;
};

/// As the name of a group, it stands for all groups of the namespace, also future ones.
inline constexpr std::string_view all_groups = "*";

/// Whether providers publish in this group when they start. Its namespace's home doesn't apply.
bool is_written_by_providers(std::string_view group);

struct config_group {
  std::string namespace_id;
  std::string group;

  auto fields() { return std::tie(namespace_id, group); }
  friend auto operator<=>(const config_group&, const config_group&) = default;

  /// `namespace/group`. Neither part can contain a slash.
  std::string text() const { return namespace_id + '/' + group; }
  config_key key(std::string data_id = {}) const {
    return {namespace_id, group, std::move(data_id)};
  }
  bool contains(const config_key& x) const {
    return x.namespace_id == namespace_id && x.group == group;
  }
  bool is_whole_namespace() const { return group == all_groups; }
  config_group whole_namespace() const { return {namespace_id, std::string(all_groups)}; }
};

/// The values are part of the format on the disk.
enum class mirror_stage : std::uint8_t {
  complete,
  /// Its first copy is not complete.
  loading,
  /// This site was the home. It copies nothing until the new home has all its changes, and its own
  /// mirrors still read from it.
  leaving,
};

/// A group whose home is another site.
struct mirror {
  std::string home;
  /// The id of the home's Raft group. A home that has lost its disks has another one. Empty once
  /// the home has gone back to older data.
  std::string store;
  /// The position in the log of the last change. Copies that were read before it are refused.
  std::uint64_t counter = 0;
  /// `copy_configs::home_change` of the last copies.
  std::uint64_t home_change = 0;
  // These are stored in the `moves_section`:
  mirror_stage stage = mirror_stage::complete;
  /// The position in the log at which it began to leave or to load. 0 after a `put_home`.
  std::uint64_t set_at = 0;

  auto fields() { return std::tie(home, store, counter, home_change); }
  bool is_leaving() const { return stage == mirror_stage::leaving; }
};

/// `version_hash` by data id.
using version_hashes = std::map<std::string, std::string, std::less<>>;

/// The evidence for later moves of a group that has been a mirror here.
struct group_past {
  /// The `mirror::store` of its former homes, the latest one last.
  std::vector<std::string> stores{};
  /// The position in the log of the last change.
  std::uint64_t changed_at = 0;
  // From the moment at which this site last became its home:
  version_hashes hashes{};
  /// `mirror::home_change`.
  std::uint64_t home_change = 0;
  /// The number of this site's last change of any configuration.
  std::uint64_t own_change = 0;

  auto fields() { return std::tie(stores, changed_at, hashes, home_change, own_change); }
};

/// The parts of `mirror_state` that older snapshots lack.
struct moves_section {
  struct progress {
    mirror_stage stage = mirror_stage::complete;
    std::uint64_t set_at = 0;

    auto fields() { return std::tie(stage, set_at); }
  };
  std::map<config_group, progress> mirrors;
  std::map<config_group, group_past> pasts;
  std::vector<config_group> exceptions;

  auto fields() { return std::tie(mirrors, pasts, exceptions); }
};

/// Part of each text that refuses a change of a mirror.
inline constexpr std::string_view mirror_refusal = " is a copy; publish at ";

/// Former homes count too, because they are polled like mirrors.
inline constexpr std::size_t mirrors_max = 1'000;

struct mirror_state {
  /// A whole namespace has one entry for itself, and gets one for each group that its home has.
  std::map<config_group, mirror> mirrors;
  /// For groups whose home has moved here: the site that may still accept writes.
  std::map<config_group, std::string> former_homes;
  // These are stored in the `moves_section`:
  std::map<config_group, std::shared_ptr<const group_past>> pasts;
  /// The groups whose own setting wins over that of their namespace.
  std::set<config_group> exceptions;

  auto fields() { return std::tie(mirrors, former_homes); }
  bool empty() const { return mirrors.empty() && former_homes.empty(); }
  std::size_t size() const { return mirrors.size() + former_homes.size(); }

  moves_section moves() const;
  void restore(moves_section x);

  /// The entry of exactly this group. Null if there is none.
  const mirror* find(const config_group& x) const;
  /// The same, or else that of its namespace. Null if this site is the home.
  const mirror* setting_of(const config_group& x) const;
  /// Null if the group has never been a mirror here.
  const group_past* past_of(const config_group& x) const;
  /// Whether the home of its namespace applies to a group without an entry.
  bool follows_namespace(const config_group& x) const;
  /// Whether this site is the home, and hasn't itself taken the group over from that site. Never
  /// true for the groups that providers write.
  bool may_be_taken_over(const config_group& x, const std::string& site) const;
  /// Why this configuration can't be changed here. Nothing if it can.
  std::optional<std::string> refusal_of(const config_key& key) const;
};

} // namespace nacre
