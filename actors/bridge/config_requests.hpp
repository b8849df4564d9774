#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/base/nacos_network.hpp"
#include "actors/bridge/read_list.hpp"
#include "protocol/configs/config_entry.hpp"
#include "protocol/configs/make_publish.hpp"

/// Requests to Nacos servers about configurations, and their answers. Pure, any thread.
namespace nacre::nacos {

/// Where Nacos keeps a configuration of the default namespace. All versions understand the empty
/// tenant. Before 2.3, clients that name `public` use another one.
enum class default_tenant : std::uint8_t { empty, named_public };

inline constexpr std::string_view in_both_tenants_text =
  "Nacos has this name both in the empty tenant and in the tenant public, which are one namespace "
  "in nacre. Its changes in Nacos are not copied until you remove or rename one of the two there";

/// A configuration with the md5 of the version that is known. Empty if none is.
struct known_config {
  config_key key;
  std::string md5;
  default_tenant tenant = default_tenant::empty;
};

/// `ConfigBatchListenRequest`: the answer has the keys that differ, and pushes report later
/// changes.
std::string listen_body(const std::vector<known_config>& all);
/// The keys in the answer.
std::vector<config_key> read_changed(std::string_view body);
/// The key in a push. Nothing if it has none.
std::optional<config_key> read_notice(std::string_view body);

/// `ConfigPublishRequest`. Sends all fields, because Nacos erases missing ones.
/// @param expected_md5 Nacos refuses the request if it has another version. Empty for a new one
std::string publish_config_body(const config_key& key, default_tenant tenant,
                                const config_version& version, std::string_view content,
                                std::string_view expected_md5);
/// `ConfigRemoveRequest` and `ConfigQueryRequest`
std::string config_key_body(const config_key& key, default_tenant tenant);

/// Asks for the names of all configurations in a namespace. @param page from 1
nacos_query names_query(nacos_api api, const std::string& namespace_id, std::size_t page);

/// Adds the names on a page to `found`.
page_end read_names(const nacos_page& x, const std::string& namespace_id,
                    std::vector<config_key>& found);

/// Asks for the configurations in the tenant `public`, which lists of names never have.
/// The answer has their contents too. @param page from 1, or 0 for only the first item
nacos_query tenant_public_query(std::size_t page);
page_end read_tenant_public(const nacos_page& x, std::vector<config_key>& found);

/// Asks for the beta version of a configuration. Nacos has no list of them.
nacos_query beta_query(nacos_api api, const config_key& key, default_tenant tenant);
/// Whether there is one. Nothing if the answer doesn't say.
std::optional<bool> has_beta(const nacos_page& x);

/// Why nacre can't store this version, with the remedy if there is one. Nothing if it can.
complaint refusal_of(const configs::publish_fields& x, const param_check& checks);

/// Asks for the version of most clients, with all fields.
nacos_query config_query(nacos_api api, const config_key& key,
                         default_tenant tenant = default_tenant::empty);

struct config_page {
  /// Why it is unknown what Nacos has. Empty if it is known.
  std::string problem;
  /// Nothing if the configuration doesn't exist.
  std::optional<configs::publish_fields> found;
  /// Nacos has decrypted the content, so it must not be stored. This is the md5 of the stored one,
  /// if Nacos has sent that.
  std::optional<std::string> encrypted_md5;
};

config_page read_config(const nacos_page& page, const config_key& key);

/// The answer to a `ConfigQueryRequest` has the content as it is stored. Puts that into `x`, or
/// sets its problem.
void read_stored_content(const nacos_answer& answer, config_page& x);

} // namespace nacre::nacos
