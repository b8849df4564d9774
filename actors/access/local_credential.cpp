#include "actors/access/local_credential.hpp"

#include <system_error>

#include "config/local_credential_file.hpp"
#include "config/secret_file.hpp"
#include "logging/logs.hpp"
#include "protocol/access/crypto.hpp"

namespace nacre {

void create_local_credential(node_context& node) {
  auto secret = std::string(local_credential_prefix) + random_secret();
  try {
    write_secret_file(local_credential_file(node.options.data_dir),
                      std::string(credential_header).append("Bearer ").append(secret).append("\n"));
    node.access.local_credential = std::move(secret);
  } catch (const std::system_error& failed) {
    logs::auth.error(
      "local-credential-failed: {}; nacre password needs this file, restart the node "
      "to create it",
      failed.what());
  }
}

bool is_local_credential(const node_context& node, std::string_view secret) {
  return !secret.empty() && same_secret(secret, node.access.local_credential);
}

} // namespace nacre
