#pragma once

#include <memory>
#include <optional>
#include <string>

#include "actors/node_context.hpp"
#include "actors/store/config_archive.hpp"
#include "actors/tables/missing_content.hpp"
#include "protocol/configs/visible_config.hpp"
#include "protocol/nacos/message_body.hpp"

/// Reads contents and history for queries, which include all changes that were confirmed. Any
/// thread.
namespace nacre {

/// The content of a version, if it is in memory. Never waits.
std::shared_ptr<const std::string> recent_content(node_context& node,
                                                  const config_version& version);

/// The same, otherwise reads it from the disk. Null if it is missing or damaged there. That is
/// never an empty content or a missing configuration, but an error: the node then fetches the
/// content.
std::shared_ptr<const std::string> read_content(node_context& node, const config_version& version);

/// Like `read_content`, but never null. @throws missing_content
std::shared_ptr<const std::string> required_content(node_context& node,
                                                    const config_version& version);

/// The content of a version for an answer, if that needs neither the disk nor much work. All
/// answers share a long content.
std::optional<message_body> ready_content(node_context& node, const config_version& version,
                                          content_form form);

/// The same, otherwise reads and compresses it. Nothing if `read_content` would return null.
std::optional<message_body> prepare_content(node_context& node, const config_version& version,
                                            content_form form);

/// The history of all configurations, with the changes that are not on the disk yet. Reads from the
/// disk. The functions are those of `config_archive`.
class visible_history {
public:
  explicit visible_history(const node_context& node) : node_(node) {}

  config_history history(const config_key& key, std::size_t offset, std::size_t limit) const;
  std::optional<config_event> event(std::uint64_t number) const;
  changed_namespaces latest(std::size_t limit) const;

private:
  const node_context& node_;
};

/// The answer to clients while a content is missing. They use their own copy until it is there.
inline constexpr std::string_view content_is_missing =
  "requested file is being modified, please try later.";

} // namespace nacre
