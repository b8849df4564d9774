// The commands that take instances out of service, or change their weight.
#include <algorithm>
#include <sstream>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/confirm.hpp"
#include "cli/naming/offline_wait.hpp"
#include "cli/naming/override_guard.hpp"
#include "cli/naming/service_name.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

/// The words after `nacre offline` or `nacre weight`, with the service left out or not.
struct target {
  fields where;
  std::string instance;
  /// The word after the instance.
  std::string value;
};

/// All services, or those of the namespace and group that the user names.
fields everywhere_in(const call& c) {
  fields result = {{"everywhere", "true"}};
  if (c.has("--namespace"))
    result.emplace_back("namespaceId", c.namespace_id());
  if (c.has("--group"))
    result.emplace_back("groupName", c["--group"]);
  return result;
}

target target_of(const call& c, bool has_value) {
  target x;
  std::vector<std::string> words = {c["SERVICE"], c["INSTANCE"], c["WEIGHT"]};
  words.erase(std::remove(words.begin(), words.end(), ""), words.end());
  bool everywhere = c.has("--everywhere");
  if (words.size() != (everywhere ? 1U : 2U) + (has_value ? 1U : 0U)) {
    std::string rest = has_value ? " IP:PORT WEIGHT" : " IP:PORT";
    throw failure("expected SERVICE" + rest + ", or --everywhere" + rest, exit_status::wrong_usage);
  }
  x.where = everywhere ? everywhere_in(c) : c.admin_service();
  x.instance = words[everywhere ? 0 : 1];
  if (has_value)
    x.value = words.back();
  return x;
}

/// When operators expected the override to end, if the change removes this end. Otherwise 0.
std::int64_t removed_end(const json_value& answer) {
  std::int64_t latest = 0;
  for (auto& x : answer["services"].elements())
    latest = std::max(latest, x["removedEnd"].integer());
  return latest;
}

/// When the change ends by itself, and the number of instances that consumers can call afterwards,
/// for each changed service.
std::string summary_of(const json_value& answer) {
  std::ostringstream out;
  if (auto until = answer["until"].integer(); until != 0) {
    auto lasts = answer["lastsMs"].integer();
    out << "This override expires" << (lasts == 0 ? "" : " in " + span_text(lasts) + ',') << " at "
        << time_text(until) << ".\n";
  }
  for (auto& x : answer["services"].elements()) {
    out << printable(service_name(x)) << ": " << x["availableAfter"].integer()
        << " available (before: " << x["availableBefore"].integer() << ")";
    if (x["reachesProtection"].boolean() == true)
      out << "; so few are healthy that consumers also get the unhealthy ones";
    out << '\n';
  }
  if (answer["services"].size() == 0)
    out << "nothing to change\n";
  if (auto end = removed_end(answer); end != 0)
    out << "The previous override was to expire at " << time_text(end)
        << ". Now it doesn't expire; to set a duration, use --for.\n";
  return out.str();
}

std::string remark_about(const json_value& answer) {
  auto stays = [](auto& x) { return x["staysOffline"].boolean() == true; };
  return std::ranges::any_of(answer["services"].elements(), stays)
           ? "The instance stays offline. nacre overrides shows why, and nacre online ends it.\n"
           : "";
}

bool stops_calls(const fields& parameters) {
  return std::ranges::any_of(parameters, [](auto& x) {
    return (x.first == "enabled" && x.second == "false")
           || (x.first == "weight" && parse_double(x.second) == 0.0);
  });
}

/// Looks at the effect first, and asks if no instance or no end would be left.
/// @param json set to the node's latest answer, also if this fails later
void apply_change(call& c, const std::string& method, const fields& parameters, std::string& json) {
  if (!c.has("--yes") || c.has("--wait"))
    json = preview_of(c, method, parameters);
  json_answer expected(json);
  if (!c.has("--yes")) {
    confirm_emptied_services(expected.root());
    if (auto end = removed_end(expected.root()); end != 0)
      confirm_on_terminal("The existing override expires at " + time_text(end)
                          + ". Without --for, it will not expire.\nContinue?");
  }
  bool is_guarded = !c.has("--yes") && stops_calls(parameters);
  std::optional<offline_wait> wait;
  if (c.has("--wait"))
    wait.emplace(c, expected.root());
  // Reading the subscribers takes long enough for a parallel command to make its change.
  if (wait && is_guarded) {
    json = preview_of(c, method, parameters);
    require_same_instances(expected.root(), json_answer(json).root());
  }
  auto delay = is_guarded ? std::make_unique<delayed_signals>() : nullptr;
  json = c.node().send(method, overrides_path, parameters);
  json_answer answer(json);
  if (answer.root()["services"].size() == 0)
    c.require_namespace();
  std::optional<override_guard> guard;
  if (is_guarded)
    guard.emplace(c, expected.root(), parameters, answer.root());
  delay.reset();
  if (c["--output"] != "json")
    c.show(json, summary_of(answer.root()) + remark_about(answer.root()));
  c.out.flush();
  if (wait)
    wait->finish(answer.root(), parameters, guard ? &*guard : nullptr);
}

/// Adds the field `failure` to a JSON object.
std::string with_failure(const std::string& json, const override_failure& x) {
  json_writer out;
  out.begin_object().field("reason", x.reason).field("message", x.what()).end_object();
  return json.substr(0, json.rfind('}')) + R"(,"failure":)" + out.take() + '}';
}

