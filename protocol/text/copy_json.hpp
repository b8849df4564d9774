#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"

/// Writes values of a document again, with their members in the same order. Read the document with
/// `json_numbers::exact` to keep its numbers as they are.
namespace nacre {

inline void copy_json(json_writer& out, const json_value& x) {
  if (x.is_object()) {
    out.begin_object();
    for (auto& [key, value] : x.members())
      copy_json(out.key(key), value);
    out.end_object();
  } else if (x.is_array()) {
    out.begin_array();
    for (auto& one : x.elements())
      copy_json(out, one);
    out.end_array();
  } else if (auto text = x.string()) {
    out.string(*text);
  } else {
    out.raw(x.scalar_text().value_or("null"));
  }
}

inline std::string json_text(const json_value& x) {
  json_writer out;
  copy_json(out, x);
  return out.take();
}

inline std::string json_string(std::string_view text) { return json_writer().string(text).take(); }

/// A copy of an object in which these members are replaced or added.
/// @param changes keys with their JSON. An empty text removes the member
inline std::string
with_members(const json_value& object,
             const std::vector<std::pair<std::string_view, std::string>>& changes) {
  json_writer out;
  out.begin_object();
  for (auto& member : object.members())
    if (std::ranges::none_of(changes, [&](auto& x) { return x.first == member.first; }))
      copy_json(out.key(member.first), member.second);
  for (auto& [key, json] : changes)
    if (!json.empty())
      out.key(key).raw(json);
  return out.end_object().take();
}

} // namespace nacre
