#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

/// Writes lists as text. Pure, any thread.
namespace nacre {

/// Joins the texts of at most `count` items. Empty texts at the start get no separator.
template <class Items, class TextOf = std::identity>
std::string join_first(std::size_t count, const Items& items, std::string_view separator,
                       TextOf text_of = {}) {
  std::string result;
  for (auto x = items.begin(); x != items.end() && count > 0; ++x, --count)
    result.append(result.empty() ? "" : separator).append(text_of(*x));
  return result;
}

/// The same for all items.
template <class Items, class TextOf = std::identity>
std::string join_list(const Items& items, std::string_view separator, TextOf text_of = {}) {
  return join_first(items.size(), items, separator, text_of);
}

} // namespace nacre
