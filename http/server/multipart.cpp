#include "http/server/multipart.hpp"

#include <algorithm>
#include <string>

#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::size_t form_parts_max = 1'024;
constexpr std::size_t part_head_bytes_max = 16 * 1024;

/// The value of the `Content-Disposition` header in `head`, empty if there is none.
std::string_view disposition(std::string_view head) {
  while (!head.empty()) {
    auto line = head.substr(0, head.find("\r\n"));
    head.remove_prefix(std::min(head.size(), line.size() + 2));
    constexpr std::string_view name = "content-disposition:";
    if (starts_with_ignore_case(line, name))
      return line.substr(name.size());
  }
  return {};
}

} // namespace

std::optional<std::string_view> header_attribute(std::string_view header, std::string_view name) {
  while (true) {
    auto end = header.find_first_of("=;");
    if (end == std::string_view::npos)
      return std::nullopt;
    auto key = trim(header.substr(0, end));
    bool has_value = header[end] == '=';
    header.remove_prefix(end + 1);
    if (!has_value)
      continue;
    header.remove_prefix(std::min(header.find_first_not_of(" \t"), header.size()));
    std::string_view value;
    if (header.starts_with('"')) {
      auto quote = header.find('"', 1);
      if (quote == std::string_view::npos)
        return std::nullopt;
      value = header.substr(1, quote - 1);
      header.remove_prefix(quote + 1);
    } else {
      value = trim(header.substr(0, header.find(';')));
    }
    if (equals_ignore_case(key, name))
      return value;
    header.remove_prefix(std::min(header.find(';'), header.size()));
  }
}

std::optional<std::vector<form_field>> read_multipart(std::string_view body,
                                                      std::string_view boundary) {
  if (boundary.empty() || boundary.size() > 70)
    return std::nullopt;
  std::vector<form_field> fields;
  auto mark = std::string("--").append(boundary);
  auto at = body.find(mark);
  for (std::size_t parts = 0; at != std::string_view::npos && parts <= form_parts_max; ++parts) {
    body.remove_prefix(at + mark.size());
    if (body.starts_with("--"))
      return fields;
    auto next = body.find(mark);
    auto head_end = body.substr(0, part_head_bytes_max).find("\r\n\r\n");
    if (next == std::string_view::npos || head_end == std::string_view::npos || head_end + 6 > next)
      return std::nullopt;
    auto head = body.substr(0, head_end);
    auto value = body.substr(head_end + 4, next - 2 - (head_end + 4));
    auto about = disposition(head);
    auto name = header_attribute(about, "name");
    if (name)
      fields.push_back(
        {*name, value,
         header_attribute(about, "filename") || header_attribute(about, "filename*")});
    at = next;
  }
  return std::nullopt; // too many parts, or the closing mark is missing
}

} // namespace nacre
