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
  return std::ranges::any_of(all, [&](auto x) { return std::ranges::contains(others, x); });
}

} // namespace

found_configs find_configs(const http_call& c, std::size_t limit) {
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
  auto space = named_config(c).namespace_id;
  auto is_wanted = [&, reads_all = may_read_all_resources(c, space)](const config_entry& entry) {
    auto& x = entry.formal;
    return x && matches(entry.key.data_id, data_id, has_patterns)
           && matches(entry.key.group, group, has_patterns)
           && (app.empty() || matches(x.detail("appName"), app, has_patterns))
           && (tags.empty() || has_any(x.detail("config_tags"), tags))
           && (types.empty() || has_any(x.type(), types))
           && (reads_all || !lacks_ai_permission(c, entry.key, access_action::read))
           && (content.empty() || matches_wildcards(content_of(c, x), content));
  };
  auto& table = c.context().configs.table;
  auto is_name = [&](std::string_view x) {
    return !x.empty() && !(has_patterns && x.contains('*'));
  };
  if (!is_name(data_id) || !is_name(group))
    return first_configs(*table.unsorted(space), is_wanted, is_created_earlier, limit);
  auto one = table.find({space, std::string(group), std::string(data_id)});
  return one && is_wanted(*one) ? found_configs{{one}, 1} : found_configs{};
}

} // namespace nacre
