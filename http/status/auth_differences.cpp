#include "http/status/auth_differences.hpp"

#include <algorithm>
#include <optional>

#include "actors/switched_apis.hpp"
#include "protocol/access/crypto.hpp"

namespace nacre {

namespace {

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

bool reports_login(const peer_answer& x, const switched_api& api) {
  return x.json["auth"]["loginRequired"][api.name].boolean() == true;
}

/// An error if an API needs a login elsewhere, but not on `x`. A warning if only the switches
/// differ.
std::optional<problem> differing_switch(const peer_answer& x, const std::vector<peer_answer>& all) {
  constexpr auto remedy = "use the same options for authentication on all nodes";
  std::optional<problem> harmless;
  for (auto& api : switched_apis)
    for (auto& other : all) {
      bool is_off_only_here =
        x.json["auth"][api.key].boolean() == false && other.json["auth"][api.key].boolean() == true;
      auto what =
        is_off_only_here
          ? std::string("nacos.core.auth.") + api.key + " is false, but true on " + other.node
          : std::string("its ") + api.name + " API is open, unlike that of " + other.node
              + ". Check nacos.console.port";
      if (!reports_login(x, api) && reports_login(other, api))
        return problem{"auth-differs", true, x.node, "it allows access without a login: " + what,
                       remedy};
      if (is_off_only_here && !harmless)
        harmless = {"auth-differs", false, x.node, "its option " + what, remedy};
    }
  return harmless;
}

/// A node may have no key yet.
bool lacks_key_of(const peer_answer& x, const peer_answer& other) {
  auto own = token_keys_of(x);
  return !own.empty() && std::ranges::any_of(token_keys_of(other), [&](auto key) {
    return !std::ranges::contains(own, key);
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
  out.key("loginRequired").begin_object();
  for (auto& api : switched_apis)
    out.field(api.name, requires_login(node, api.scope));
  out.end_object().key("tokenKeys").begin_array();
  if (opts.is_enabled())
    for (auto& key : *node.access.table.now().token_keys)
      out.string(key_fingerprint(key));
  out.end_array().field("hasConfiguredKey", !opts.token_key.empty()).end_object();
}

std::vector<problem> auth_differences(const std::vector<peer_answer>& statuses) {
  std::vector<problem> found;
  for (auto& x : statuses) {
    if (auto difference = differing_switch(x, statuses))
      found.push_back(*std::move(difference));
    auto holder =
      std::ranges::find_if(statuses, [&](auto& other) { return lacks_key_of(x, other); });
    auto has_configured_key = [](auto& one) {
      return one.json["auth"]["hasConfiguredKey"].boolean();
    };
    if (holder == statuses.end())
      continue;
    if (has_configured_key(x) == false && has_configured_key(*holder) == true)
      found.push_back({"token-keys-differ", true, x.node,
                       "it has no configured token key, unlike " + holder->node
                         + ", so it accepts the key that was replaced",
                       "set the same token key on all nodes"});
    else
      found.push_back({"token-keys-differ", false, x.node,
                       "it rejects tokens that " + holder->node + " accepts",
                       "use the same token key and previous token key on all nodes"});
  }
  return found;
}

} // namespace nacre
