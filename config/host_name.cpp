#include "config/host_name.hpp"

#include <algorithm>

namespace nacre {

namespace {

bool is_host_label(std::string_view x) {
  constexpr std::size_t chars_max = 63;
  auto is_allowed = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-';
  };
  return !x.empty() && x.size() <= chars_max && x.front() != '-' && x.back() != '-'
         && std::ranges::all_of(x, is_allowed);
}

} // namespace

bool is_host_name(std::string_view text) {
  if (text.size() > host_name_chars_max)
    return false;
  for (auto dot = text.find('.'); dot != text.npos; dot = text.find('.')) {
    if (!is_host_label(text.substr(0, dot)))
      return false;
    text.remove_prefix(dot + 1);
  }
  return is_host_label(text);
}

} // namespace nacre
