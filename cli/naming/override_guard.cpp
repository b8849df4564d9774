#include "cli/naming/override_guard.hpp"

#include <algorithm>

#include "cli/confirm.hpp"
#include "cli/naming/service_name.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre::cli {

namespace {

std::map<std::string, json_value> services_by_name(const json_value& answer) {
  std::map<std::string, json_value> all;
  for (auto& x : answer["services"].elements())
    all[service_name(x)] = x;
  return all;
}

std::set<std::string> emptied_since(const std::map<std::string, json_value>& expected,
                                    const std::map<std::string, json_value>& now) {
  std::set<std::string> emptied;
  for (auto& [name, x] : now)
    // Once no instance is usable, unhealthy ones count as available.
    for (auto* count : {"availableAfter", "usableAfter"})
      if (auto known = expected.find(name);
          known != expected.end() && known->second[count].integer() > 0 && x[count].integer() == 0)
        emptied.insert(name);
  return emptied;
}

override_failure loss_in(const std::set<std::string>& emptied, const char* reason,
                         const std::string& result) {
  return {reason,
          printable(*emptied.begin()) + " has lost its other instances in the meantime; " + result};
}

/// The parameters of the requests that restore the earlier overrides.
std::vector<fields> undo_steps(const std::vector<json_value>& services) {
  std::vector<fields> steps;
  for (auto& service : services)
    for (auto& step : service["undo"].elements()) {
      steps.push_back(
        {{"namespaceId", cell(service["namespaceId"])}, {"service", service["service"].text()}});
      for (auto& [key, value] : step.members())
        steps.back().emplace_back(key, value.as_text());
    }
  return steps;
}

/// Nodes hide the loss of a last instance only for a moment, which is too short for one request per
/// service. @param scope the parameters of the change
void undo_together(call& c, fields scope, const std::vector<fields>& steps) {
  std::erase_if(scope, [](auto& x) {
    return x.first != "service" && x.first != "everywhere" && x.first != "namespaceId"
           && x.first != "groupName" && x.first != "instance"; // the audit log names it
  });
  json_writer body;
  body.begin_array();
  for (auto& step : steps) {
    body.begin_object();
    for (auto& [key, value] : step)
      body.field(key, value);
    body.end_object();
  }
  c.node().send("POST", std::string(overrides_path) + "/undo", scope, body.end_array().take());
}

/// @returns whether all were undone. Those that somebody has changed since then stay
bool undo_singly(call& c, const std::vector<fields>& steps) {
  bool is_complete = true;
  for (auto& step : steps)
    try {
      bool had_override = std::ranges::any_of(step, [](auto& x) { return x.first == "enabled"; });
      c.node().send(had_override ? "PUT" : "DELETE", overrides_path, step);
    } catch (const state_conflict&) {
      is_complete = false;
    }
  return is_complete;
}

} // namespace

std::string preview_of(call& c, const std::string& method, fields parameters) {
  parameters.emplace_back("preview", "true");
  return c.node().send(method, overrides_path, parameters);
}

void confirm_emptied_services(const json_value& preview) {
  constexpr std::size_t named_max = 10;
  std::vector<std::string> emptied;
  for (auto& x : preview["services"].elements())
    if (x["availableBefore"].integer() > 0 && x["availableAfter"].integer() == 0)
      emptied.push_back(printable(service_name(x)));
  auto names = join_first(named_max, emptied, ", ");
  if (emptied.size() > named_max)
    names += " and " + counted(emptied.size() - named_max, "other service");
  if (!names.empty())
    confirm(names + " would have no available instance.\nContinue?",
            names + " would have no available instance; use --yes if you want this");
}

void require_same_instances(const json_value& earlier, const json_value& now) {
  auto emptied = emptied_since(services_by_name(earlier), services_by_name(now));
  if (!emptied.empty())
    throw loss_in(emptied, "undone", "nothing was changed");
}

void require_same_services(const json_value& change, const json_value& now) {
  auto changed = services_by_name(change);
  for (auto& [name, x] : services_by_name(now))
    if (x["instances"].size() > changed[name]["instances"].size())
      throw override_failure("incomplete", "the instance has registered in " + printable(name)
                                             + " in the meantime; run the command again");
}

delayed_signals::delayed_signals() {
  sigset_t delayed;
  sigemptyset(&delayed);
  for (int signal : {SIGINT, SIGTERM, SIGHUP})
    sigaddset(&delayed, signal);
  pthread_sigmask(SIG_BLOCK, &delayed, &before_);
}

delayed_signals::~delayed_signals() { pthread_sigmask(SIG_SETMASK, &before_, nullptr); }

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
  if (auto emptied = emptied_since(expected_, services_by_name(now)); !emptied.empty())
    throw undo(emptied);
}

override_failure override_guard::undo(const std::set<std::string>& urgent) {
  auto services = answer_["services"].elements();
  std::ranges::stable_partition(services,
                                [&](auto& x) { return urgent.contains(service_name(x)); });
  auto steps = undo_steps(services);
  try {
    undo_together(call_, parameters_, steps);
  } catch (const failure&) {
    // There may be too many steps, or a conflict in one of them.
    try {
      if (!undo_singly(call_, steps))
        return loss_in(urgent, "not-undone", "overrides that were changed since then stay");
    } catch (const failure& x) {
      return loss_in(urgent, "not-undone", std::string("the change can't be undone: ") + x.what());
    }
  }
  bool was_unused = std::ranges::any_of(services, [&](auto& x) {
    return urgent.contains(service_name(x))
           && x["availableBefore"].integer() == x["availableAfter"].integer();
  });
  return loss_in(urgent, "undone",
                 was_unused ? "the instance got no calls before this command either, and stays so"
                            : "the change was undone");
}

} // namespace nacre::cli
