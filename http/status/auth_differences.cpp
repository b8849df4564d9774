#include "http/status/auth_differences.hpp"

#include <algorithm>

#include "protocol/access/crypto.hpp"

namespace nacre {

namespace {

constexpr const char* auth_switches[] = {"enabled", "admin.enabled", "console.enabled"};

/// The fingerprint is short, because it only has to distinguish the keys of one cluster.
std::string key_fingerprint(const std::string& key) {
  return to_base64url(hmac("fingerprint", key).substr(0, 3));
}

std::vector<std::string_view> token_keys_of(const peer_answer& x) {
  std::vector<std::string_view> keys;
  for (auto& key : x.json["auth"]["tokenKeys"].elements())
    keys.push_back(key.string().value_or(""));
  return keys;
}

/// The first switch that is off on `open` and on at `other`. Null if there is none.
const char* switch_off_only_at(const peer_answer& open, const peer_answer& other) {
  for (auto* name : auth_switches)
    if (open.json["auth"][name].boolean() == false && other.json["auth"][name].boolean() == true)
      return name;
  return nullptr;
}

/// A node may have no key yet.
bool lacks_key_of(const peer_answer& x, const peer_answer& other) {
  auto own = token_keys_of(x);
  return !own.empty() && std::ranges::any_of(token_keys_of(other), [&](auto key) {
    return std::ranges::find(own, key) == own.end();
  });
}

} // namespace

void write_auth_settings(json_writer& out, const node_context& node) {
  auto& opts = node.options.access;
  out.key("auth")
    .begin_object()
    .field("enabled", opts.enabled)
    .field("admin.enabled", opts.admin_enabled.value_or(opts.enabled))
    .field("console.enabled", opts.console_enabled.value_or(opts.enabled));
  out.key("tokenKeys").begin_array();
  if (opts.is_enabled())
    for (auto& key : *node.access.table.now().token_keys)
      out.string(key_fingerprint(key));
  out.end_array().end_object();
}

std::vector<problem> auth_differences(const std::vector<peer_answer>& statuses) {
  std::vector<problem> found;
  for (auto& x : statuses) {
    auto stricter = std::ranges::find_if(
      statuses, [&](auto& other) { return switch_off_only_at(x, other) != nullptr; });
    if (stricter != statuses.end())
      found.push_back({"auth-differs", false, x.node,
                       std::string("it allows access without a login: nacos.core.auth.")
                         + switch_off_only_at(x, *stricter) + " is false, but true on "
                         + stricter->node,
                       "use the same options for authentication on all nodes"});
    auto holder =
      std::ranges::find_if(statuses, [&](auto& other) { return lacks_key_of(x, other); });
    if (holder != statuses.end())
      found.push_back({"token-keys-differ", false, x.node,
                       "it rejects tokens that " + holder->node + " accepts",
                       "use the same token key and previous token key on all nodes"});
  }
  return found;
}

} // namespace nacre
