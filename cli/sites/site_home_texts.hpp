#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/text/json_reader.hpp"

namespace nacre::cli {

/// A node's preview of a move, and the texts that `sites home` prints for it.
class home_report {
public:
  /// @param subject the groups as the user has named them, such as `prod/*`
  home_report(std::string text, std::string subject);

  /// The number of data ids in a list such as `lost`, in all groups.
  std::int64_t count(std::string_view list) const;
  /// As in `To be removed here (2): a, b`. Empty if there is none.
  std::string line(std::string_view list, std::string_view title) const;

  std::string effect_of_mirror() const;
  std::string effect_of_home_here() const;
  /// The error, with its remedy, if the move would drop changes. Otherwise empty.
  std::string refusal() const;

  const std::string json;
  const json_answer document;
  std::vector<json_value> groups;

private:
  std::string staying_groups() const;

  const std::string subject_;
};

} // namespace nacre::cli
