#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "protocol/review/review_state.hpp"

/// Changes of configurations that come without a draft. Pure, any thread.
namespace nacre::reviews {

/// Why this change needs a review. Nothing if it may be made directly. No other place decides that.
/// @param by the caller, as in `alice@10.0.0.5`. Without a user in it, no user is exempt: the name
///           in the change itself can come from a parameter
/// @param all without it, the steps of rollouts pass
std::optional<std::string> refusal_of(const review_state& state, const configs::change& x,
                                      std::string_view by, const config_state* all = nullptr);

/// The same for a part of a release, without a copy of its content.
std::optional<std::string> refusal_of_part(const review_state& state, const proposal& x,
                                           std::string_view by);

/// Makes sure that the new version names no approver, because it would otherwise keep that of the
/// version which it replaces or copies.
void remove_approver(configs::change& x);

} // namespace nacre::reviews
