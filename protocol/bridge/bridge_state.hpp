#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <variant>
#include <vector>

#include "protocol/configs/config_entry.hpp"

/// The Nacos clusters with which this cluster exchanges services and configurations, as all nodes
/// store them. Pure, any thread.
namespace nacre {

/// How to reach a Nacos cluster.
struct bridge_link {
  /// Chosen by the operator. Identifies the link in commands and logs.
  std::string name;
  /// `http://10.0.0.1:8848/nacos`, one per Nacos node. `https` also applies to gRPC.
  std::vector<std::string> servers;
  /// Empty if Nacos needs no login.
  std::string username;
  std::string password;
  /// PEM files on each nacre node. Empty: the authorities that the machine trusts, and no
  /// certificate of its own.
  std::string ca_file;
  std::string certificate_file;
  std::string key_file;
  /// Nothing is copied in either direction, and everything stays as it is.
  bool paused = false;

  auto fields() {
    return std::tie(name, servers, username, password, ca_file, certificate_file, key_file, paused);
  }
  friend bool operator==(const bridge_link&, const bridge_link&) = default;
};

/// The configurations of a link that were equal on both sides, with their md5 at that time.
using synced_configs = std::map<config_key, std::string>;

/// Digests of the users, passwords, roles and permissions that both sides have had, sorted.
using synced_users = std::vector<std::uint64_t>;

/// How far the move from one Nacos cluster has come.
struct bridge_progress {
  /// Nacos may be stopped or cleared, so its removals of configurations no longer follow.
  bool is_finished = false;
  synced_users users;

  auto fields() { return std::tie(is_finished, users); }
};

struct bridge_state {
  /// Distinguishes what this cluster publishes in Nacos from the copies of other nacre clusters.
  /// Chosen with the first link.
  std::string mark;
  std::map<std::string, bridge_link, std::less<>> links;
  /// By the name of the link.
  std::map<std::string, synced_configs, std::less<>> synced;
  /// By the name of the link. Snapshots contain it separately.
  std::map<std::string, bridge_progress, std::less<>> progress;
  /// When the last link was removed, in seconds since 1970. Snapshots contain it separately.
  std::int64_t removed_s = 0;

  auto fields() { return std::tie(mark, links, synced); }
  bool empty() const { return links.empty(); }

  /// Whether a token counts that Nacos has issued at this time. Applications that have moved
  /// without a restart still use earlier ones.
  bool accepts_token_of_nacos(std::int64_t issued_s) const {
    return !empty() || removed_s == 0 || issued_s <= removed_s;
  }

  const bridge_progress& progress_of(std::string_view link) const;
};

/// The author of a link's changes, in histories and overrides.
inline std::string user_of_bridge(const std::string& link) { return "bridge " + link; }

namespace bridges {

/// Adds a link, or changes its settings.
struct put_link {
  bridge_link link;
  /// Becomes the mark if there is none.
  std::string mark;

  auto fields() { return std::tie(link, mark); }
};

struct remove_link {
  std::string name;

  auto fields() { return std::tie(name); }
};

struct pause_link {
  std::string name;
  bool paused = false;

  auto fields() { return std::tie(name, paused); }
};

/// Configurations are equal on both sides now, or removed on both.
struct note_synced {
  struct entry {
    config_key key;
    /// Empty if it was removed.
    std::string md5;

    auto fields() { return std::tie(key, md5); }
  };
  std::string link;
  std::vector<entry> configs;

  auto fields() { return std::tie(link, configs); }
};

/// `nacre bridge finish` has taken over everything.
struct note_finished {
  std::string link;

  auto fields() { return std::tie(link); }
};

/// `nacre bridge users` has made its changes.
struct note_users {
  std::string link;
  synced_users users;

  auto fields() { return std::tie(link, users); }
};

/// The index is part of the format on the disk, so add new changes at the end.
using change =
  std::variant<put_link, remove_link, pause_link, note_synced, note_finished, note_users>;

/// Applies `x`, or changes nothing and returns the error.
std::optional<std::string> apply(bridge_state& state, const change& x);

} // namespace bridges

} // namespace nacre
