#pragma once

#include <optional>
#include <vector>

#include "http/api/config_call.hpp"
#include "http/api/config_zip.hpp"

/// The calls that v1 offers at its path for all configurations, and v3 at paths of their own.
namespace nacre {

/// An archive of the formal versions. Refuses the request if they are too large.
reply archive_reply(const http_call& c, const std::vector<config_entry_ptr>& found,
                    archive_format format);

/// Answers with an archive of the selected configurations.
std::optional<reply> export_configs(http_call& c);

/// Publishes the configurations of an archive.
std::optional<reply> import_configs(http_call& c);

/// Copies configurations to another namespace or to other names.
std::optional<reply> clone_configs(http_call& c);

} // namespace nacre
