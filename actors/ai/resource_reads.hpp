#pragma once

#include <memory>
#include <string_view>
#include <vector>

#include "actors/ai/ai_store.hpp"
#include "protocol/ai/resource.hpp"

/// Reads prompts, skills and AgentSpecs. The functions throw `error`, `not_in_memory` and
/// `missing_content`. Any thread.
namespace nacre::ai {

using resource_ptr = std::shared_ptr<const resource>;

/// Null if the configuration is no resource.
resource_ptr resource_of(node_context& node, const config_entry& entry,
                         patience how = patience::disk);

resource_ptr required_resource(node_context& node, const resource_name& name,
                               patience how = patience::disk);

/// A row of a list. Call `resource_of` only for the rows that are on the requested page.
struct listed_resource {
  config_entry_ptr entry;
  /// A partial copy for filtering and sorting. It has the name, the tags, `is_enabled`, the time of
  /// the last change, and the latest version with its description.
  resource_ptr outline;
};

/// The most recently changed one first.
std::vector<listed_resource> all_resources(node_context& node, const std::string& namespace_id,
                                           resource_kind kind);

/// A version whose content has not been read yet.
struct found_version {
  resource_ptr of;
  const resource_version* about = nullptr;
  config_entry_ptr entry;

  /// Differs between versions, even if they have the same content.
  const std::string& md5() const { return entry->formal.md5; }
  stored_object_ptr content(node_context& node, patience how = patience::disk) const;
};

/// A version in any state.
found_version required_version(node_context& node, const resource_name& name,
                               std::string_view version);

/// The version that clients get: this one, else the one with the label, else the latest.
found_version version_for_clients(node_context& node, const resource_name& name,
                                  std::string_view version, std::string_view label,
                                  patience how = patience::disk);

error no_resource(const resource_name& name);
error no_version(const resource_name& name, std::string_view version);

} // namespace nacre::ai
