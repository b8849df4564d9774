#pragma once

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "protocol/configs/config_change.hpp"
#include "protocol/configs/label_rule.hpp"
#include "protocol/model/naming_rules.hpp"

/// The checks of everything that stores a configuration: requests, archives, copies and earlier
/// versions. Pure, any thread.
namespace nacre::configs {

/// A version as it was sent, not checked yet.
struct publish_fields {
  config_key key{};
  /// UTF-8, or UTF-16 with a byte order mark, as editors on Windows save it.
  std::string content{};
  /// Addresses and networks of the clients that see this version, separated by commas. Without
  /// this, `tag` and `labelled`, all clients see it.
  std::string beta_ips{};
  /// Clients with this tag see this version.
  std::string tag{};
  /// Clients with these labels see this version.
  std::optional<labelled_clients> labelled{};
  /// The md5 of the version to replace. Empty if it doesn't matter.
  std::string expected_md5{};
  std::string encrypted_key{};
  /// The fields besides the content. An empty value removes one, and missing ones stay.
  config_details details{};
  std::string user{};
  std::string ip{};
  /// The version comes from the store. It keeps its encoding, which an earlier release may have
  /// accepted.
  bool is_stored = false;
};

/// Why a version was rejected.
struct rejected_publish {
  enum class reason : std::uint8_t {
    /// A part of the key (Nacos `AbstractParamChecker`).
    name,
    /// The tag. gRPC reports it differently from other values.
    tag,
    value,
  };
  reason why;
  /// Nacos' text, if Nacos has this check.
  std::string detail;
};

/// Checks `x` and makes a change of it. If `x` has several errors, the first in the order of
/// `publish_fields` is reported.
std::expected<publish, rejected_publish> make_publish(publish_fields x, const param_check& checks);

/// A removal whose texts besides the key have a bounded size.
/// @param gray empty for the whole configuration
remove make_removal(config_key key, std::string_view gray, std::string_view user, std::string ip);

} // namespace nacre::configs
