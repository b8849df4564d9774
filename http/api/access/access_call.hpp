#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "http/api/naming/service_json.hpp"
#include "http/server/http_call.hpp"
#include "protocol/access/access_change.hpp"

/// Parameters and answers of the calls that manage users, roles and permissions.
namespace nacre {

/// A required parameter, which may be empty. Keeps blanks, because a password can contain them.
std::string required_text(const http_call& c, std::string_view key);

/// A name for a new user or role. Refuses it if it is blank or too long, or contains control
/// characters.
std::string new_name(const http_call& c, std::string_view key);

/// Refuses an invalid value with 400.
[[noreturn]] void refuse_value(const http_call& c, std::string_view complaint);

/// The answer to a change: `text` if it succeeded, otherwise the error.
reply change_reply(dialect how, const outcome& result, std::string_view text);

/// A ticket that sends this answer.
ticket_ptr later_text(const http_call& c, std::string text);

/// Changes anything but passwords, and answers `text`.
std::optional<reply> change_and_answer(const http_call& c, access::change what, std::string text);

/// Selects the rows of a list by one of their names.
class name_filter {
public:
  /// Reads the parameter `key`. Without it, the list contains all rows. With `search=blur`, `*` in
  /// it stands for any text.
  name_filter(const http_call& c, std::string_view key);

  bool matches(std::string_view name) const;

private:
  std::string_view wanted_;
  bool has_wildcards_;
};

/// The part of a list that the request asks for.
struct page_number {
  std::int32_t number;
  std::int32_t size;
};

/// Reads `pageNo` and `pageSize`. Both are required and must be positive.
page_number required_page(const http_call& c);

/// Answers with one page of `rows`. `write(out, row)` adds a row as JSON.
template <class Row, class Write>
reply page_reply(const http_call& c, page_number page, const std::vector<Row>& rows, Write write) {
  auto total = static_cast<std::int64_t>(rows.size());
  json_writer out;
  out.begin_object()
    .field("totalCount", total)
    .field("pageNumber", page.number)
    .field("pagesAvailable", (total + page.size - 1) / page.size)
    .key("pageItems")
    .begin_array();
  for (auto& row : page_of(rows, page.number, page.size))
    write(out, row);
  out.end_array().end_object();
  return c.value(out);
}

/// Answers with those `names` that contain the text of the parameter `key`.
reply matching_names(const http_call& c, std::string_view key,
                     const std::set<std::string_view>& names);

} // namespace nacre
