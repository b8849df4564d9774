#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "actors/base/refusal_counter.hpp"
#include "actors/base/site_network.hpp"
#include "actors/interfaces.hpp"
#include "actors/runtime/cell.hpp"
#include "actors/tables/group_listings.hpp"
#include "actors/tables/site_table.hpp"

namespace nacre {

/// How a mirror compares with its home, as this node sees it.
struct mirror_status {
  /// When it last equalled its home. At first, when this node began to compare them.
  steady_time equal_at{};
  /// The home has answered at least once.
  bool is_compared = false;
  std::size_t different = 0;
  /// The home is not the cluster that the operator has chosen.
  bool has_other_store = false;
  /// Why nothing, or not everything, is copied.
  std::string problem{};
  /// Its first copy is not complete.
  bool is_loading = false;
  /// The home can't deliver a content.
  bool lacks_content = false;
};

/// A site that has taken over a group whose home is still here.
struct newer_home {
  std::string site;
  std::string store;
};

/// Immutable once it is shared.
struct mirror_view {
  std::map<config_group, mirror_status> groups;
  /// By the name of the site.
  std::map<std::string, std::string, std::less<>> dubbo_problems;
  std::map<config_group, newer_home> newer_homes;
};

/// Other sites that this one follows, or that follow it.
struct site_part {
  // Never null. `state_publisher` replaces them.
  cell<std::shared_ptr<const site_state>> settings{std::make_shared<const site_state>()};
  cell<std::shared_ptr<const mirror_state>> mirrors{std::make_shared<const mirror_state>()};

  site_table table;
  /// Never null. `config_mirror` replaces it.
  cell<std::shared_ptr<const mirror_view>> copies{std::make_shared<const mirror_view>()};
  group_listings listings;
  /// The node is starting, and waits for the lists of followed sites.
  std::atomic<bool> is_loading{false};
  refusal_counter refused_lists;

  /// Why this configuration can't be changed at this site. Nothing if it can.
  std::optional<std::string> refusal_of(const config_key& key) const;

  /// Null in tests without a network. Then nothing is read.
  std::shared_ptr<site_network> network;
  cell<site_follower_actor> follower;
  cell<config_mirror_actor> config_mirror;
};

} // namespace nacre