void change(call& c, const std::string& method, const fields& parameters) {
  // JSON is printed at the end, so that one object has the change and its result.
  std::string json;
  try {
    apply_change(c, method, parameters, json);
  } catch (const override_failure& x) {
    c.show(with_failure(json, x), "");
    throw;
  } catch (const failure&) {
    if (json_answer(json).root()["preview"].boolean() == false)
      c.show(json, "");
    throw;
  }
  c.show(json, "");
}

void set(call& c, const target& x, const std::string& field, const std::string& value) {
  auto parameters = x.where;
  parameters.insert(parameters.end(), {{"instance", x.instance},
                                       {"cluster", c["--cluster"]},
                                       {field, value},
                                       {"reason", c["--reason"]},
                                       {"for", c["--for"]}});
  parameters.emplace_back("release", c.has("--release") ? "true" : "false");
  change(c, "PUT", parameters);
}

void take_offline(call& c) {
  for (std::string option : {"--ignore-down", "--grace"})
    if (c.has(option) && !c.has("--wait"))
      throw failure(option + " needs --wait", exit_status::wrong_usage);
  if (c.has("--release") && !c.has("--for"))
    throw failure("--release needs --for", exit_status::wrong_usage);
  set(c, target_of(c, false), "enabled", "false");
}

void take_online(call& c) { set(c, target_of(c, false), "enabled", "true"); }

void set_weight(call& c) {
  auto x = target_of(c, true);
  set(c, x, "weight", x.value);
}

void clear_overrides(call& c) {
  auto parameters = c.has("SERVICE") ? c.admin_service() : everywhere_in(c);
  parameters.emplace_back("instance", c["--clear"]);
  if (c.has("--reason"))
    parameters.insert(parameters.end(), {{"part", "offline"}, {"reason", c["--reason"]}});
  change(c, "DELETE", parameters);
}

void list_overrides(call& c) {
  if (c.has("--clear"))
    return clear_overrides(c);
  if (c.has("--reason"))
    throw failure("--reason needs --clear", exit_status::wrong_usage);
  auto parameters = c.has("SERVICE") ? c.admin_service() : fields();
  parameters.emplace_back("limit", "10000");
  auto json = c.node().get(overrides_path, parameters);
  json_answer answer(json);
  text_table rows({"INSTANCE", "SERVICE", "STATE", "WEIGHT", "UNTIL", "BY", "REASON"});
  for (auto& x : answer.root()["overrides"].elements()) {
    if (c.has("--namespace") && cell(x["namespaceId"]) != c.namespace_id())
      continue;
    for (auto& part : x["parts"].elements())
      rows.add({cell(x["instance"]), service_name(x), cell(part["part"]),
                part["weight"] ? cell(part["weight"]) : "-", time_text(part["until"].integer()),
                cell(part["setBy"]), cell(part["reason"])});
  }
  if (rows.size() == 0)
    c.require_namespace();
  c.show(json, rows);
}

} // namespace

void add_override_commands(command_table& table) {
  constexpr auto subject = "Services";
  const argument service{"SERVICE",
                         "A name such as shop, or group@@shop. Leave it out with "
                         "--everywhere.",
                         true};
  const argument instance{"INSTANCE", "IP:PORT, or only the IP address for all ports.", true};
  const option yes{"--yes", "", "Don't ask, even if no instance would be left."};
  const std::vector<option> options = {
    {"--everywhere", "", "In all services, or in those of --namespace and --group."},
    {"--reason", "TEXT",
     "A reason that other operators see. An instance has one offline entry for each reason."},
    {"--for", "TIME",
     "How long, such as 90s, 15m, 2h or 7d. Without a unit, seconds. Default: until it is changed, "
     "or the instance has been gone for a minute, or for a day if it is offline."},
    {"--cluster", "NAME", "Only instances of this cluster of the service."},
    yes,
  };
  auto offline_options = options;
  offline_options.push_back(
    {"--release", "", "With --for, give the address up: all its overrides end with this one."});
  offline_options.push_back({"--wait", "",
                             "Wait until all subscribers have confirmed the new list. After "
                             "--timeout (default: 120), name the late ones and exit with status "
                             "10."});
  offline_options.push_back({"--ignore-down", "",
                             "With --wait, treat a node that most nodes call DOWN as stopped. If "
                             "it is only cut off from them, its subscribers keep the instance."});
  offline_options.push_back({"--grace", "SECONDS",
                             "With --wait, wait this much longer for callers that cache lists, and "
                             "go on protecting the last instance meanwhile."});
  table.push_back(
    {.subject = subject,
     .name = "offline",
     .help = "Takes an instance offline. It stays registered, but consumers no longer get it.",
     .arguments = {service, instance},
     .options = offline_options,
     .run = take_offline});
  table.push_back({.subject = subject,
                   .name = "online",
                   .help = "Puts an instance back online, whatever the reasons were.",
                   .arguments = {service, instance},
                   .options = options,
                   .run = take_online});
  table.push_back({.subject = subject,
                   .name = "weight",
                   .help = "Changes how many requests an instance gets compared with others. The "
                           "default is 1. With weight 0, it gets no requests.",
                   .arguments = {service, instance, {"WEIGHT", "From 0 to 10000.", true}},
                   .options = options,
                   .run = set_weight});
  table.push_back(
    {.subject = subject,
     .name = "overrides",
     .help = "Lists the overrides of instances, and when they expire.",
     .arguments = {{"SERVICE", "Only of this service.", true}},
     .options = {{"--clear", "IP:PORT",
                  "Clears the override and restores the registered values, in SERVICE "
                  "or in all services."},
                 {"--reason", "TEXT",
                  "With --clear, only ends the offline entry with this reason."},
                 yes},
     .run = list_overrides});
}

} // namespace nacre::cli
