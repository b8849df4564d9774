// The command that imports SQL files, archives and folders.
#include <algorithm>
#include <iostream>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/configs/config_arguments.hpp"
#include "cli/configs/planned_import.hpp"
#include "cli/confirm.hpp"
#include "cli/namespaces.hpp"
#include "cli/progress.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"
#include "import/read_path.hpp"

namespace nacre::cli {

namespace {

import_set read_source(const call& c) {
  import_set set;
  try {
    import_place place{c["--namespace"], c["--group"], c.has("--folders-are-groups")};
    run_with_progress("reading " + printable(c["PATH"]),
                      [&] { set = read_path(c["PATH"], place); });
  } catch (const import_error& failed) {
    throw failure(with_visible_characters(failed.what()));
  }
  return set;
}

/// `-n` creates a missing namespace, unless that is the name of another one.
void check_named_namespace(call& c, import_set& set) {
  auto named = set.namespaces.find(c.namespace_id());
  if (named == set.namespaces.end() || !named->second.name.empty())
    return;
  try {
    c.require_namespace();
    set.namespaces.erase(named);
  } catch (const failure&) {
    auto known = namespaces_in(c.node().get("/v1/console/namespaces"));
    for (auto& [id, x] : set.namespaces)
      known.push_back({id, x.name});
    if (std::ranges::any_of(known, [&](auto& x) { return x.name == c.namespace_id(); }))
      throw failure(no_namespace(c.namespace_id(), known), exit_status::not_found);
  }
}

void print_preview(std::ostream& out, const import_steps& plan,
                   const std::vector<std::string>& notes) {
  if (plan.rows.size() > 0)
    plan.rows.print(out);
  for (auto& text : notes)
    out << "note: " << with_visible_characters(text) << '\n';
  out << plan.count("add") << " to add, " << plan.count("replace") << " to replace, "
      << plan.count("skip") << " to skip, " << plan.count("keep") << " unchanged, "
      << plan.count("refuse") << " refused" << std::endl;
}

void run_import(call& c) {
  auto set = read_source(c);
  auto& out = c["--output"] == "json" ? std::cerr : c.out;
  check_named_namespace(c, set);
  auto notes = std::exchange(set.notes, {});
  bool is_empty = set.empty();
  fields parameters = {{"overwrite", c.has("--overwrite") ? "true" : "false"}};
  add_publish_options(c, parameters);
  planned_import planned(c, "/nacre/admin/import", std::move(parameters), std::move(set));
  const auto& plan = planned.steps;
  if (planned.is_open)
    notes.emplace_back("anybody can read and change this data, until you set "
                       "nacos.core.auth.enabled=true");
  if (plan.count("skip") > 0 && !c.has("--overwrite"))
    notes.emplace_back("--overwrite replaces configurations and namespaces that exist");
  print_preview(out, plan, notes);
  if (is_empty)
    throw failure(printable(c["PATH"]) + " has nothing to import");
  if (plan.count("add") + plan.count("replace") > 0 && !c.has("--yes"))
    confirm("Import this into " + c.node().name() + '?',
            "nothing has changed; use --yes to import this");
  auto done = planned.carry_out("the import");
  if (c["--output"] != "json")
    c.out << "imported " << done.written() << '\n';
  if (plan.count("refuse") > 0)
    c.status = exit_status::unhealthy;
}

} // namespace

void add_import_command(command_table& table) {
  table.push_back(
    {.subject = "Configurations",
     .name = "import",
     .help =
       "Imports an SQL file for Nacos, an archive or a folder. It shows the changes first, and "
       "asks. The exit status is 10 if something was refused.",
     .arguments = {{"PATH", "Also a data folder of Nacos, or - for SQL on standard input."}},
     .options = {{"--yes", "", "Don't ask."},
                 {"--overwrite", "",
                  "Replace configurations and namespaces that exist and differ."},
                 force_option(),
                 {"--folders-are-groups", "", "The folder that contains a file is its group."}},
     .run = run_import});
}

} // namespace nacre::cli
