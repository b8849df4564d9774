#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "protocol/model/service_key.hpp"

namespace nacre {

/// Maximum length of a key or pattern. Valid ones are always shorter: a namespace has up to 64
/// bytes, a group 128, and a service 512 characters of up to three bytes.
inline constexpr std::size_t watch_text_bytes_max = 2'048;

/// The kind of keys that a fuzzy watch reports.
enum class watch_kind : std::uint8_t { services, configs };

/// Identifies a fuzzy watch of a connection.
struct watch_id {
  watch_kind kind = watch_kind::services;
  /// As the client writes it.
  std::string pattern{};

  friend auto operator<=>(const watch_id&, const watch_id&) = default;
};

/// The services or configurations of a fuzzy watch: `namespace>>group>>name`, where group and name
/// may start and end with `*` (Nacos `FuzzyGroupKeyPattern`). Pure, any thread.
struct watch_pattern {
  std::string namespace_id;
  std::string group;
  /// A service name or a data id.
  std::string name;
  watch_kind kind = watch_kind::services;
  /// The namespace as the client writes it, since it compares the text.
  std::string tenant{};

  bool matches(const service_key_view& key) const;

  /// A matching key as the client knows it: `namespace@@group@@service`, or `dataId+group+tenant`.
  std::string text_of(const service_key_view& key) const;
};

/// The reverse of `watch_pattern::text_of` for a service. Missing parts are empty.
service_key_view parse_watched_service(std::string_view text);

/// Returns the prefix of all texts that match `item`, the group or name of a pattern.
std::string_view fixed_begin(std::string_view item);

/// Returns nothing unless the text has three parts, none of them blank.
std::optional<watch_pattern> parse_watch_pattern(std::string_view text,
                                                 watch_kind kind = watch_kind::services);

} // namespace nacre
