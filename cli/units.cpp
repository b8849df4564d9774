#include "cli/units.hpp"

#include <array>
#include <ctime>

#include <fmt/chrono.h>

namespace nacre::cli {

std::string span_text(std::int64_t ms) {
  constexpr std::int64_t second = 1000, minute = 60 * second, hour = 60 * minute, day = 24 * hour;
  auto in = [ms](std::int64_t unit, const char* name) { return std::to_string(ms / unit) + name; };
  return ms < second       ? in(1, " ms")
         : ms < 2 * minute ? in(second, " s")
         : ms < 2 * hour   ? in(minute, " min")
         : ms < 2 * day    ? in(hour, " h")
                           : in(day, " days");
}

std::string time_text(std::int64_t ms) {
  return ms <= 0 ? "-" : fmt::format("{:%F %T}", fmt::localtime(std::time_t{ms / 1000}));
}

std::string decimal_text(double x, int places) { return fmt::format("{:.{}f}", x, places); }

std::string bytes_text(std::int64_t bytes) {
  constexpr std::array units{"B", "kB", "MB", "GB", "TB"};
  auto value = static_cast<double>(bytes);
  std::size_t unit = 0;
  for (; value >= 1000 && unit + 1 < units.size(); ++unit)
    value /= 1000;
  return decimal_text(value, unit == 0 || value >= 100 ? 0 : 1) + ' ' + units[unit];
}

} // namespace nacre::cli
