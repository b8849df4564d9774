// nacre find: where something is, and which command shows more about it.
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/shell_word.hpp"
#include "config/config_error.hpp"

namespace nacre::cli {

namespace {

/// @param what the command without its argument, such as `nacre instances`
std::string command_about(std::string what, const std::string& name, const std::string& space) {
  if (space != "public")
    what += " -n " + shell_word(space);
  // The parser would take such a name for an option.
  return what + (name.starts_with('-') ? " -- " : " ") + shell_word(name);
}

void add_match(text_table& rows, const json_value& x) {
  auto kind = cell(x["kind"]);
  auto space = cell(x["namespaceId"]);
  if (kind == "service") {
    auto name = grouped_name(x["groupName"], x["name"]);
    rows.add({name, kind, space, command_about("nacre instances", name, space)});
  } else if (kind == "configuration") {
    auto name = grouped_name(x["groupName"], x["dataId"]);
    rows.add({name, kind, space, command_about("nacre configs get", name, space)});
  } else if (kind == "address") {
    auto address = cell(x["address"]);
    rows.add({address, kind, "", command_about("nacre why", address, "public")});
  } else if (kind == "namespace") {
    rows.add({cell(x["name"]), kind, space, "nacre services -n " + shell_word(space)});
  }
}

void find_anything(call& c) {
  fields parameters = {{"text", c["TEXT"]}, {"limit", "50"}};
  if (c.has("--namespace"))
    parameters.emplace_back("namespaceId", c.namespace_id());
  auto json = c.node().get("/nacre/admin/search", parameters);
  json_answer answer(json);
  text_table rows({"NAME", "KIND", "NAMESPACE", "NEXT"});
  for (auto& x : answer.root()["found"].elements())
    add_match(rows, x);
  if (rows.size() == 0)
    throw failure("no name contains " + in_quotes(c["TEXT"]), exit_status::not_found);
  c.show(json, rows);
}

} // namespace

void add_find_command(command_table& table) {
  table.push_back({.subject = "Cluster",
                   .name = "find",
                   .help = "Finds services, configurations, IP addresses and namespaces, with the "
                           "command that shows more. Lists at most 50.",
                   .arguments = {{"TEXT", "Part of a name. Case-insensitive."}},
                   .run = find_anything});
}

} // namespace nacre::cli
