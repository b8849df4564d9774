#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "http/server/http_call.hpp"

/// Pages of lists.
namespace nacre {

/// Maximum number of rows per page.
inline constexpr std::int32_t page_size_max = 10'000;

/// Page `page` of `all`, with `size` rows per page. Numbers below 1 mean the first page.
template <class Items>
Items page_of(const Items& all, std::int64_t page, std::int64_t size) {
  auto count = static_cast<std::int64_t>(all.size());
  auto from = size < 1 ? count : std::min(count, (std::max<std::int64_t>(page, 1) - 1) * size);
  auto until = std::min(count, from + std::max<std::int64_t>(size, 0));
  return Items(all.begin() + from, all.begin() + until);
}

/// The part of a list that the request asks for.
struct page_number {
  std::int32_t number;
  std::int32_t size;
};

/// Reads `pageNo` and `pageSize`. Both are required and must be positive.
page_number required_page(const http_call& c);

/// Answers with one page of `rows`. `write(out, row)` adds a row as JSON.
/// @param count of all rows. Those after the page may be missing in `rows`
template <class Row, class Write>
reply page_reply(const http_call& c, page_number page, const std::vector<Row>& rows,
                 std::size_t count, Write write) {
  auto total = static_cast<std::int64_t>(count);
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

template <class Row, class Write>
reply page_reply(const http_call& c, page_number page, const std::vector<Row>& rows, Write write) {
  return page_reply(c, page, rows, rows.size(), write);
}

} // namespace nacre
