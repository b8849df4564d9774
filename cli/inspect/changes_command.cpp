// nacre changes: what people have changed lately.
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/units.hpp"
#include "protocol/configs/config_entry.hpp"

namespace nacre::cli {

namespace {

/// The service or configuration, such as `shop` or `test: group@@app.yaml`.
std::string changed_name(const json_value& x) {
  auto name = grouped_name(x["groupName"], x["name"]);
  auto space = cell(x["namespaceId"]);
  return space == "public" ? name : space + ": " + name;
}

/// `published`, or `published (beta)` for a version that only some clients get.
std::string change_text(const json_value& x) {
  auto gray = x["gray"].text();
  if (gray == rollout_name)
    return cell(x["what"]) == "removed" ? "rollout ended" : "rollout started";
  return cell(x["what"]) + (gray.empty() ? "" : " (" + gray + ')');
}

std::string reason_text(const json_value& x) {
  auto text = x["reason"].text();
  if (auto until = x["until"].integer(); until != 0)
    text += (text.empty() ? "until " : ", until ") + time_text(until);
  return text;
}

void list_latest_changes(call& c) {
  fields parameters = {{"limit", "100"}, {"address", c["ADDRESS"]}};
  if (c.has("--namespace"))
    parameters.emplace_back("namespaceId", c.namespace_id());
  auto json = c.node().get("/nacre/admin/changes", parameters);
  json_answer answer(json);
  text_table rows({"TIME", "BY", "WHAT", "NAME", "INSTANCE", "REASON"});
  text_table names({"NAME"});
  for (auto& x : answer.root()["changes"].elements()) {
    rows.add({time_text(x["at"].integer()), cell(x["by"]), change_text(x), changed_name(x),
              x["instance"].as_text(), reason_text(x)});
    names.add({changed_name(x)});
  }
  if (rows.size() == 0)
    c.require_namespace();
  c.show(json, c["--output"] == "name" ? names : rows);
}

} // namespace

void add_changes_command(command_table& table) {
  table.push_back(
    {.subject = "Cluster",
     .name = "changes",
     .help =
       "Lists the last 100 changes that users made to services and configurations, newest first.",
     .arguments = {{"ADDRESS",
                    "Only changes of instances at this IP address, and those that "
                    "were made from it.",
                    true}},
     .run = list_latest_changes});
}

} // namespace nacre::cli
