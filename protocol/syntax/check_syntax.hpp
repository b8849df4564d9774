#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string_view>

/// The syntax of contents, as the parsers of applications see it. Pure, any thread.
namespace nacre::syntax {

enum class format : std::uint8_t { yaml, json, xml, properties };

struct verdict {
  enum class kind : std::uint8_t {
    valid,
    broken,
    /// The check ended early without a mistake: at the time limit, at another limit, or at
    /// something valid that its parser can't read.
    unchecked,
  };

  kind what = kind::valid;
  /// The place of the first mistake, or of what the parser can't read. Both start at 1, and the
  /// column counts characters. 0 if there is none.
  std::size_t line = 0;
  std::size_t column = 0;
  /// The mistake in the words of the console. A constant, so it never quotes the content.
  std::string_view reason{};
};

/// Is called regularly during a check, which gives up once it returns true.
using time_limit = std::function<bool()>;

/// Fetches nothing, and needs bounded memory for any content.
verdict check(format of, std::string_view content, const time_limit& is_over);

} // namespace nacre::syntax
