#include "cli/sites/site_texts.hpp"

#include <algorithm>

#include "cli/text_table.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"

namespace nacre::cli {

namespace {

bool is_true(const json_value& x) { return x.boolean() == true; }

/// As in `min (30% of 9)`.
std::string min_text(const json_value& sites) {
  auto min = cell(sites["min"]);
  return "min (" + min + (min.ends_with('%') ? " of " + cell(sites["usableAtPreferredSites"]) : "")
         + ')';
}

void explain_used(std::ostream& out, const json_value& sites) {
  auto usable = sites["usableHere"].integer();
  auto here = sites["listedHere"].integer();
  std::string others;
  for (auto& x : sites["others"].elements())
    if (is_true(x["used"]))
      others += " and " + cell(x["listed"]) + " of " + printable(cell(x["name"]));
  out << "Callers get " << (here == 0 ? "no instance" : counted(here, "instance"))
      << " of this site" << others;
  if (others.empty())
    out << ".\n";
  else if (is_true(sites["evacuated"]))
    out << ": this site is evacuated.\n";
  else if (usable < sites["needed"].integer())
    out << ": " << usable << " is less than " << min_text(sites) << ".\n";
  else
    out << ".\n";
  if (is_true(sites["reachesProtection"]) && here > 0)
    out << "So few are healthy that callers also get the unhealthy ones of this site.\n";
  for (auto& x : sites["keptClusters"].elements())
    out << "The cluster " << printable(cell(x))
        << " stays here: callers get it from no other site.\n";
}

std::string why_unused(const json_value& sites, const json_value& site) {
  constexpr std::int64_t stale_ms = 20'000;
  auto age = site["ageMs"].integer();
  if (sites["needed"].integer() == 0)
    return "min is 0";
  if (cell(site["state"]) == "stale")
    return age > stale_ms ? "nothing has arrived from there for " + span_text(age)
                          : "it was stale, and has not recovered yet";
  if (cell(site["state"]) == "evacuated")
    return "that site is evacuated";
  return min_text(sites) + " is reached without that site";
}

void explain_left_out(std::ostream& out, const json_value& site) {
  constexpr std::pair<const char*, const char*> reasons[] = {
    {"outsideNetworks", "the address is outside of the site's --networks"},
    {"invalid", "a client could not register that here"},
    {"overLimit", "the list exceeds a limit, see nacre limits"},
    {"withoutDubboMetadata", "Dubbo's metadata has not arrived yet"},
    {"knownAddress", "this site or an earlier one has the same address"}};
  for (auto [key, reason] : reasons)
    if (auto count = site["leftOut"][key].integer(); count > 0)
      out << counted(count, "instance") << " of " << printable(cell(site["name"]))
          << (count == 1 ? " is" : " are") << " left out: " << reason << ".\n";
}

} // namespace

std::string age_text(std::int64_t ms) {
  constexpr std::int64_t exact_ms = 10'000;
  return ms >= exact_ms ? span_text(ms)
                        : std::to_string(ms / 1'000) + '.' + std::to_string(ms / 100 % 10) + " s";
}

std::string some_names(const std::vector<std::string>& names, std::int64_t count) {
  constexpr std::size_t shown_max = 10;
  auto shown = std::min(names.size(), shown_max);
  std::string text;
  for (std::size_t i = 0; i < shown; ++i)
    text += (i == 0 ? "" : ", ") + printable(names[i]);
  auto rest = count - static_cast<std::int64_t>(shown);
  return rest > 0 ? text + " and " + std::to_string(rest) + " more" : text;
}

void explain_sites(std::ostream& out, const json_value& sites) {
  explain_used(out, sites);
  for (auto& x : sites["others"].elements()) {
    auto name = printable(cell(x["name"]));
    if (auto count = x["usable"].integer(); count > 0 && !is_true(x["used"]))
      out << (count == 1 ? "The instance" : "The " + counted(count, "instance")) << " of " << name
          << (count == 1 ? " is" : " are") << " not used: " << why_unused(sites, x) << ".\n";
    else if (is_true(x["keptForClusters"]))
      out << name << " is only used for clusters that an evacuation would leave empty.\n";
    else if (is_true(x["used"]) && cell(x["state"]) != "current")
      out << name << " is " << printable(cell(x["state"]))
          << ", but no other site has a usable instance.\n";
    explain_left_out(out, x);
  }
}

} // namespace nacre::cli
