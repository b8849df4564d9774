#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "protocol/access/protection.hpp"

namespace nacre {

/// A copy of an `access_request` that a caller's permissions didn't cover.
class caller_need {
public:
  explicit caller_need(const access_request& x);

  /// Valid as long as this object.
  access_request request() const;
  /// As `nacre users allow` takes it, or `admin`.
  std::string resource() const;
  access_action action() const { return action_; }

  /// Whether a permission for this need is also one for `x`.
  bool covers(const access_request& x) const;

  std::size_t bytes() const;

private:
  protection::kind kind_;
  access_action action_;
  std::string namespace_id_;
  std::string group_;
  /// Or the fixed resource.
  std::string name_;
};

/// The needs of one caller. Beyond a few, they widen instead of growing. Pure.
class caller_needs {
public:
  static constexpr std::size_t exact_max = 16;
  static constexpr std::size_t by_namespace_max = 32;

  bool covers(const access_request& x) const;

  /// Also widens a need whose names no permission can contain.
  /// @param x needs a permission or the administrator's role, and is not covered yet
  void add(const access_request& x);

  const std::vector<caller_need>& all() const { return all_; }

private:
  std::vector<caller_need> all_;
};

} // namespace nacre
