#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

#include "protocol/review/review_state.hpp"
#include "protocol/sites/site_state.hpp"

/// Changes of the settings of joined sites. They are part of the replicated log. Pure, any thread.
namespace nacre::sites {

/// Adds a site, or replaces its settings.
struct put_site {
  followed_site site;
  /// Its place, counted from 1. With 0, a known site keeps its place and a new one comes last.
  std::uint32_t place = 0;

  auto fields() { return std::tie(site, place); }
};

/// Fails while the site is a home.
struct remove_site {
  std::string name;

  auto fields() { return std::tie(name); }
};

struct put_min {
  min_scope scope;
  min_rule min;

  auto fields() { return std::tie(scope, min); }
};

struct remove_min {
  min_scope scope;

  auto fields() { return std::tie(scope); }
};

struct evacuate {
  std::string site;
  std::string reason{};

  auto fields() { return std::tie(site, reason); }
};

struct end_evacuation {
  std::string site;

  auto fields() { return std::tie(site); }
};

/// Makes a group a mirror, or ends that if the home is `this_site`. As a change of its own, only
/// stored logs have it.
struct put_home {
  config_group group;
  std::string home;
  std::string store{};
  /// That of the group here when the operator saw the differences. Empty accepts any.
  std::string digest{};

  auto fields() { return std::tie(group, home, store, digest); }
};

/// The former home of a group has become a mirror too.
struct forget_former_home {
  config_group group;

  auto fields() { return std::tie(group); }
};

/// The same as `put_home`, also for a whole namespace. Records the evidence for later moves.
struct set_home {
  put_home what;
  /// A group whose home is here becomes `leaving`. Otherwise, the copy replaces its contents.
  bool keeps_changes = false;
  /// The latest `group_past::changed_at` that the sender knew. A group whose home has moved here
  /// since then always keeps its changes.
  std::uint64_t seen_at = std::numeric_limits<std::uint64_t>::max();

  auto fields() { return std::tie(what, keeps_changes, seen_at); }
};

/// What the leader has found by comparing a mirror with its home.
struct advance_mirror {
  config_group group;
  /// `mirror::set_at` before the home was read. Fails if it has changed.
  std::uint64_t set_at = 0;
  /// From `leaving` to `loading`, or from that to `complete`.
  bool ends_stage = false;
  /// For a whole namespace: the groups of the home that have no entry yet.
  std::vector<std::string> new_groups{};

  auto fields() { return std::tie(group, set_at, ends_stage, new_groups); }
};

/// The index is part of the format on the disk, so add new changes at the end.
using change = std::variant<put_site, remove_site, put_min, remove_min, evacuate, end_evacuation,
                            put_home, forget_former_home, set_home, advance_mirror>;

/// Whether `x` changes homes or mirrors, and no settings.
inline bool is_about_homes(const change& x) {
  return std::holds_alternative<put_home>(x) || std::holds_alternative<forget_former_home>(x)
         || std::holds_alternative<set_home>(x) || std::holds_alternative<advance_mirror>(x);
}

/// The inputs of a change, other than the settings.
struct change_context {
  const config_state& configs;
  const review_state& reviews;
  const std::string& by;
  std::int64_t at_ms = 0;
  /// The position of the change in the log.
  std::uint64_t index = 0;
};

/// Applies `x`, or returns the error. Then `mirrors` must be discarded.
std::optional<std::string> apply(site_state& state, mirror_state& mirrors, const change& x,
                                 const change_context& context);

std::string no_such_site(std::string_view name);
std::string too_many(std::size_t max, std::string_view what);

} // namespace nacre::sites
