#include "actors/configs/read_config.hpp"

#include "actors/store/store_disk.hpp"
#include "protocol/text/copy_json.hpp"

namespace nacre {

namespace {

bool is_long(const config_version& version) { return version.bytes >= shared_part::long_bytes; }

std::string in_form(const std::string& content, content_form form) {
  return form == content_form::json ? json_string(content) : content;
}

message_body body_with(shared_part_ptr part) {
  message_body body;
  body.shared = std::move(part);
  return body;
}

} // namespace

std::shared_ptr<const std::string> recent_content(node_context& node,
                                                  const config_version& version) {
  return node.configs.contents.find(version);
}

std::shared_ptr<const std::string> read_content(node_context& node, const config_version& version) {
  if (auto known = recent_content(node, version))
    return known;
  auto read = node.store.disk ? node.store.disk->configs().content(version) : std::nullopt;
  if (!read) {
    node.configs.contents.suspect(version.number);
    return nullptr;
  }
  auto content = std::make_shared<const std::string>(std::move(*read));
  node.configs.contents.add(version, content);
  return content;
}

std::shared_ptr<const std::string> required_content(node_context& node,
                                                    const config_version& version) {
  auto content = read_content(node, version);
  if (!content)
    throw missing_content();
  return content;
}

std::optional<message_body> ready_content(node_context& node, const config_version& version,
                                          content_form form) {
  if (is_long(version)) {
    if (auto part = node.configs.contents.find(version, form))
      return body_with(std::move(part));
  } else if (auto content = recent_content(node, version)) {
    return in_form(*content, form);
  }
  return std::nullopt;
}

std::optional<message_body> prepare_content(node_context& node, const config_version& version,
                                            content_form form) {
  if (auto ready = ready_content(node, version, form))
    return ready;
  auto content = read_content(node, version);
  if (!content)
    return std::nullopt;
  if (!is_long(version))
    return in_form(*content, form);
  auto part = std::make_shared<const shared_part>(make_shared_part(in_form(*content, form)));
  node.configs.contents.add(version, content); // it may not be on the disk yet
  node.configs.contents.add(version, form, part);
  return body_with(std::move(part));
}

// Changes move from memory to the disk, so looking at the disk last can't miss any.

config_history visible_history::history(const config_key& key, std::size_t offset,
                                        std::size_t limit) const {
  auto unwritten = node_.configs.contents.unwritten_events(key);
  return node_.store.disk ? node_.store.disk->configs().history(key, offset, limit, unwritten)
                          : config_history();
}

changed_namespaces visible_history::latest(std::size_t limit) const {
  auto unwritten = node_.configs.contents.latest_unwritten(UINT64_MAX, limit);
  if (node_.store.disk)
    return node_.store.disk->configs().latest(limit, unwritten);
  changed_namespaces changes;
  for (auto& x : unwritten)
    changes.emplace(x.number, x.key.namespace_id);
  return changes;
}

std::optional<config_event> visible_history::event(std::uint64_t number) const {
  auto unwritten = node_.configs.contents.unwritten_event(number);
  return unwritten || !node_.store.disk ? unwritten : node_.store.disk->configs().event(number);
}

} // namespace nacre
