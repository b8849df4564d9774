// The commands that decide which version of a prompt, a skill or an AgentSpec clients get.
#include "cli/ai/ai_calls.hpp"
#include "cli/command_table.hpp"
#include "cli/confirm.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "protocol/ai/version_order.hpp"

namespace nacre::cli {

namespace {

void ask_about_resource(call& c, const std::string& question) {
  if (!c.has("--yes"))
    confirm_on_terminal(question + " in " + c.place() + '?');
}

void submit_ai_draft(call& c) {
  named_resource named(c);
  auto digest = c["--digest"];
  if (digest.empty()) {
    auto shown = named.compare_draft(named.read());
    c.out << shown.text << std::endl;
    if (shown.digest.empty())
      throw failure("the node names no digest for this draft. It may be older than this binary");
    confirm("Release this draft in " + c.place() + '?',
            "nothing was submitted; to release this content, add --digest "
              + printable(shown.digest));
    digest = shown.digest;
  }
  named.send("POST", "/submit", {{"ifVersion", digest}});
  named.report("submitted: " + c["RESOURCE"]);
}

void move_ai_label(call& c) {
  named_resource named(c);
  const auto& label = c["LABEL"];
  if (c.has("VERSION") == c.has("--remove") || (label == ai::latest_label && c.has("--remove")))
    throw failure("name either a version or --remove. The label latest can only be moved",
                  exit_status::wrong_usage);
  auto x = named.read();
  if (c.has("--remove") && !x.labels.contains(label))
    throw failure("there is no label " + in_quotes(label), exit_status::not_found);
  if (const auto* to = x.find(c["VERSION"]); to && to->state == ai::version_state::offline)
    throw failure("the version " + to->version + " is offline, so clients would get nothing");
  named.send(c.has("--remove") ? "DELETE" : "PUT", "/label",
             {{"label", label}, {"version", c["VERSION"]}, {"ifVersion", version_at(x, label)}});
  named.report(c.has("--remove") ? "removed the label " + label
                                 : label + " points to " + c["VERSION"]);
}

/// The highest online version below the latest.
std::string version_before_latest(const ai::resource& x) {
  std::string found;
  for (const auto& one : x.versions)
    if (one.state == ai::version_state::online
        && ai::is_lower_version(one.version, x.latest()->version)
        && (found.empty() || ai::is_lower_version(found, one.version)))
      found = one.version;
  if (found.empty())
    throw failure("no earlier version is online. Name one, or use nacre ai offline");
  return found;
}

void roll_back_ai_resource(call& c) {
  named_resource named(c);
  auto x = named.read();
  if (!x.latest())
    throw failure("no version is online");
  auto bad = x.latest()->version, good = c.has("VERSION") ? c["VERSION"] : version_before_latest(x);
  ask_about_resource(c, "Replace " + bad + " of " + printable(c["RESOURCE"]) + " by "
                          + printable(good));
  named.send("POST", "/offline", {{"version", bad}, {"replacement", good}, {"ifVersion", bad}});
  named.report("rolled back: " + bad + " is offline");
}

void switch_ai_resource(call& c, const std::string& state) {
  named_resource named(c);
  auto what = c["RESOURCE"] + (c.has("VERSION") ? ' ' + c["VERSION"] : "");
  if (c.has("VERSION") && c["VERSION"].empty()) // an unset variable must not disable everything
    throw failure("the version is empty", exit_status::wrong_usage);
  auto x = named.read();
  std::string orphans;
  for (const auto& [label, version] : x.labels)
    if (state == "offline" && version == c["VERSION"] && label != ai::latest_label)
      orphans += ". Clients that ask for the label " + label + " get an error until you move it";
  if (state == "offline")
    ask_about_resource(c, "Hide " + printable(what) + " from clients");
  named.send("POST", '/' + state, {{"version", c["VERSION"]}});
  named.report(state + ": " + what + orphans);
}

void remove_ai_resource(call& c) {
  named_resource named(c);
  auto x = named.read();
  if (c.has("--draft") && !x.draft())
    throw failure(printable(c["RESOURCE"]) + " has no draft", exit_status::not_found);
  auto what = (c.has("--draft") ? "the draft of " : "") + printable(c["RESOURCE"]);
  auto seen = c.has("--draft") ? named.compare_draft(x).digest : version_at(x, ai::latest_label);
  ask_about_resource(c, "Delete " + what);
  named.send("DELETE", c.has("--draft") ? "/draft" : "",
             seen.empty() ? fields() : fields{{"ifVersion", seen}});
  c.out << "removed: " << what << '\n';
}

void remove_ai_leftovers(call& c) {
  auto send = [&](const std::string& is_trial) {
    return c.node().send("DELETE", "/nacre/admin/ai/leftovers", {{"dryRun", is_trial}});
  };
  auto count_in = [](const std::string& json) {
    return counted(json_answer(json).root()["configurations"].integer(), "configuration");
  };
  if (!c.has("--timeout"))
    c.node().raise_timeout(std::chrono::hours(1));
  if (!c.has("--yes"))
    confirm_on_terminal("Delete " + count_in(send("true"))
                        + " with internal files of Nacos from all namespaces on " + c.node().name()
                        + '?');
  auto json = send("false");
  c.show(json, "removed " + count_in(json) + '\n');
}

} // namespace

void add_ai_release_commands(command_table& table) {
  const auto resource = resource_argument();
  const argument version{"VERSION", "Without it, the whole resource.", true};
  const option yes{"--yes", "", "Don't ask first."};
  add_ai_command(
    table, "submit",
    "Puts the draft online as the latest version. Shows what it changes, and asks first.",
    {resource}, {{"--digest", "DIGEST", "Don't ask: submit what nacre ai show printed."}},
    submit_ai_draft);
  add_ai_command(
    table, "label", "Points one label to a version, or removes it.",
    {resource, {"LABEL", "Such as stable or latest."}, {"VERSION", "An online version.", true}},
    {{"--remove", "", "Remove the label."}}, move_ai_label);
  add_ai_command(
    table, "rollback", "Takes the latest version offline, and gives its labels to an earlier one.",
    {resource, {"VERSION", "Default: the highest online version below the latest.", true}}, {yes},
    roll_back_ai_resource);
  add_ai_command(table, "offline", "Hides a version from clients.", {resource, version}, {yes},
                 [](call& c) { switch_ai_resource(c, "offline"); });
  add_ai_command(table, "online", "Shows a version to clients again.", {resource, version}, {},
                 [](call& c) { switch_ai_resource(c, "online"); });
  add_ai_command(table, "remove", "Deletes a prompt, skill or AgentSpec with all its versions.",
                 {resource}, {{"--draft", "", "Only delete its draft."}, yes}, remove_ai_resource);
  add_ai_command(table, "clean",
                 "Deletes the copies of Nacos' internal files that a bridge of 0.2.0 or an import "
                 "has left. Changes nothing in Nacos.",
                 {}, {yes}, remove_ai_leftovers);
}

} // namespace nacre::cli
