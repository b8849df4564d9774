#pragma once

#include <cstdint>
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

/// Makes a group a mirror, or ends that if the home is `this_site`.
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

/// The index is part of the format on the disk, so add new changes at the end.
using change = std::variant<put_site, remove_site, put_min, remove_min, evacuate, end_evacuation,
                            put_home, forget_former_home>;

/// The inputs of a change, other than the settings.
struct change_context {
  const config_state& configs;
  const review_state& reviews;
  const std::string& by;
  std::int64_t at_ms = 0;
  /// The position of the change in the log.
  std::uint64_t index = 0;
};

/// Applies `x`, or changes nothing and returns the error.
std::optional<std::string> apply(site_state& state, mirror_state& mirrors, const change& x,
                                 const change_context& context);

/// Why the group can't become a mirror now. Nothing if it can.
/// @param entries all configurations of the group
std::optional<std::string> hindrance_to_mirror(const config_group& group,
                                               const std::vector<config_entry_ptr>& entries,
                                               const review_state& reviews);

std::string no_such_site(std::string_view name);

} // namespace nacre::sites
