#pragma once

#include <filesystem>

#include "actors/node_context.hpp"

namespace nacre {

/// Creates the node's data folder if it is missing. Other users can't read it, nor any file that
/// the process creates later. An existing folder keeps its permissions, as it may be shared.
void create_data_folder(const std::filesystem::path& folder);

/// Whether the data folder is on the same mount as `options::container_layer`.
bool is_in_container_layer(const options& opts);

/// Whether the folder is on a volume of Kubernetes that ends with its pod.
bool is_on_empty_dir(const std::filesystem::path& folder);

/// Opens the store in the data folder and loads its contents into `context`.
/// @throws store_error if this node can't use them
void open_store(node_context& context);

/// Records that the node has a configured key for tokens. @throws config_error if it has lost it
void keep_token_key(const options& opts);

} // namespace nacre
