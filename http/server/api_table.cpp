#include "http/server/api_table.hpp"

#include <algorithm>
#include <set>
#include <string>

namespace nacre {

void path_calls::add(const api_call& x) {
  std::erase_if(calls_, [&](auto& other) { return other.method == x.method; });
  calls_.push_back(x);
}

const api_call* path_calls::of(http_method method) const {
  if (method == http_method::head) // the session leaves out the body
    method = http_method::get;
  for (auto& x : calls_)
    if (x.method == method)
      return &x;
  return nullptr;
}

api_table::api_table(const std::vector<api_call>& calls) {
  for (auto& x : calls)
    add(x);
}

const path_calls* api_table::find(std::string_view path) const {
  if (auto i = paths_.find(path); i != paths_.end())
    return &i->second;
  // Paths with variable segments: the last one, the one before, or the last and the third last.
  auto last = path.rfind('/');
  if (last == std::string_view::npos || last == 0)
    return nullptr;
  auto find_pattern = [&](const std::string& pattern) {
    auto i = paths_.find(pattern);
    return i == paths_.end() ? nullptr : &i->second;
  };
  if (auto found = find_pattern(std::string(path.substr(0, last)).append("/*")))
    return found;
  auto before = path.rfind('/', last - 1);
  if (before == std::string_view::npos || before == 0)
    return nullptr;
  if (auto found =
        find_pattern(std::string(path.substr(0, before)).append("/*").append(path.substr(last))))
    return found;
  auto third = path.rfind('/', before - 1);
  if (third == std::string_view::npos)
    return nullptr;
  return find_pattern(std::string(path.substr(0, third))
                        .append("/*")
                        .append(path.substr(before, last - before))
                        .append("/*"));
}

std::vector<api_call> all_calls() {
  std::vector<api_call> calls;
  for (auto& topic : api_topics())
    for (auto& x : topic.calls())
      calls.push_back(x);
  return calls;
}

std::vector<std::string_view> counted_paths() {
  std::set<std::string_view> paths;
  for (auto& x : all_calls())
    paths.insert(x.counted_path());
  return {std::from_range, paths};
}

} // namespace nacre
