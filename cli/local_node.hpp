#pragma once

#include <filesystem>
#include <string>

#include "config/options.hpp"
#include "net/http_client.hpp"

/// Finds a node on this machine and its data folder.
namespace nacre {

/// The HTTP port of a node with these options on this machine.
http_address local_address(const options& opts);

/// A node notes its HTTP port in its data folder, so that the folder is enough to ask it.
void write_address_file(const std::filesystem::path& folder, const http_address& node);
/// Changes nothing without such a file.
void read_address_file(const std::filesystem::path& folder, http_address& node);

/// The data folder of the node that listens on this address. Empty if there is none, or if this
/// user may not know.
std::filesystem::path data_folder_of(const http_address& node);

/// Whether a process of this user listens on the address.
bool listens_as(const std::string& user, const http_address& node);

/// The `Authorization` header for this node, with the secret in its data folder.
/// @param data_dir where to look if the node's data folder can't be found
/// @throws std::runtime_error if this user can't read the secret
std::string local_authorization(const http_address& node, const std::filesystem::path& data_dir);

} // namespace nacre
