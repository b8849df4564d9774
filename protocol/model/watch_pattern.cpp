#include "protocol/model/watch_pattern.hpp"

#include <algorithm>

#include "protocol/ai/resource.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

bool matches_item(std::string_view pattern, std::string_view text) {
  bool open_begin = pattern.starts_with('*');
  bool open_end = pattern.size() > 1 && pattern.ends_with('*');
  if (pattern == "*")
    return true;
  auto core = pattern.substr(open_begin ? 1 : 0);
  if (open_end)
    core.remove_suffix(1);
  if (open_begin && open_end)
    return text.contains(core);
  return open_begin ? text.ends_with(core) : open_end ? text.starts_with(core) : text == core;
}

} // namespace

std::string_view fixed_begin(std::string_view item) {
  if (item.starts_with('*'))
    return {};
  if (item.ends_with('*'))
    item.remove_suffix(1);
  return item;
}

bool watch_pattern::matches(const service_key_view& key) const {
  // These groups need a permission of their own, which is only checked for a group without `*`.
  if (kind == watch_kind::configs && key.group != group && ai::is_resource_group(key.group))
    return false;
  return key.namespace_id == namespace_id && matches_item(group, key.group)
         && matches_item(name, key.name);
}

std::string watch_pattern::text_of(const service_key_view& key) const {
  if (kind == watch_kind::configs)
    return group_key(key.name, key.group, tenant);
  return std::string(key.namespace_id).append("@@").append(key.grouped_name());
}

service_key_view parse_watched_service(std::string_view text) {
  auto take_part = [&] {
    auto part = text.substr(0, text.find("@@"));
    text.remove_prefix(std::min(part.size() + 2, text.size()));
    return part;
  };
  return {take_part(), take_part(), text};
}

std::optional<watch_pattern> parse_watch_pattern(std::string_view text, watch_kind kind) {
  auto first = text.find(">>");
  auto second = first == text.npos ? text.npos : text.find(">>", first + 2);
  if (second == text.npos || text.find(">>", second + 2) != text.npos)
    return std::nullopt;
  watch_pattern x{std::string(text.substr(0, first)),
                  std::string(text.substr(first + 2, second - first - 2)),
                  std::string(text.substr(second + 2)), kind};
  if (is_blank(x.namespace_id) || is_blank(x.group) || is_blank(x.name))
    return std::nullopt;
  x.tenant = x.namespace_id;
  if (kind == watch_kind::configs)
    x.namespace_id = normal_namespace(x.tenant);
  return x;
}

} // namespace nacre
