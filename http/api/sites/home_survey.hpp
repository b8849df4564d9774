#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "actors/node_context.hpp"
#include "protocol/sites/move_evidence.hpp"

/// Compares groups with those of another site, once. Any thread.
namespace nacre {

/// Some data ids, and the number of all.
struct listed_data_ids {
  listed_data_ids() = default;
  explicit listed_data_ids(std::vector<std::string> all);

  std::size_t count = 0;
  std::vector<std::string> first;
};

struct group_comparison {
  /// Why the site has not answered for this group. Then the other fields are empty.
  std::string problem{};
  std::string store{};
  other_role role{};
  /// That of the group here.
  std::string digest{};
  std::size_t configs_here = 0;
  std::size_t configs_there = 0;
  listed_data_ids only_there{};
  listed_data_ids different{};
  listed_data_ids only_here{};
  /// See `lost_changes`. Empty unless both sites have data of their own.
  listed_data_ids lost{};

  bool is_equal() const { return only_there.count + different.count + only_here.count == 0; }
};

using group_comparisons = std::map<config_group, group_comparison>;

/// Fills in `found`, and then completes `done`. A silent site costs one timeout.
/// @param found has the groups to compare. For a whole namespace, it also gets the `new_groups`
void survey_groups(const node_context_ptr& node, const followed_site& site,
                   std::shared_ptr<const mirror_state> homes,
                   std::shared_ptr<group_comparisons> found, ticket_ptr done);

} // namespace nacre
