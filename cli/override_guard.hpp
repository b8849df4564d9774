#pragma once

#include <string>

#include "cli/call.hpp"

/// Keeps a change of overrides from taking the last instance that consumers can call.
namespace nacre::cli {

inline constexpr auto overrides_path = "/nacre/admin/overrides";

/// The node's answer to a change that it doesn't make.
std::string preview_of(call& c, const std::string& method, fields parameters);

/// Asks for confirmation if a service would lose its last available instance.
void confirm_emptied_services(const json_value& preview);

/// Undoes a change and fails, if the instances that its preview has counted on are gone. Commands
/// that run at the same time all expect that the others' instances remain. The node has applied all
/// earlier commits, so the last of these commands sees the changes of all.
/// @param parameters, answer of the change
void require_remaining(call& c, const json_value& preview, const fields& parameters,
                       const json_value& answer);

} // namespace nacre::cli
