#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "protocol/sites/site_state.hpp"

/// A home that starts from an old disk uses the numbers of its lost changes again. So a mirror
/// notes the number of each copy, and asks what the latest one stands for. Pure, any thread.
namespace nacre {

/// Stands for the author's address in a copy. Numbers only count until the home is set again.
/// @param number of the change at the home, as text
std::string source_of_copy(const mirror& known, std::string_view number);

/// Identifies a change without naming its configuration.
std::string change_hash(const config_key& key, const config_version& x);

struct copied_change {
  /// At the home. 0 if there is none.
  std::int64_t number = 0;
  std::string hash{};
};

/// @param entries those of the mirror
copied_change latest_copy(const mirror& known, const std::vector<config_entry_ptr>& entries);

} // namespace nacre
