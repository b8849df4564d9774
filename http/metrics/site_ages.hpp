#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "actors/node_context.hpp"

namespace nacre {

/// How old a node's copy is: the lists of a site, or a mirror.
struct copy_age {
  /// That of the site, or `namespace/group`.
  std::string name;
  milliseconds age{};
  site_freshness state = site_freshness::loading;
  /// Empty if there is none.
  std::string problem{};
  bool is_evacuated = false;

  /// `state`, or `evacuated` instead of `current`.
  std::string_view state_text() const;
  /// The reverse.
  void read_state(std::string_view text);
};

copy_age age_of_site(const site_view& view, const site_status& x, steady_time now);
copy_age age_of_mirror(const mirror_view& view, const config_group& group, steady_time now);

} // namespace nacre
