// The commands for drafts of configurations.
#include <chrono>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/configs/config_arguments.hpp"
#include "cli/configs/encrypted_config.hpp"
#include "cli/configs/future_time.hpp"
#include "cli/confirm.hpp"
#include "cli/line_diff.hpp"
#include "cli/read_content.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/parse_span.hpp"

namespace nacre::cli {

namespace {

const std::string drafts_path = "/nacre/admin/drafts";

std::int64_t draft_clock_ms() {
  auto now = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
}

/// The option `--at` in milliseconds since 1970. 0 for `now`.
std::int64_t time_to_publish(const call& c) {
  auto at = c["--at"] == "now" ? 0 : future_time(c["--at"], draft_clock_ms());
  if (!at)
    throw failure("--at can't be " + in_quotes(c["--at"])
                    + ", expected a time such as '2027-01-31 03:00', or a duration such as 2h",
                  exit_status::wrong_usage);
  return *at;
}

/// The cluster adds a duration to its own time, as this machine's clock may be wrong. Earlier
/// releases only read `publishAt`.
void add_time_to_publish(const call& c, fields& parameters) {
  if (!c.has("--at"))
    return;
  parameters.emplace_back("publishAt", std::to_string(time_to_publish(c)));
  if (parse_span(c["--at"]))
    parameters.emplace_back("publishIn", c["--at"]);
}

// --- texts ---

std::string_view draft_text(const json_value& x) { return x.string().value_or(""); }

std::string state_of_draft(const json_value& x) {
  return cell(x["state"]) + (x["outdated"].boolean() == true ? ", outdated" : "");
}

bool starts_rollout(const json_value& x) {
  return draft_text(x["gray"]) == rollout_name && draft_text(x["action"]) == "publish";
}

/// Such as `publish the version beta of app.yaml in the namespace prod`.
std::string effect_of_draft(const json_value& x) {
  auto gray = draft_text(x["gray"]);
  auto what = gray.empty() ? " " : " the version " + std::string(gray) + " of ";
  return with_visible_characters(
    (starts_rollout(x) ? "start a rollout of " : cell(x["action"]) + what)
    + grouped_name(x["groupName"], x["dataId"]) + " in the namespace " + cell(x["namespaceId"]));
}

/// The fields besides the content that the draft changes.
std::string changed_fields(const json_value& before, const json_value& after) {
  std::string text;
  auto compare = [&](const std::string& name, const json_value& a, const json_value& b) {
    if (draft_text(a) != draft_text(b))
      text += with_visible_characters(name + ": '" + std::string(draft_text(a)) + "' becomes '"
                                      + std::string(draft_text(b)) + "'")
              + '\n';
  };
  for (auto* name : {"clients", "encryptedDataKey"})
    compare(name, before[name], after[name]);
  for (auto* name : detail_names)
    compare(name, before["details"][name], after["details"][name]);
  return text;
}

std::string comparison_of_draft(const json_value& x) {
  auto text = "Draft " + cell(x["id"]) + ": " + effect_of_draft(x) + '\n';
  auto add = [&](const std::string& label, std::string_view value) {
    if (!value.empty())
      text += label + with_visible_characters(value) + '\n';
  };
  add("State:       ", state_of_draft(x));
  add("Author:      ", cell(x["author"]) + ", " + time_text(x["submittedAt"].integer()));
  add("Message:     ", draft_text(x["message"]));
  add("Publish at:  ", x["publishAt"].integer() == 0 ? "" : time_text(x["publishAt"].integer()));
  add("Approved by: ", draft_text(x["approvedBy"]));
  add("Closed by:   ", draft_text(x["closedBy"]));
  add("Reason:      ", draft_text(x["reason"]));
  add("Digest:      ", draft_text(x["digest"]));
  add("Rollout:     ",
      starts_rollout(x) ? "once approved, any writer can give it to all clients" : "");
  add("Warning:     ", draft_text(x["check"]["message"]));
  if (cell(x["state"]) == "published")
    return text + "\nSee nacre configs history for the change.\n";
  auto before = x["current"];
  auto after = x["proposed"];
  auto lines = line_diff(draft_text(before["content"]), draft_text(after["content"]));
  if (!after.is_object())
    return text + '\n' + lines
           + (draft_text(x["gray"]).empty()
                ? "The configuration is removed, with any gray versions.\n"
                : "Only this gray version is removed.\n");
  return text + '\n' + changed_fields(before, after)
         + (lines.empty() ? "The content is the same.\n" : lines);
}

// --- reading ---

void list_open_drafts(call& c) {
  auto json = c.node().get(
    drafts_path, {{"namespaceId", c["--namespace"]}, {"state", c.has("--all") ? "all" : "open"}});
  json_answer answer(json);
  text_table rows(
    {"DRAFT", "STATE", "NAMESPACE", "CONFIG", "ACTION", "AUTHOR", "PUBLISH AT", "MESSAGE"});
  for (auto& x : answer.root()["drafts"].elements()) {
    auto gray = draft_text(x["gray"]);
    rows.add({cell(x["id"]), state_of_draft(x), cell(x["namespaceId"]),
              grouped_name(x["groupName"], x["dataId"]),
              cell(x["action"]) + (gray.empty() ? "" : ' ' + std::string(gray)), cell(x["author"]),
              time_text(x["publishAt"].integer()), cell(x["message"])});
  }
  if (rows.size() == 0)
    c.require_namespace();
  c.show(json, rows);
}

std::string read_draft(call& c) {
  return c.node().get(drafts_path + "/comparison", {{"id", c["DRAFT"]}});
}

void show_draft(call& c) {
  auto json = read_draft(c);
  json_answer answer(json);
  c.show(json, comparison_of_draft(answer.root()));
}

// --- changes ---

/// Whether the configuration is known not to exist.
bool is_new_config(call& c, const fields& key) {
  try {
    c.node().get("/v3/admin/cs/config", key);
    return false;
  } catch (const failure& x) {
    return x.status() == exit_status::not_found;
  }
}

void send_draft(call& c, fields parameters) {
  add_publish_options(c, parameters);
  parameters.emplace_back("tag", c["--tag"]);
  add_time_to_publish(c, parameters);
  auto json = c.node().send("POST", drafts_path, parameters);
  json_answer answer(json);
  auto id = cell(answer.root()["id"]);
  c.show(json, "submitted: draft " + id + ", to " + effect_of_draft(answer.root())
                 + ". Another user must approve it: nacre drafts approve " + id + '\n');
}

void submit_content(call& c) {
  refuse_to_replace_encrypted(c);
  auto parameters = config_of(c);
  if (!c.has("--type") && is_new_config(c, parameters))
    parameters.emplace_back("type", type_by_name(c["CONFIG"]));
  if (c.has("--rollout"))
    parameters.emplace_back("action", "rollout");
  parameters.emplace_back("betaIps", c["--beta-ips"]);
  parameters.emplace_back("content", read_text(c["FILE"]));
  send_draft(c, std::move(parameters));
}

void submit_removal(call& c) {
  auto parameters = config_of(c);
  parameters.emplace_back("action", "remove");
  send_draft(c, std::move(parameters));
}

/// Shows the draft and asks. @returns the digest of what the user has seen
std::string confirm_draft(call& c) {
  json_answer answer(read_draft(c));
  auto x = answer.root();
  auto digest = cell(x["digest"]);
  if (x["outdated"].boolean() == true)
    throw failure(
      "the configuration has changed since the draft was submitted, so it can't be approved");
  if (cell(x["state"]) != "pending")
    throw failure("the state of draft " + cell(x["id"]) + " is " + printable(cell(x["state"])));
  auto at = c.has("--at") ? time_to_publish(c) : x["publishAt"].integer();
  c.out << comparison_of_draft(x) << std::endl;
  confirm("Approve draft " + cell(x["id"]) + ", and " + effect_of_draft(x)
            + (at > draft_clock_ms() ? " at " + time_text(at) : " now") + '?',
          "nothing was approved; to approve this content, add --digest " + printable(digest));
  return digest;
}

void approve_shown_draft(call& c) {
  fields parameters{{"id", c["DRAFT"]},
                    {"digest", c.has("--digest") ? c["--digest"] : confirm_draft(c)}};
  add_time_to_publish(c, parameters);
  auto json = c.node().send("POST", drafts_path + "/approve", parameters);
  json_answer answer(json);
  auto x = answer.root();
  c.show(json, cell(x["state"]) == "scheduled" ? "scheduled: " + effect_of_draft(x) + " at "
                                                   + time_text(x["publishAt"].integer()) + '\n'
                                               : "approved and done: " + effect_of_draft(x) + '\n');
}

void close_draft(call& c, const std::string& how, const std::string& question) {
  if (!c.has("--yes"))
    confirm_on_terminal(question + " draft " + printable(c["DRAFT"]) + " on " + c.node().name()
                        + "? It will not be published.");
  auto json =
    c.node().send("POST", drafts_path + how, {{"id", c["DRAFT"]}, {"reason", c["--reason"]}});
  json_answer answer(json);
  auto x = answer.root();
  c.show(json, cell(x["state"]) + ": draft " + cell(x["id"]) + ", to " + effect_of_draft(x) + '\n');
}

} // namespace

void add_draft_commands(command_table& table) {
  constexpr auto subject = "Review of configurations";
  const auto config = config_argument();
  const argument draft{"DRAFT", "Its number."};
  const option message{"--message", "TEXT", "A change message for the approver and the history."};
  const option at{"--at", "TIME",
                  "When to publish: a local time such as '2027-01-31 03:00', a duration such as "
                  "2h, or now."};
  const option yes{"--yes", "", "Don't ask first."};
  table.push_back({.subject = subject,
                   .name = "drafts list",
                   .help = "Lists the open drafts. Without --namespace, those of all namespaces.",
                   .options = {{"--all", "", "Also the latest closed ones."}},
                   .run = list_open_drafts});
  table.push_back({.subject = subject,
                   .name = "drafts show",
                   .help = "Shows what a draft would change.",
                   .arguments = {draft},
                   .run = show_draft});
  table.push_back(
    {.subject = subject,
     .name = "drafts submit",
     .help = "Submits new content of a configuration for review.",
     .arguments = {config, content_argument()},
     .options = {message,
                 at,
                 type_option(),
                 {"--beta-ips", "ADDRESSES", "Only for these clients, separated by commas."},
                 {"--tag", "TAG", "Only for clients with this tag."},
                 {"--rollout", "",
                  "Propose a rollout. After the approval, nacre rollouts continue drives it."},
                 force_option()},
     .run = submit_content});
  table.push_back({.subject = subject,
                   .name = "drafts submit-removal",
                   .help = "Submits the deletion of a configuration for review.",
                   .arguments = {config},
                   .options = {message, at, {"--tag", "TAG", "Only this gray version, or beta."}},
                   .run = submit_removal});
  table.push_back(
    {.subject = subject,
     .name = "drafts approve",
     .help = "Approves the draft of another user. Shows it and asks first, and then publishes it "
             "now or at its time.",
     .arguments = {draft},
     .options = {at, {"--digest", "DIGEST", "Don't ask: approve what nacre drafts show printed."}},
     .run = approve_shown_draft});
  table.push_back({.subject = subject,
                   .name = "drafts reject",
                   .help = "Rejects the draft of another user. It may be scheduled already.",
                   .arguments = {draft},
                   .options = {{"--reason", "TEXT", "A reason that the author sees."}, yes},
                   .run = [](call& c) { close_draft(c, "/reject", "Reject"); }});
  table.push_back({.subject = subject,
                   .name = "drafts withdraw",
                   .help = "Withdraws a draft of your own. It may be scheduled already.",
                   .arguments = {draft},
                   .options = {yes},
                   .run = [](call& c) { close_draft(c, "/withdraw", "Withdraw"); }});
}

} // namespace nacre::cli
