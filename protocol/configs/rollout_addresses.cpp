#include "protocol/configs/rollout_addresses.hpp"

#include <algorithm>
#include <cctype>

#include "config/join_list.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

bool is_rollout_address(std::string_view text) {
  constexpr std::size_t bytes_max = 64;
  auto may_start = [](unsigned char c) { return std::isalnum(c) != 0 || c == ':'; };
  auto may_follow = [&](char c) {
    return may_start(c) || c == '.' || c == '_' || c == '-' || c == '%';
  };
  return !text.empty() && text.size() <= bytes_max && may_start(text.front())
         && std::ranges::all_of(text, may_follow);
}

address_set read_addresses(std::string_view list) {
  address_set all;
  for (auto x : split(list, ','))
    if (!is_blank(x))
      all.emplace(trim(x));
  return all;
}

std::string address_list(const address_set& all, std::string_view separator) {
  return join_list(all, separator);
}

} // namespace nacre
