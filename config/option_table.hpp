#pragma once

#include "config/options.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace nacre {

/// The part of a node that uses an option. While this part is off, invalid values are ignored.
enum class option_part : std::uint8_t { node, ldap, oidc, dns, xds, dns_and_xds, cluster };

/// An option: its names in all sources, its meaning, and how its value is read.
struct option_row {
  /// The heading in the overview under which the option is listed.
  std::string subject = {};
  /// Property keys. The first is the one in help and errors. If several are set, the first of them
  /// takes precedence.
  std::vector<std::string> keys;
  /// Further environment variables, besides those derived from `keys`.
  std::vector<std::string> variables = {};
  /// The command line option, such as `--port`. Empty: the option can only be set with --set.
  std::string flag = {};
  std::string help = {};
  /// Describes a valid value. Error messages show it after "expected".
  std::string wanted = {};
  /// Whether the value must not appear in messages.
  bool secret = false;
  /// Whether an empty environment variable is a value. Otherwise, it counts as not set.
  bool empty_counts = false;
  /// Nacos 3.3 has renamed the option, and leaves the earlier key in the file. So an empty value
  /// never erases that of another name, and different values cause a warning.
  bool is_renamed = false;
  /// False if no value behaves like the lack of one.
  bool has_default = true;
  option_part part = option_part::node;
  /// Sets the option. Returns false, and changes nothing, if the text is invalid.
  std::function<bool(options&, std::string_view)> set = {};
  /// Returns the valid value that is nearest to a number out of range, or an empty text if there is
  /// none. Null if only the exact value makes sense.
  std::function<std::string(std::string_view)> nearest = {};
  /// Returns the value as a text that `set` accepts.
  std::function<std::string(const options&)> get = {};
};

/// All options, in the order of the overview. Any thread.
const std::vector<option_row>& option_table();

/// All environment variables of an option. If several are set, the first of them takes precedence.
std::vector<std::string> environment_names(const option_row& row);

} // namespace nacre
