#include "http/api/configs/config_filter.hpp"

#include <algorithm>

#include "protocol/access/resource_pattern.hpp"
#include "protocol/text/letters.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// A text without `*` matches all values that contain it.
std::string filter_pattern(const http_call& c, std::string_view parameter) {
  auto text = folded_case(c.search_text(c.optional(parameter)));
  return text.empty() || text.contains('*') ? text : '*' + text + '*';
}

bool passes_filter(std::string_view value, const std::string& pattern) {
  return pattern.empty() || matches_wildcards(folded_case(value), pattern);
}

} // namespace

config_filter::config_filter(const http_call& c)
  : node_(c.context()),
    has_text_(!c.optional("text").empty()),
    in_content_(has_text_ && c.flag("inContent", false)),
    text_(in_content_ ? c.search_text(c.optional("text"), http_call::searched_content_bytes_max)
                      : c.search_text(c.optional("text"))),
    text_pattern_(!c.optional("text").contains('*') ? "" : folded_case(c.optional("text"))),
    data_id_(filter_pattern(c, "dataId")),
    group_(filter_pattern(c, "groupName")),
    application_(filter_pattern(c, "appName")),
    tag_(filter_pattern(c, "tag")),
    type_(folded_case(c.search_text(c.optional("type")))) {}

bool config_filter::matches(const config_entry& x) const {
  auto has_tag = [&](auto tag) { return passes_filter(trim(tag), tag_); };
  return passes_filter(x.key.data_id, data_id_) && passes_filter(x.key.group, group_)
         && (application_.empty() || passes_filter(x.formal.detail("appName"), application_))
         && (type_.empty() || passes_filter(x.formal.type(), type_))
         && (tag_.empty()
             || std::ranges::any_of(split(x.formal.detail("config_tags"), ','), has_tag))
         && (!has_text_ || has_text_outside_content(x) || line_in(x));
}

std::optional<found_line> config_filter::line_in(const config_entry& x) const {
  return in_content_ && x.formal ? text_.line_in(*required_content(node_, x.formal)) : std::nullopt;
}

bool config_filter::has_text_outside_content(const config_entry& x) const {
  auto has_text = [&](const char* detail) { return text_.is_in(x.formal.detail(detail)); };
  return text_.is_in(x.key.group + "@@" + x.key.data_id)
         || (!text_pattern_.empty() && passes_filter(x.key.data_id, text_pattern_))
         || (in_content_ && (has_text("desc") || has_text("config_tags") || has_text("appName")));
}

} // namespace nacre
