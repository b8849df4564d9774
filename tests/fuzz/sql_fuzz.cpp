// An SQL file: it reads the same in one piece and byte by byte, and its rows survive their way to a
// node.
#include <algorithm>
#include <string>
#include <vector>

#include "fuzz.hpp"
#include "import/read_sql.hpp"

using namespace nacre;

namespace {

constexpr std::size_t bytes_max = 256 * 1024;

/// The requests that import the file. Nothing if it is refused, or has no table of Nacos.
std::vector<std::string> requests_of(std::string_view sql, std::size_t part_bytes) {
  auto source = [&](char* buffer, std::size_t size) {
    auto count = sql.copy(buffer, std::min(size, part_bytes));
    sql.remove_prefix(count);
    return count;
  };
  try {
    auto set = read_sql(source, {bytes_max});
    return set ? import_requests(std::move(*set), bytes_max) : std::vector<std::string>();
  } catch (const import_error& failed) {
    fuzz::require(failed.what() != std::string_view(), "an error says nothing");
    return {};
  }
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  auto sql = fuzz::text_of(data, size);
  auto requests = requests_of(sql, size + 1);
  fuzz::require(requests == requests_of(sql, 1), "the file reads differently in pieces");
  for (auto& body : requests) {
    fuzz::require_json(body);
    fuzz::require(import_requests(read_import_request(body), body.size() * 2) == std::vector{body},
                  "a request reads differently");
  }
  return 0;
}
