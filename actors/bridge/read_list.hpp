#pragma once

#include <functional>
#include <string>
#include <vector>

#include "actors/base/nacos_network.hpp"

namespace nacre {

/// Sends a request to one server of Nacos, and calls the function once with the answer.
using page_source = std::function<void(nacos_query_for, std::function<void(const nacos_page&)>)>;

/// How many items to ask for at a time.
inline constexpr std::size_t items_per_page = 500;

enum class page_end : std::uint8_t {
  more,
  last,
  /// No other part has to be read.
  complete,
  unreadable,
};

/// For a page that has this many items.
inline page_end end_after(std::size_t items) {
  return items < items_per_page ? page_end::last : page_end::more;
}

struct paged_list {
  /// The list is read once for each, such as for each namespace.
  std::vector<std::string> parts;
  /// Runs on any thread. @param page from 1
  std::function<nacos_query(nacos_api, const std::string& part, std::size_t page)> query;
  /// Reads a page with the status 200.
  std::function<page_end(const nacos_page&, const std::string& part)> take;
};

/// Reads all pages of a list, one after another. A part that is refused doesn't stop the others.
/// @param done receives why the list is incomplete, or an empty text
void read_list(const page_source& from, paged_list list,
               std::function<void(const std::string& problem)> done);

} // namespace nacre
