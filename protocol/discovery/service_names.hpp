#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "protocol/model/service_key.hpp"

/// The names of services in DNS and xDS, without the suffix.
namespace nacre {

/// `text` with hyphens instead of underscores.
std::string with_hyphens(std::string_view text);

/// `service.group.namespace`, with hyphens. Nothing if that is not a valid host name, or if the
/// namespace has a dot, with which it could pass for another one.
std::optional<std::string> host_name_of(const service_key_view& service);

/// The labels of `name` in reverse order, in lower case and with hyphens. All spellings of a name
/// have the same key, and the keys of the names below it start with this key and a dot.
std::string name_key(std::string_view name);

/// Removes `suffix` in any letter case, and the dots around it, from the end of `name`.
std::string_view without_suffix(std::string_view name, std::string_view suffix);

} // namespace nacre
