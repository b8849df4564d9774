#pragma once

#include <string_view>

#include "actors/node_context.hpp"

/// A secret in the data folder that a node accepts like the administrator's token. It lets commands
/// and scripts use the running node, because whoever can read that folder is its administrator.
namespace nacre {

/// Tells the secret of an earlier run from the token of an application.
inline constexpr std::string_view local_credential_prefix = "local-";

/// Creates the secret of this run and its file. Call this before requests are accepted. If the file
/// can't be written, the node works without it.
void create_local_credential(node_context& node);

/// Whether `secret` is that of this run. Takes the same time for each wrong one. Any thread.
bool is_local_credential(const node_context& node, std::string_view secret);

} // namespace nacre
