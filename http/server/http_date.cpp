#include "http/server/http_date.hpp"

#include <fmt/chrono.h>

namespace nacre {

std::string iso_time(std::int64_t ms) {
  return fmt::format("{:%FT%T}.{:03}+00:00", fmt::gmtime(std::time_t{ms / 1000}), ms % 1000);
}

std::string http_date(std::time_t time) {
  return fmt::format("{:%a, %d %b %Y %T} GMT", fmt::gmtime(time));
}

std::string_view date_header() {
  static thread_local std::time_t second = -1;
  static thread_local std::string line;
  if (auto now = std::time(nullptr); now != second) {
    second = now;
    line = "Date: " + http_date(now) + "\r\n";
  }
  return line;
}

} // namespace nacre
