#pragma once

#include <set>
#include <string>
#include <string_view>

#include "protocol/wire/replicated_command.hpp"

/// The versions that the parameter `ifVersion` names. Each is a hash of a record, so nothing is
/// stored for it. Nodes compare them while they apply the log, so a hash must never change. Pure,
/// any thread.
namespace nacre {

/// Stands for an empty list of versions.
inline constexpr std::string_view no_version = "none";

inline constexpr auto version_conflict_text =
  "somebody else has changed this in the meantime, so nothing was changed";

/// Of the formal version if `gray` is empty, which includes the open rollout. Empty if there is
/// none.
std::string version_of(const config_entry& x, std::string_view gray);
std::string version_of(service_metadata x);
std::string version_of(instance x);
/// @param metadata_id of its instance
std::string version_of(std::string_view metadata_id, const override_part& x);
std::string version_of(const namespace_record& x);
std::string version_of(const review_policy& x);
/// Of a role. Empty if it has neither users nor permissions.
std::string version_of(const std::vector<std::string>& users,
                       const std::vector<permission>& permissions);

/// The present versions of the records that a change is about.
class version_set {
public:
  /// Ignores an empty version.
  void add(std::string version, bool is_replaced = true);
  void add(const version_set& other);

  /// Whether all versions that the caller has seen are still there, and the change replaces no
  /// other one. @param seen separated by commas, or `no_version`
  bool allows(std::string_view seen) const;

  /// The versions that the change replaces, in the form of `seen`.
  std::string replaced() const;

private:
  std::set<std::string, std::less<>> all_, replaced_;
};

} // namespace nacre
