#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "protocol/access/protection.hpp"

namespace nacre {

/// The resource of a stored permission. `*` stands for any text, and no other character is special.
/// `ns1:*:*` matches everything in the namespace `ns1`, and `*` also the fixed resources.
class resource_pattern {
public:
  explicit resource_pattern(std::string_view text);

  /// @param x a request that needs a permission for a service, a configuration or a fixed resource
  bool matches(const access_request& x) const;

  /// Whether the pattern can match anything in this namespace.
  bool reaches(std::string_view namespace_id) const;

private:
  /// The namespace, which is the text before the first colon. Nothing if the pattern has no colon.
  /// `public` stands for the public namespace.
  std::optional<std::string> namespace_id_;
  std::string rest_;
};

/// `public` for an empty id.
std::string_view namespace_or_public(std::string_view id);

/// The resource of the narrowest permission for a service, a configuration or a fixed resource.
std::string resource_of(const access_request& x);

/// Whether `text` matches `pattern`, in which `*` stands for any text.
bool matches_wildcards(std::string_view text, std::string_view pattern);

/// Checks the resource and action of a permission before it is stored. @returns an error text
std::optional<std::string> check_resource(std::string_view resource);
std::optional<std::string> check_action(std::string_view action);

} // namespace nacre
