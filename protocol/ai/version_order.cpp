#include "protocol/ai/version_order.hpp"

#include <algorithm>
#include <compare>
#include <tuple>

#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

/// Compares the parts between dots: numbers by their value, and before other texts.
std::strong_ordering compare_parts(std::string_view a, std::string_view b) {
  auto rank = [](std::string_view part) {
    bool is_number = !part.empty() && part.find_first_not_of("0123456789") == part.npos;
    if (is_number)
      part.remove_prefix(std::min(part.find_first_not_of('0'), part.size()));
    return std::tuple(!is_number, is_number ? part.size() : 0, part);
  };
  auto left = split(a, '.');
  auto right = split(b, '.');
  for (std::size_t i = 0; i < std::min(left.size(), right.size()); ++i)
    if (auto order = rank(left[i]) <=> rank(right[i]); order != std::strong_ordering::equal)
      return order;
  return left.size() <=> right.size();
}

/// `v2.0.0-rc1+b5` becomes `2.0.0` and `rc1`.
std::pair<std::string_view, std::string_view> split_version(std::string_view x) {
  x = x.substr(0, x.find('+'));
  if (x.starts_with('v') || x.starts_with('V'))
    x.remove_prefix(1);
  auto dash = x.find('-');
  return {x.substr(0, dash), dash == x.npos ? std::string_view() : x.substr(dash + 1)};
}

} // namespace

bool is_lower_version(std::string_view a, std::string_view b) {
  auto [a_number, a_suffix] = split_version(a);
  auto [b_number, b_suffix] = split_version(b);
  if (auto order = compare_parts(a_number, b_number); order != std::strong_ordering::equal)
    return order == std::strong_ordering::less;
  if (a_suffix.empty() || b_suffix.empty())
    return !a_suffix.empty(); // a pre-release comes before its release
  return compare_parts(a_suffix, b_suffix) == std::strong_ordering::less;
}

} // namespace nacre::ai
