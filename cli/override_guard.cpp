#include "cli/override_guard.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "cli/confirm.hpp"
#include "cli/service_name.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

std::set<std::string> emptied_since(const json_value& preview, const json_value& now) {
  std::map<std::string, json_value> expected;
  for (auto& x : preview["services"].elements())
    expected[service_name(x)] = x;
  std::set<std::string> names;
  for (auto& x : now["services"].elements())
    // Once no instance is usable, unhealthy ones count as available.
    for (auto* count : {"availableAfter", "usableAfter"})
      if (integer(expected[service_name(x)][count]) > 0 && integer(x[count]) == 0)
        names.insert(service_name(x));
  return names;
}

void undo_service(call& c, const json_value& service) {
  for (auto& step : service["undo"].elements()) {
    fields parameters = {{"namespaceId", cell(service["namespaceId"])},
                         {"service", std::string(service["service"].string().value_or(""))}};
    for (auto& [key, value] : step.members())
      parameters.emplace_back(key, value.scalar_text().value_or(""));
    c.node().send(step["enabled"] ? "PUT" : "DELETE", overrides_path, parameters);
  }
}

/// @returns what has become of the change
std::string undo_change(call& c, const json_value& answer, const std::set<std::string>& urgent) {
  auto services = answer["services"].elements();
  if (!std::ranges::all_of(services, [](auto& x) { return x["undo"].is_array(); }))
    return "this node's release can't undo the change";
  std::stable_partition(services.begin(), services.end(),
                        [&](auto& x) { return urgent.contains(service_name(x)); });
  try {
    for (auto& x : services)
      undo_service(c, x);
  } catch (const failure& x) {
    return std::string("the change can't be undone: ") + x.what();
  }
  return "the change was undone";
}

} // namespace

std::string preview_of(call& c, const std::string& method, fields parameters) {
  parameters.emplace_back("preview", "true");
  return c.node().send(method, overrides_path, parameters);
}

void confirm_emptied_services(const json_value& preview) {
  std::string names;
  for (auto& x : preview["services"].elements())
    if (integer(x["availableBefore"]) > 0 && integer(x["availableAfter"]) == 0)
      names += (names.empty() ? "" : ", ") + printable(service_name(x));
  if (!names.empty())
    confirm(names + " would have no available instance.\nContinue?",
            names + " would have no available instance; use --yes if you want this");
}

void require_remaining(call& c, const json_value& preview, const fields& parameters,
                       const json_value& answer) {
  auto emptied = emptied_since(preview, json_answer(preview_of(c, "PUT", parameters)).root());
  if (!emptied.empty())
    throw failure(printable(*emptied.begin()) + " has lost its other instances in the meantime; "
                    + undo_change(c, answer, emptied),
                  exit_status::unhealthy);
}

} // namespace nacre::cli
