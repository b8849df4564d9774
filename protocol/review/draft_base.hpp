#pragma once

#include <string>

#include "protocol/review/review_state.hpp"

/// The version on which a draft is based. Pure, any thread.
namespace nacre::reviews {

/// The version with which a proposal is compared: the one that it replaces or removes. For a new
/// gray version, this is the formal one. Null if there is none.
/// @param entry may be null
const config_version* compared_version(const proposal& x, const config_entry* entry);

/// A text that changes whenever `compared_version` does. For the removal of a whole configuration,
/// it also changes with the gray versions.
std::string base_of(const proposal& x, const config_entry* entry);

/// Identifies a draft with everything that an approver decides about.
std::string digest_of(const config_draft& x);

/// Whether the configuration has changed since the draft was submitted.
inline bool is_outdated(const config_draft& x, const config_entry* entry) {
  return x.base != base_of(x.what, entry);
}

} // namespace nacre::reviews
