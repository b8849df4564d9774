// The commands that show prompts, skills and AgentSpecs.
#include <sstream>

#include "cli/ai/ai_calls.hpp"
#include "cli/command_table.hpp"
#include "cli/pages.hpp"
#include "cli/units.hpp"
#include "config/visible_text.hpp"
#include "protocol/ai/nacos_resource.hpp"

namespace nacre::cli {

namespace {

void list_ai_resources(call& c) {
  text_table rows({"RESOURCE", "LATEST", "LABELS", "DRAFT", "CHANGED"});
  std::string json;
  for (const auto& kind : ai::resource_kinds) {
    auto add = [&](const json_value& x) {
      std::string labels;
      for (auto& [label, version] : x["labels"].members())
        if (label != ai::latest_label)
          labels.append(labels.empty() ? "" : ", ").append(label).append("=").append(cell(version));
      rows.add({std::string(kind.word) + '/' + ai::name_in_nacos(kind.kind, x),
                x["enable"].boolean() == false ? "disabled" : cell(x["labels"][ai::latest_label]),
                labels, cell(x["editingVersion"]),
                time_text(x[x["updateTime"] ? "updateTime" : "gmtModified"].integer())});
    };
    json += (json.empty() ? "" : "\n")
            + read_pages(c.node(), "/v3/admin/ai" + std::string(kind.path) + "/list",
                         {{"namespaceId", c.namespace_id()},
                          {std::string(kind.admin_parameter), c["TEXT"]},
                          {"search", "blur"}},
                         add);
  }
  if (rows.size() == 0)
    c.require_namespace();
  c.show(json, rows);
}

void print_resource_versions(std::ostream& out, const ai::resource& x) {
  text_table rows({"VERSION", "STATE", "LABELS", "AUTHOR", "CHANGED", "MESSAGE"});
  for (auto one = x.versions.rbegin(); one != x.versions.rend(); ++one) {
    std::string labels;
    for (const auto& [label, version] : x.labels)
      if (version == one->version)
        labels.append(labels.empty() ? "" : ", ").append(label);
    rows.add({one->version, std::string(to_string(one->state)), labels,
              one->author + (one->approver.empty() ? "" : ", approved by " + one->approver),
              time_text(one->updated_ms), one->message});
  }
  rows.print(out);
}

void print_resource_changes(std::ostream& out, call& c, const config_key& key) {
  text_table rows({"TIME", "USER", "CHANGE"});
  try {
    json_answer page(c.node().get("/v3/admin/cs/history/list", {{"namespaceId", key.namespace_id},
                                                                {"groupName", key.group},
                                                                {"dataId", key.data_id},
                                                                {"pageNo", "1"},
                                                                {"pageSize", "10"}}));
    for (auto& x : page.root()["data"]["pageItems"].elements())
      rows.add({time_text(x["modifyTime"].integer()), cell(x["srcUser"]),
                cell(x["opType"]).starts_with('D') ? "deleted" : cell(x["message"])});
    rows.print(out);
  } catch (const not_permitted&) {
    out << "To see its changes, you need the permission to read the configuration " << key.group
        << "@@" << key.data_id << ".\n";
  }
}

void show_ai_resource(call& c) {
  named_resource named(c);
  auto json = named.details();
  auto x = named.in(json);
  std::ostringstream out;
  if (!x.description.empty())
    out << with_visible_characters(x.description) << '\n';
  out << served_text(x) << '\n';
  json_answer answer(json);
  if (auto open = answer.root()["data"]["request"])
    out << with_visible_characters(cell(open["by"]) + " has asked to " + cell(open["what"]))
        << ". Another user can confirm this until " << time_text(open["until"].integer()) << ".\n";
  print_resource_versions(out << '\n', x);
  print_resource_changes(out << '\n', c, named.name.key());
  if (x.draft())
    out << '\n' << named.compare_draft(x).text;
  c.show(json, out.str());
}

} // namespace

void add_ai_list_commands(command_table& table) {
  add_ai_command(table, "list", "Lists the prompts, skills and AgentSpecs of a namespace.",
                 {{"TEXT", "Only names that contain this.", true}}, {}, list_ai_resources);
  add_ai_command(
    table, "show",
    "Shows the versions, labels and recent changes of one, and what its draft would change.",
    {resource_argument()}, {}, show_ai_resource);
}

} // namespace nacre::cli
