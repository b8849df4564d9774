#include "http/api/configs/config_search.hpp"

#include <algorithm>

#include "protocol/access/resource_pattern.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

bool matches(std::string_view text, std::string_view wanted, bool is_pattern) {
  return wanted.empty() || (is_pattern ? matches_wildcards(text, wanted) : text == wanted);
}

/// Whether one of the elements of `wanted` is in `text`. Both are lists with commas.
bool has_any(std::string_view text, std::string_view wanted) {
  auto others = split(wanted, ',');
  auto all = split(text, ',');
  return wanted.empty() || std::any_of(all.begin(), all.end(), [&](auto x) {
           return std::find(others.begin(), others.end(), x) != others.end();
         });
}

} // namespace

std::vector<config_entry_ptr> find_configs(const http_call& c) {
  ++c.context().configs.searches;
  auto mode = c.optional("search");
  // Only an explicit search for patterns may contain a `*`.
  if (mode != "blur")
    check_names_of(c, named_config(c));
  bool has_patterns = mode != "accurate";
  auto data_id = c.search_text(c.optional("dataId"));
  auto group = c.search_text(c.first_of({"group", "groupName"}, ""));
  auto app = c.search_text(c.optional("appName"));
  auto tags = c.search_text(c.first_of({"config_tags", "configTags"}, ""));
  auto types = c.search_text(c.first_of({"types", "type"}, ""));
  auto content = c.search_text(c.first_of({"config_detail", "configDetail"}, ""),
                               http_call::searched_content_bytes_max);
  return c.context().configs.table.all(named_config(c).namespace_id, [&](auto& entry) {
    auto& x = entry->formal;
    return x && matches(entry->key.data_id, data_id, has_patterns)
           && matches(entry->key.group, group, has_patterns)
           && matches(x.detail("appName"), app, has_patterns)
           && has_any(x.detail("config_tags"), tags) && has_any(x.type(), types)
           && !lacks_ai_permission(c, entry->key, access_action::read)
           && (content.empty() || matches_wildcards(content_of(c, x), content));
  });
}

} // namespace nacre
