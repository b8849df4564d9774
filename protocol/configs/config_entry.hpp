#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

/// Configurations, as the cluster stores them. Pure, any thread.
namespace nacre {

/// Identifies a configuration. Clients without a namespace use `public`.
struct config_key {
  std::string namespace_id;
  std::string group;
  std::string data_id;

  auto fields() { return std::tie(namespace_id, group, data_id); }
  friend auto operator<=>(const config_key&, const config_key&) = default;

  /// The key as logs and the admin API show it.
  std::string text() const { return namespace_id + "@@" + group + "@@" + data_id; }
};

/// The fields besides the content, by Nacos' parameter names: `type`, `appName`, `desc`,
/// `config_tags`, `use`, `effect` and `schema`, and the names below. Only gray versions have
/// empty values: the details that their promotion removes.
using config_details = std::map<std::string, std::string, std::less<>>;

/// The detail in which the author explains a publish. The next version doesn't inherit it.
inline constexpr const char* message_detail = "message";
/// The details of a gray version for clients with certain labels: a rule as in `label_rule.hpp`,
/// and a number. They are details so that the history has them too.
inline constexpr const char* rule_detail = "grayRule";
inline constexpr const char* priority_detail = "grayPriority";
/// The detail in the history that says how a rollout has ended: one of `rollout_end`.
inline constexpr const char* rollout_end_detail = "rolloutEnd";

namespace rollout_end {
inline constexpr std::string_view finished = "finished";
inline constexpr std::string_view stopped = "stopped";
inline constexpr std::string_view replaced = "replaced";
} // namespace rollout_end

/// One version of the content, with its author.
struct config_version {
  /// Number of the change that created it. Identifies the content, which is on the disk.
  std::uint64_t number = 0;
  /// The MD5 of the exact bytes, in lower-case hexadecimal digits.
  std::string md5;
  std::uint64_t bytes = 0;
  /// With it, clients decrypt the content. Empty if the content is not encrypted.
  std::string encrypted_key;
  config_details details;
  std::string user;
  std::string ip;
  std::int64_t modified_ms = 0;

  auto fields() {
    return std::tie(number, md5, bytes, encrypted_key, details, user, ip, modified_ms);
  }

  explicit operator bool() const { return number != 0; }
  std::string_view detail(std::string_view name) const {
    auto i = details.find(name);
    return i == details.end() ? std::string_view() : std::string_view(i->second);
  }
  std::string_view type() const {
    auto x = detail("type");
    return x.empty() ? "text" : x;
  }
};

/// Name of the gray version for certain client addresses.
inline constexpr std::string_view beta_name = "beta";
/// Start of the names of gray versions for clients with a tag.
inline constexpr std::string_view tag_prefix = "tag_";
/// Name of the gray version that is being rolled out. The number of this version is the id of the
/// rollout. No request can give this name to another gray version.
inline constexpr std::string_view rollout_name = "(rollout)";

/// A version that only some clients see.
struct gray_version {
  /// `beta`, `tag_<tag>`, `(rollout)`, or any other name for a version with a rule.
  std::string name;
  /// Addresses and networks of the clients, separated by commas. Only for `beta` and a rollout.
  std::string clients;
  config_version version;

  auto fields() { return std::tie(name, clients, version); }

  /// The tag of the clients that see this version. Empty if it is not for a tag.
  std::string_view tag() const {
    std::string_view text = name;
    return text.starts_with(tag_prefix) ? text.substr(tag_prefix.size()) : std::string_view();
  }

  /// The labels of the clients that see this version. Empty for `beta` and for tags.
  std::string_view rule() const { return version.detail(rule_detail); }
};

/// A configuration with all its versions. Immutable once it is published.
struct config_entry {
  config_key key;
  /// Stays the same when the content changes.
  std::uint64_t id = 0;
  std::int64_t created_ms = 0;
  /// The version of all clients that have no gray one. Its number is 0 if there is none.
  config_version formal;
  std::vector<gray_version> grays;

  auto fields() { return std::tie(key, id, created_ms, formal, grays); }

  const gray_version* gray(std::string_view name) const {
    for (auto& x : grays)
      if (x.name == name)
        return &x;
    return nullptr;
  }

  /// Null unless the rollout with this id is open.
  const gray_version* rollout(std::uint64_t number) const {
    auto* x = gray(rollout_name);
    return x && x->version.number == number ? x : nullptr;
  }

  /// The formal or gray version with this number. Null if there is none.
  const config_version* version(std::uint64_t number) const {
    for (auto& x : grays)
      if (x.version.number == number)
        return &x.version;
    return formal && formal.number == number ? &formal : nullptr;
  }
};

using config_entry_ptr = std::shared_ptr<const config_entry>;

/// A change of the content in the history.
struct config_event {
  enum class kind : std::uint8_t { created, updated, removed };

  /// Greater than that of all earlier events.
  std::uint64_t number = 0;
  config_key key;
  /// Name of the gray version. Empty for the formal one.
  std::string gray;
  kind what = kind::created;
  /// The versions before and after the change, without a number if there is none.
  config_version before;
  config_version after;
  std::int64_t at_ms = 0;
  /// The author and their address.
  std::string user;
  std::string ip;

  auto fields() { return std::tie(number, key, gray, what, before, after, at_ms, user, ip); }
};

} // namespace nacre
