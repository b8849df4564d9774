#include "actors/ai/resource_reads.hpp"

#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

found_version with_entry(node_context& node, const resource_name& name, resource_ptr of,
                         const resource_version& about) {
  auto key = name.key_of(about.version);
  auto entry = node.configs.table.find(key);
  // Mirrors and imports store the parts in any order, and clients drop what they have after a 404.
  if (!entry || !entry->formal || (!about.md5.empty() && about.md5 != entry->formal.md5))
    throw error{503, result_code::server_error,
                "the configuration " + key.text()
                  + " is missing, or has another content. If no import or mirror is copying it, "
                    "restore it from the history"};
  return {std::move(of), &about, std::move(entry)};
}

/// Null if there is none.
const resource_version* labelled_version(const resource& x, resource_kind kind,
                                         std::string_view label) {
  if (label.empty() || label == latest_label)
    return x.latest();
  if (auto known = x.labels.find(label); known != x.labels.end())
    return x.find(known->second);
  return kind == resource_kind::skill ? nullptr : x.latest(); // as in Nacos
}

/// Null if the configuration is no resource.
resource_ptr outline_of(node_context& node, const config_entry& entry) {
  if (!entry.formal)
    return nullptr;
  if (auto known = node.configs.ai_outlines.find(entry.formal.md5))
    return known;
  auto whole = resource_of(node, entry);
  if (!whole)
    return nullptr;
  auto x = std::make_shared<resource>(resource{.name = whole->name,
                                               .biz_tags = whole->biz_tags,
                                               .is_enabled = whole->is_enabled,
                                               .updated_ms = whole->updated_ms});
  auto bytes = x->name.size() + x->biz_tags.size();
  if (const auto* latest = whole->latest()) {
    x->versions.push_back(
      {.version = latest->version, .state = latest->state, .description = latest->description});
    bytes += sizeof(resource_version) + latest->version.size() + latest->description.size();
  }
  node.configs.ai_outlines.keep(entry.formal.md5, x, bytes);
  return x;
}

} // namespace

error no_resource(const resource_name& name) {
  return {404, result_code::resource_not_found,
          std::string(row_of(name.kind).title) + " not found: " + shortened(name.name, 256)};
}

error no_version(const resource_name& name, std::string_view version) {
  return {404, result_code::resource_not_found,
          std::string(row_of(name.kind).title) + " version not found: " + shortened(name.name, 256)
            + (version.empty() ? "" : '@' + shortened(version, 64))};
}

resource_ptr resource_of(node_context& node, const config_entry& entry, patience how) {
  if (!entry.formal)
    return nullptr;
  if (auto known = node.configs.ai_resources.find(entry.formal.md5))
    return known;
  auto stored = read_object(node, entry, how);
  auto parsed = stored ? resource_in(stored->root()) : std::nullopt;
  if (!parsed)
    return nullptr;
  auto x = std::make_shared<const resource>(std::move(*parsed));
  node.configs.ai_resources.keep(entry.formal.md5, x, entry.formal.bytes);
  return x;
}

resource_ptr required_resource(node_context& node, const resource_name& name, patience how) {
  auto entry = node.configs.table.find(name.key());
  auto x = entry ? resource_of(node, *entry, how) : nullptr;
  if (!x || x->name != name.name)
    throw no_resource(name);
  return x;
}

std::vector<listed_resource> all_resources(node_context& node, const std::string& namespace_id,
                                           resource_kind kind) {
  std::vector<listed_resource> all;
  for (auto& entry : entries_of(node, namespace_id, resource_name::group_of(kind)))
    if (auto x = outline_of(node, *entry);
        x && resource_name(kind, namespace_id, x->name).id() == entry->key.data_id)
      all.push_back({std::move(entry), std::move(x)});
  std::ranges::stable_sort(all, std::greater(), [](auto& x) { return x.outline->updated_ms; });
  return all;
}

stored_object_ptr found_version::content(node_context& node, patience how) const {
  auto stored = read_object(node, *entry, how);
  if (!stored)
    throw error{500, result_code::server_error,
                "the configuration " + entry->key.text() + " is not JSON"};
  return stored;
}

found_version required_version(node_context& node, const resource_name& name,
                               std::string_view version) {
  auto x = required_resource(node, name);
  auto* about = x->find(version);
  if (!about)
    throw no_version(name, version);
  return with_entry(node, name, std::move(x), *about);
}

found_version version_for_clients(node_context& node, const resource_name& name,
                                  std::string_view version, std::string_view label, patience how) {
  auto x = required_resource(node, name, how);
  if (!x->is_enabled)
    throw no_resource(name);
  auto* about = version.empty() ? labelled_version(*x, name.kind, label) : x->find(version);
  if (!about || about->state != version_state::online)
    throw no_version(name, about ? about->version : version);
  return with_entry(node, name, std::move(x), *about);
}

} // namespace nacre::ai
