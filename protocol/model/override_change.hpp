#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "protocol/model/service_metadata.hpp"

namespace nacre {

using override_ptr = std::shared_ptr<const instance_override>;

/// Orders overrides by content, to find equal ones. Operators often change many instances in the
/// same way, so equal overrides share one object.
struct override_content_less {
  bool operator()(const override_ptr& a, const override_ptr& b) const;
};

/// The reason and the end of overrides, for those that have them.
struct override_terms {
  std::string reason;
  /// Milliseconds since 1970. 0: no end.
  std::int64_t until_ms = 0;

  auto fields() { return std::tie(reason, until_ms); }
};

/// Sets or removes one part of the override of an instance.
struct part_change {
  /// `ip:port:cluster`
  std::string metadata_id;
  override_part part;
  bool removes = false;

  auto fields() { return std::tie(metadata_id, part, removes); }
};

/// An override without parts counts as those that have the same effect.
/// @param x may be null
std::vector<override_part> parts_of(const instance_override* x);

/// Null if there are no parts.
override_ptr override_of_parts(std::vector<override_part> parts);

/// Adds `x`, instead of the part that it replaces.
void put_part(std::vector<override_part>& parts, override_part x);

/// Applies the changes of one command. Equal results share one object, so a change of many
/// instances takes little memory. Pure, one thread at a time.
class override_changes {
public:
  /// @param by the address that sent the command
  /// @param at_ms wall clock
  /// @param terms replace those of the overrides. Without them, `replace` removes the terms, and
  ///   all other changes keep them.
  override_changes(std::string by, std::int64_t at_ms,
                   std::optional<override_terms> terms = std::nullopt)
    : by_(std::move(by)), at_ms_(at_ms), terms_(std::move(terms)) {}

  /// Returns the override that replaces `known`. Null means that there is no override.
  override_ptr apply(const override_change& change, const override_ptr& known);
  override_ptr apply(const part_change& change, const override_ptr& known);

private:
  override_ptr make(const override_change& change, const override_ptr& known) const;

  const std::string by_;
  const std::int64_t at_ms_;
  const std::optional<override_terms> terms_;
  // Consecutive changes are often equal except for the instance. `made_` contains the results of
  // `last_` by the previous override.
  override_change last_;
  std::map<override_ptr, override_ptr> made_;
  std::set<override_ptr, override_content_less> different_;
};

} // namespace nacre
