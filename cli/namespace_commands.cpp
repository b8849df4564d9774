// The commands for namespaces.
#include <algorithm>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/confirm.hpp"
#include "cli/namespaces.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"

namespace nacre::cli {

namespace {

constexpr auto list_path = "/v1/console/namespaces";
constexpr auto change_path = "/v3/admin/core/namespace";

void list_namespaces(call& c) {
  auto json = c.node().get(list_path);
  json_answer answer(json);
  text_table rows({"NAMESPACE", "NAME", "CONFIGS", "DESCRIPTION"});
  for (auto& x : answer.root()["data"].elements()) {
    auto id = cell(x["namespace"]);
    rows.add({id.empty() ? "public" : id, cell(x["namespaceShowName"]), cell(x["configCount"]),
              cell(x["namespaceDesc"])});
  }
  c.show(json, rows);
}

void add_namespace(call& c) {
  auto& id = c["ID"];
  if (id == "public")
    throw failure("the namespace public always exists");
  const auto& name = c["NAME"].empty() ? id : c["NAME"];
  json_answer answer(c.node().get(list_path));
  auto all = answer.root()["data"].elements();
  auto known = std::ranges::find(all, id, [](auto& x) { return x["namespace"].text(); });
  if (known == all.end())
    c.node().send(
      "POST", change_path,
      {{"customNamespaceId", id}, {"namespaceName", name}, {"namespaceDesc", c["--description"]}});
  else if ((*known)["namespaceShowName"].text() != name
           || (*known)["namespaceDesc"].text() != c["--description"])
    throw failure("the namespace " + printable(id)
                  + " exists already, with another name or description");
  c.out << "namespace added: " << printable(id) << '\n';
}

/// The content of a namespace as text, such as `3 configurations and 1 service`.
std::string text_of(const namespace_content& x) {
  std::string text;
  if (x.configs > 0)
    text = counted(x.configs, "configuration");
  if (x.services > 0)
    text += (text.empty() ? "" : " and ") + counted(x.services, "service");
  return text;
}

void remove_namespace(call& c) {
  auto& id = c["ID"];
  auto name = printable(id);
  if (id == "public")
    throw failure("the namespace public can't be deleted");
  fields parameters = {{"namespaceId", id}};
  json_answer versions(c.node().get("/nacre/admin/namespaces"));
  auto known = namespaces_in(c.node().get(list_path));
  auto content = content_of(c.node(), id);
  if (std::ranges::none_of(known, [&](auto& x) { return x.id == id; }))
    throw failure(content.empty() ? no_namespace(id, known)
                                  : "nobody has created the namespace " + name
                                      + ", it exists as long as it contains something",
                  exit_status::not_found);
  auto rest = text_of(content);
  // The condition also requires that it is still empty.
  for (auto& x : versions.root()["namespaces"].elements())
    if (cell(x["namespaceId"]) == id && x["version"] && rest.empty() && !c.has("--yes"))
      parameters.emplace_back("ifVersion", cell(x["version"]));
  if (!c.has("--yes") && rest.empty())
    confirm_on_terminal("Remove the namespace " + name + " from " + c.node().name() + '?');
  else if (!c.has("--yes"))
    confirm("The namespace " + name + " contains " + rest
              + ". Clients can still use this afterwards.\nRemove its name and description from "
              + c.node().name() + '?',
            "removing the namespace " + name + " would leave its " + rest
              + "; use --yes if you want this");
  c.node().send("DELETE", change_path, parameters);
  c.out << "namespace removed: " << name << '\n';
  if (!rest.empty())
    c.out << "It still contains " << rest << ".\n";
}

} // namespace

void add_namespace_commands(command_table& table) {
  constexpr auto subject = "Namespaces";
  const argument id{"ID",
                    "As in --namespace: letters, digits, _ and -. Clients use it, not the name."};
  table.push_back({.subject = subject,
                   .name = "namespaces list",
                   .help = "Lists the namespaces that have been created.",
                   .run = list_namespaces});
  table.push_back(
    {.subject = subject,
     .name = "namespaces add",
     .help = "Creates a namespace. Imports and commands need one that exists, clients don't.",
     .arguments = {id, {"NAME", "The display name. Default: the ID.", true}},
     .options = {{"--description", "TEXT", "A description."}},
     .run = add_namespace});
  table.push_back(
    {.subject = subject,
     .name = "namespaces remove",
     .help =
       "Deletes the name and description of a namespace. Its services and configurations are kept.",
     .arguments = {id},
     .options = {{"--yes", "", "Don't ask."}},
     .run = remove_namespace});
}

} // namespace nacre::cli
