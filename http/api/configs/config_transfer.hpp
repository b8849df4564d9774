#pragma once

#include <optional>
#include <vector>

#include "http/api/configs/config_call.hpp"
#include "import/config_zip.hpp"

/// The calls that v1 offers at its path for all configurations, and v3 at paths of their own.
namespace nacre {

/// Imports and clones hold all their contents until they are published.
using transfer_memory = std::shared_ptr<address_budget::share>;

/// Refuses the request if other transfers use the memory. Large ones share the budget of one
/// address, so the largest ones run alone.
transfer_memory reserve_transfer(const http_call& c, std::size_t configs, std::size_t bytes);

/// Like `read_flag`, but refuses in the form of Nacos' calls.
bool strict_flag(const http_call& c, const std::string& name);

/// The first file of a multipart form.
std::optional<std::string_view> uploaded_file(const http_call& c);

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
