#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <variant>
#include <vector>

#include "protocol/configs/config_state.hpp"

/// Changes of configurations. They are part of the replicated log, so the result depends only on
/// the change and the state. Pure, any thread.
namespace nacre::configs {

/// Creates or replaces a version. With `rollout_name`, it starts a rollout for nobody, and its
/// condition is about the formal version.
struct publish {
  enum class condition : std::uint8_t {
    none,
    /// The configuration doesn't exist, or its md5 is `expected_md5`.
    same_md5,
    /// The configuration doesn't exist.
    is_new,
  };

  config_key key;
  /// The gray version and its clients. Empty for the formal version.
  std::string gray;
  std::string clients;
  std::string content;
  /// If not 0, the content was sent before, in this number of parts, see `add_part`.
  std::uint64_t upload = 0;
  std::uint32_t parts = 0;
  condition only_if = condition::none;
  std::string expected_md5;
  std::string encrypted_key;
  /// The new details, which replace those of the previous version. An empty value removes one, and
  /// missing ones stay, except for the message.
  config_details details;
  std::string user;
  std::string ip;

  auto fields() {
    return std::tie(key, gray, clients, content, upload, parts, only_if, expected_md5,
                    encrypted_key, details, user, ip);
  }
};

/// Removes one gray version, or the whole configuration.
struct remove {
  config_key key;
  std::string gray;
  std::string user;
  std::string ip;

  auto fields() { return std::tie(key, gray, user, ip); }
};

/// Nacos allows ten gray versions of a configuration.
inline constexpr std::size_t grays_max = 10;

/// Longer contents are sent in parts of this size.
inline constexpr std::size_t upload_part_bytes = 256 * 1024;
/// The number of contents whose parts the whole cluster accepts at the same time.
inline constexpr std::size_t uploads_max = 16;

/// A part of a content that is published afterwards.
struct add_part {
  std::uint64_t upload = 0;
  std::uint32_t number = 0;
  std::string bytes;

  auto fields() { return std::tie(upload, number, bytes); }
};

struct set_capacity {
  /// `group|<name>` or `namespace|<id>`.
  std::string of;
  /// 0 means that a value stays the same.
  config_capacity limits;

  auto fields() { return std::tie(of, limits); }
};

/// Changes details of the formal version. Its content, author and time stay, and the history gets
/// no entry.
struct set_details {
  config_key key;
  /// An empty value removes a detail, and missing ones stay.
  config_details details;
  /// Decides whether the change needs a review.
  std::string user = {};

  auto fields() { return std::tie(key, details, user); }
};

// The steps of a rollout name its id, so that a late one has no effect.

/// Gives the version of a rollout to more clients. The history gets no entry.
struct widen_rollout {
  config_key key;
  std::uint64_t id = 0;
  /// Separated by commas, or `all_addresses`.
  std::string addresses;
  std::string user;

  auto fields() { return std::tie(key, id, addresses, user); }
};

/// Makes the version of a rollout the formal one. It carries the content, which the state lacks.
/// All else comes from the rollout, so `user` and `ip` only name who has finished it.
struct finish_rollout : publish {
  std::uint64_t id = 0;

  auto fields() { return std::tie(key, id, content, upload, parts, user, ip); }
};

struct stop_rollout {
  config_key key;
  std::uint64_t id = 0;
  std::string reason;
  std::string user;
  std::string ip;

  auto fields() { return std::tie(key, id, reason, user, ip); }
};

/// The index is part of the format on the disk, so add new changes at the end.
using change = std::variant<publish, remove, add_part, set_capacity, set_details, widen_rollout,
                            finish_rollout, stop_rollout>;

/// Whether `x` starts a rollout or is one of its steps.
bool is_about_rollout(const change& x);

/// Null if `x` is not about one configuration.
const config_key* changed_key(const change& x);

/// The result of a change, for queries, listeners and the disk.
struct effect {
  config_key key;
  /// Null if the configuration was removed.
  config_entry_ptr now;
  /// Empty if the content is the same as before.
  std::vector<config_event> events;
  /// The content that was published, even if it is the same as before: a node may lack it. Null if
  /// there is none.
  std::shared_ptr<const std::string> content;
  /// The number of the version in `now` that has this content.
  std::uint64_t content_number = 0;

  /// The id of the rollout that this change has started. Empty for other changes.
  std::string started_rollout() const {
    return now && now->rollout(content_number) ? std::to_string(content_number) : std::string();
  }

  /// The number of the last event, which is also the id of a new rollout. Empty without events.
  std::string last_event() const {
    return events.empty() ? std::string() : std::to_string(events.back().number);
  }
};

/// New limits of a group or a namespace.
struct capacity_effect {
  std::string of;
  config_capacity now;
};

struct result {
  enum class code : std::uint8_t {
    done,
    /// The content is not the expected one.
    conflict,
    invalid,
    /// A part of the content is missing.
    incomplete,
  };

  code what = code::done;
  /// Nacos' error text.
  std::string text;
  /// Nothing if there was nothing to change.
  std::variant<std::monostate, configs::effect, capacity_effect> effect;
};

/// Moves the parts of a long content from the state into `x`. False if one is missing.
bool take_upload(config_state& state, publish& x);

/// Applies `x`, or changes nothing and returns an error.
/// @param at_ms when the change was requested, in milliseconds since 1970
result apply(config_state& state, change x, std::int64_t at_ms);

/// The same for a version of another site, which gets exactly the details of `x`.
result apply_copy(config_state& state, publish x, std::int64_t at_ms);

/// The same by the newest rules, in which other details make a new version too. A publish with the
/// `rollout_end_detail` ends the open rollout even if the formal content stays the same.
result apply_with_details(config_state& state, change x, std::int64_t at_ms);

/// Whether `x` changes a detail or the clients of the version that it replaces.
/// @param entry may be null
/// @param counts_defaults whether the type `text` and empty values count. SDKs and Nacos' calls
///   send them for details that their callers have not named
bool changes_details(const publish& x, const config_entry* entry, bool counts_defaults = true);

} // namespace nacre::configs
