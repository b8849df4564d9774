#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <variant>

#include "protocol/review/review_state.hpp"

/// Changes of drafts and of the settings of reviews. They are part of the replicated log, so the
/// result depends only on the change and the state. Pure, any thread.
namespace nacre::reviews {

/// Switches the review of a namespace on, or replaces its exemptions.
struct put_policy {
  std::string namespace_id;
  review_policy policy;

  auto fields() { return std::tie(namespace_id, policy); }
};

/// Switches the review of a namespace off. Its drafts stay.
struct remove_policy {
  std::string namespace_id;

  auto fields() { return std::tie(namespace_id); }
};

/// Creates a draft. The condition of a publish is checked now.
struct submit {
  proposal what;
  std::string author;
  std::string message;
  /// The proposed time. 0: with the approval.
  std::int64_t publish_ms = 0;
  /// The limits of open drafts on the node that proposes this.
  draft_amount max{};

  auto fields() { return std::tie(what, author, message, publish_ms, max); }
};

/// Creates a draft of a user of LDAP or OIDC.
struct submit_with_account {
  submit what;
  std::string account;

  auto fields() { return std::tie(what, account); }
};

/// Publishes a pending draft, or schedules it if `publish_ms` is in the future.
struct approve {
  std::uint64_t id = 0;
  std::string user;
  std::string digest;
  std::int64_t publish_ms = 0;

  auto fields() { return std::tie(id, user, digest, publish_ms); }
};

/// Closes an open draft of another user.
struct reject {
  std::uint64_t id = 0;
  std::string user;
  std::string reason;

  auto fields() { return std::tie(id, user, reason); }
};

/// Closes an open draft of this user.
struct withdraw {
  std::uint64_t id = 0;
  std::string user;

  auto fields() { return std::tie(id, user); }
};

/// Publishes a scheduled draft whose time has come, or marks it as failed.
struct publish_due {
  std::uint64_t id = 0;
  /// A limit of the node that forbids the publish. Empty if there is none.
  std::string hindrance{};

  auto fields() { return std::tie(id, hindrance); }
};

/// The index is part of the format on the disk, so add new changes at the end.
using change = std::variant<put_policy, remove_policy, submit, approve, reject, withdraw,
                            publish_due, submit_with_account>;

struct result {
  enum class code : std::uint8_t {
    done,
    invalid,
    /// There is no such draft.
    missing,
    /// This user may not do this.
    forbidden,
    /// The draft or its configuration has changed.
    conflict,
    /// A limit is reached.
    full,
    /// A part of the content is missing.
    incomplete,
  };

  code what = code::done;
  /// The error.
  std::string text{};
  /// The draft that has changed, or 0.
  std::uint64_t id = 0;
  /// The change of the configuration, if the draft was published.
  std::optional<configs::effect> published{};
};

/// Why there is no room for `x` among the open drafts. Nothing if there is.
std::optional<std::string> lack_of_room(const review_state& state, const submit& x);

/// Applies `x`. After an error, drafts and configurations are unchanged.
/// @param at_ms when the change was requested, in milliseconds since 1970
/// @param with_details see `configs::apply_with_details`
result apply(review_state& state, config_state& all, change x, std::int64_t at_ms,
             bool with_details = false);

/// The change that `x` submits as a draft. Null if it submits none.
const proposal* submitted_by(const change& x);

} // namespace nacre::reviews
