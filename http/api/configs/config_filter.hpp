#pragma once

#include <optional>
#include <string>

#include "http/api/configs/config_call.hpp"
#include "protocol/configs/content_search.hpp"

namespace nacre {

/// The filters of nacre's own list of configurations. Only for calls that are marked as slow.
class config_filter {
public:
  explicit config_filter(const http_call& c);

  bool matches(const config_entry& x) const;

  /// The first line with the text, if contents are searched. It may have to be read from the disk.
  std::optional<found_line> line_in(const config_entry& x) const;

private:
  bool has_text_outside_content(const config_entry& x) const;

  node_context& node_;
  const bool has_text_;
  const bool in_content_;
  const content_search text_;
  /// Patterns in lower case. Empty ones match everything, except for `text_pattern_`.
  const std::string text_pattern_;
  const std::string data_id_;
  const std::string group_;
  const std::string application_;
  const std::string tag_;
  const std::string type_;
};

} // namespace nacre
