#pragma once

#include <string>
#include <string_view>

#include "protocol/configs/config_entry.hpp"
#include "protocol/model/naming_rules.hpp"

/// Rules for requests about configurations (Nacos `ParamUtils`). Pure, any thread.
namespace nacre {

/// Clients write the public namespace as an empty text, `public` or `null`.
std::string normal_namespace(std::string_view text);

/// Returns Nacos' error text if a new namespace can't have this id or name.
complaint check_namespace(std::string_view id, std::string_view name);

/// Longer descriptions are cut off.
inline constexpr std::size_t namespace_description_bytes_max = 1024;

/// The longest name of an author that is stored.
inline constexpr std::size_t author_bytes_max = 128;

/// The longest name of an MCP server or an agent.
inline constexpr std::size_t ai_name_chars_max = 256;

/// Why an entry of a rollout in the history can't be undone or restored.
inline constexpr std::string_view no_rollback_of_rollouts =
  "this change belongs to a rollout. To go back, stop the rollout with nacre rollouts stop, or "
  "undo the change that has published it";

/// Checks the parts of a key that are not empty, in the same way as for services.
complaint check_config_names(std::string_view namespace_id, std::string_view group,
                             std::string_view data_id, const param_check& checks);

/// Checks a key that must be complete. Allows letters of all scripts, because
/// `nacos.core.param.check.enabled` only concerns `check_config_names`.
complaint check_config_key(const config_key& x);

/// Checks the size of everything that a publish contains besides key and content.
/// @param group of the configuration. Those of the AI registry allow longer names
complaint check_config_details(std::string_view group, const config_details& x);
complaint check_config_tag(std::string_view tag);

/// The names in `config_details` that a version inherits from the previous one.
inline constexpr const char* detail_names[] = {"type", "appName", "desc",  "config_tags",
                                               "use",  "effect",  "schema"};

/// `x` with empty values for all details that it lacks, so that a publish removes those that the
/// previous version has. Without the message, which belongs to one publish.
config_details with_all_details(config_details x);

/// `dataId+group+tenant`, or without an empty tenant (Nacos `GroupKey2`).
std::string group_key(std::string_view data_id, std::string_view group, std::string_view tenant);

/// The gray version that a request to remove one means: the version for this tag if it exists.
/// Otherwise, `beta` and `tag_blue` are names of versions.
/// @param entry may be null
std::string gray_name(std::string_view tag, const config_entry* entry);

/// The md5 of the gray version, or of the formal one if `gray` is empty. Empty if there is none.
/// @param entry may be null
std::string md5_of_version(const config_entry* entry, std::string_view gray);

/// One of the types that Nacos knows. Others become `text`.
std::string known_type(std::string_view type);

/// The type that fits to the extension of a data id, in upper or lower case.
std::string type_by_name(std::string_view data_id);

} // namespace nacre
