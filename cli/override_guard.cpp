#include "cli/override_guard.hpp"

#include <algorithm>

#include "cli/confirm.hpp"
#include "cli/service_name.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"

namespace nacre::cli {

namespace {

std::map<std::string, json_value> services_by_name(const json_value& answer) {
  std::map<std::string, json_value> all;
  for (auto& x : answer["services"].elements())
    all[service_name(x)] = x;
  return all;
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

override_guard::override_guard(call& c, const json_value& preview, const fields& parameters,
                               const json_value& answer)
  : call_(c), expected_(services_by_name(preview)), parameters_(parameters), answer_(answer) {
  check();
}

void override_guard::check() { judge(json_answer(preview_of(call_, "PUT", parameters_)).root()); }

void override_guard::try_to_check() {
  std::string json;
  try {
    json = preview_of(call_, "PUT", parameters_);
  } catch (const failure&) {
    return;
  }
  judge(json_answer(json).root());
}

void override_guard::judge(const json_value& now) {
  auto services = services_by_name(now);
  std::set<std::string> emptied;
  for (auto& [name, x] : services) {
    set_at_.try_emplace(name, integer(x["setAt"]));
    // Once no instance is usable, unhealthy ones count as available.
    for (auto* count : {"availableAfter", "usableAfter"})
      if (integer(expected_[name][count]) > 0 && integer(x[count]) == 0)
        emptied.insert(name);
  }
  if (!emptied.empty())
    throw failure(printable(*emptied.begin()) + " has lost its other instances in the meantime; "
                    + undo(services, emptied),
                  exit_status::unhealthy);
}

std::string override_guard::undo(const by_service& now, const std::set<std::string>& urgent) {
  auto services = answer_["services"].elements();
  if (!std::ranges::all_of(services, [](auto& x) { return x["undo"].is_array(); }))
    return "this node's release can't undo the change";
  auto replaced = std::erase_if(services, [&](auto& x) {
    auto known = now.find(service_name(x));
    return known != now.end() && integer(known->second["setAt"]) != set_at_[known->first];
  });
  std::stable_partition(services.begin(), services.end(),
                        [&](auto& x) { return urgent.contains(service_name(x)); });
  try {
    for (auto& x : services)
      undo_service(call_, x);
  } catch (const failure& x) {
    return std::string("the change can't be undone: ") + x.what();
  }
  if (replaced > 0)
    return "overrides that were changed since then stay";
  bool was_unused = std::ranges::any_of(services, [&](auto& x) {
    return urgent.contains(service_name(x))
           && integer(x["availableBefore"]) == integer(x["availableAfter"]);
  });
  return was_unused ? "the instance got no calls before this command either, and stays so"
                    : "the change was undone";
}

} // namespace nacre::cli
