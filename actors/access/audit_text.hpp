#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace nacre {

/// The sender of a call. All texts are UTF-8.
struct audited_caller {
  /// Empty without a login.
  std::string_view user{};
  /// The peer of the connection.
  std::string_view address{};
  /// The client's address as a proxy reports it. Any client can send such a header.
  std::string_view forwarded_for{};
};

/// Returns the value of a parameter, or nothing.
using parameter_source = std::function<std::optional<std::string>(std::string_view name)>;

/// Describes a call for the audit log, without its result. Includes only parameters that are never
/// secret.
/// @param action what the caller asks for, for example `DELETE /nacos/v1/ns/service`
/// @returns JSON fields without braces, for `audit_log::add`
std::string audit_text(const audited_caller& who, std::string_view action,
                       const parameter_source& find);

/// The names and values of an entry's parameters.
using audited_values = std::vector<std::pair<std::string_view, std::string>>;

/// The same with values that the node has chosen. Shortens them.
std::string audit_text(const audited_caller& who, std::string_view action, audited_values values);

/// Whether the caller in such a text had a login.
inline bool names_user(std::string_view text) { return text.starts_with(R"("user":)"); }

} // namespace nacre
