#pragma once

#include <optional>

#include "protocol/configs/config_entry.hpp"

/// The configurations in which Nacos stores the files of prompts, skills and AgentSpecs. Their
/// states and labels are in its tables, so nacre can't serve them. Pure, any thread.
namespace nacre::ai {

/// Matches the whole form, so that a group of users such as `skill_center` is none.
bool is_file_of_nacos(const config_key& x);

/// Whether a server with this configuration has prompts, skills or AgentSpecs.
bool belongs_to_resource(const config_key& x);

/// Whether the name alone shows that a bridge must not exchange it.
bool is_internal(const config_key& x);

/// For a part of a prompt, the configuration that has its latest version.
std::optional<config_key> latest_prompt_of(const config_key& part);

} // namespace nacre::ai
