#include "actors/ai/ai_store.hpp"

#include <algorithm>
#include <ctime>
#include <set>

#include <fmt/chrono.h>

#include "actors/configs/read_config.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

error too_large_error(std::string_view what, std::string_view remedy) {
  return {400, result_code::parameter_validate_error,
          std::string(what) + " would have more than " + std::to_string(repeated_bytes_max)
            + " bytes: " + std::string(remedy)};
}

stored_object_ptr read_object(node_context& node, const config_key& key, patience how) {
  auto entry = node.configs.table.find(key);
  return entry && entry->formal ? read_object(node, *entry, how) : nullptr;
}

stored_object_ptr read_object(node_context& node, const config_entry& entry, patience how) {
  auto text = recent_content(node, entry.formal);
  constexpr std::size_t quickly_parsed_bytes = 256 * 1024;
  if (how == patience::none && (!text || text->size() > quickly_parsed_bytes))
    throw not_in_memory();
  if (!text)
    text = required_content(node, entry.formal);
  auto stored = std::make_unique<const stored_object>(std::move(text));
  // Answers contain these texts as they are.
  return stored->root().is_object() ? std::move(stored) : nullptr;
}

stored_object_ptr for_sdks(stored_object_ptr x, std::string_view type) {
  auto text = x ? with_declared_types(x->root(), type).text : std::string();
  if (!x || text == *x->text)
    return x;
  return std::make_unique<const stored_object>(
    std::make_shared<const std::string>(std::move(text)));
}

std::string name_in_content(node_context& node, const config_entry& list, patience how) {
  if (!list.formal)
    return {};
  if (auto known = node.configs.ai_names.find(list.formal.md5))
    return *known;
  if (how == patience::none) // a search may need many lists
    throw not_in_memory();
  const stored_object stored(required_content(node, list.formal));
  auto name = stored.root()["name"].as_text();
  if (utf16_length(name) > ai_name_chars_max)
    name.clear();
  node.configs.ai_names.keep(list.formal.md5, std::make_shared<const std::string>(name),
                             name.size());
  return name;
}

std::vector<json_value> listed_versions(const json_value& list) {
  std::set<std::string> seen;
  std::vector<json_value> all;
  for (auto& x : list["versionDetails"].elements())
    if (seen.insert(x["version"].as_text()).second)
      all.push_back(x);
  return all;
}

error check_permission(const node_context& node, const author& by, const access_request& x) {
  if (by.observe)
    by.observe(x);
  if (by.identity.empty() || is_allowed(node.access.table.find(by.identity), x))
    return {};
  std::string what = x.needed.what == protection::kind::naming
                       ? "the service " + std::string(x.group) + "@@" + std::string(x.name)
                       : '`' + std::string(x.name) + '`';
  return {403, result_code::access_denied,
          "the user may not " + std::string(x.action == access_action::read ? "read " : "change ")
            + what};
}

std::vector<config_entry_ptr> entries_of(const node_context& node, const std::string& namespace_id,
                                         std::string_view group) {
  std::vector<config_entry_ptr> all;
  node.configs.table.for_each_from({namespace_id, std::string(group), ""}, [&](auto& x) {
    bool belongs = x->key.namespace_id == namespace_id && x->key.group == group;
    if (belongs)
      all.push_back(x);
    return belongs;
  });
  return all;
}

std::expected<page, error> read_page(node_context& node, const page_query& x,
                                     std::string_view group, std::string_view type,
                                     std::string_view (*name_of)(const config_entry&),
                                     const std::function<std::string(const json_value&)>& item_of) {
  std::vector<std::pair<std::string, config_key>> all;
  for (auto& entry : entries_of(node, x.namespace_id, group)) {
    std::string name(name_of(*entry));
    if (name.empty())
      name = name_in_content(node, *entry);
    if (x.name.empty() || name == x.name || (x.is_part && name.contains(x.name)))
      all.emplace_back(std::move(name), entry->key);
  }
  std::ranges::sort(all);
  page found{{}, all.size()};
  std::size_t bytes = 0;
  for (auto i = x.offset; i < std::min(all.size(), x.offset + x.limit); ++i) {
    if (auto stored = for_sdks(read_object(node, all[i].second), type))
      bytes += found.items.emplace_back(item_of(stored->root())).size();
    if (bytes > repeated_bytes_max)
      return std::unexpected(too_large_error("the page", "use a smaller pageSize"));
  }
  return found;
}

std::string service_name_of(std::string_view name, std::string_view version) {
  // Otherwise, `a` with the version `b::1` would have the service of `a::b` with `1`.
  bool is_ambiguous = version.starts_with(':') || version.contains("::");
  return std::string(name) + "::" + (is_ambiguous ? url_encoded(version) : std::string(version));
}

std::string id_for(std::string_view namespace_id, std::string_view name) {
  auto hex = hex_md5(std::string(namespace_id) + "@@" + std::string(name));
  hex[12] = '3'; // the version of UUIDs that follow from a name
  hex[16] = "89ab"[hex[16] & 3];
  return hex.substr(0, 8) + '-' + hex.substr(8, 4) + '-' + hex.substr(12, 4) + '-'
         + hex.substr(16, 4) + '-' + hex.substr(20);
}

std::string time_text(const node_context& node, milliseconds ago) {
  auto now = static_cast<std::time_t>(to_ms(node.clock.wall() - ago) / 1000);
  return fmt::format("{:%FT%TZ}", fmt::gmtime(now));
}

std::vector<instance> usable_instances(const node_context& node, const service_key_view& service) {
  std::vector<instance> all;
  if (auto view = node.naming.directory.find(service))
    for (auto& x : view->select_for_callers({.clusters = {}, .healthy_only = true}).instances)
      all.push_back(std::move(x.effective));
  std::ranges::sort(all, [](const instance& a, const instance& b) {
    return std::pair(a.ip.view(), a.port) < std::pair(b.ip.view(), b.port);
  });
  return all;
}

} // namespace nacre::ai
