// nacre apply: publishes what has changed in a folder, like `git push`.
#include <iostream>
#include <map>
#include <ranges>

#include "cli/command_table.hpp"
#include "cli/configs/config_arguments.hpp"
#include "cli/configs/folder_listing.hpp"
#include "cli/configs/git_ignores.hpp"
#include "cli/configs/planned_import.hpp"
#include "cli/confirm.hpp"
#include "cli/line_diff.hpp"
#include "cli/read_content.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

void require_exported(const call& c, const config_folder& folder) {
  auto name = printable(c["FOLDER"]);
  if (c.has("--group"))
    throw failure("the folder decides the groups, so --group can't be used",
                  exit_status::wrong_usage);
  if (folder.id().empty())
    throw failure(
      name + " has no file .nacre-versions. Run nacre export for it once, and commit the result");
  if (!folder.misplaced().empty())
    throw failure("these files are not of the form GROUP/DATA_ID: "
                  + with_visible_characters(join_list(folder.misplaced(), ", ")));
  if (folder.files().empty())
    throw failure(name + " has no configurations, so nothing was changed");
}

/// The files that differ, and with `--prune` the configurations without one.
import_set changes_of_folder(const call& c, const config_folder& folder,
                             const folder_listing& listing) {
  import_set set;
  std::set<std::string> groups;
  auto add = [&](const file_name& name) -> imported_config& {
    return set.configs[{c.namespace_id(), name.first, name.second}] = {
             .seen = folder.seen(name, listing.store)};
  };
  for (const auto& name : folder.files()) {
    groups.insert(name.first);
    if (folder.is_link(name)) { // it could lead to a secret of this machine
      add(name).problem = "it is a symbolic link, or in one. Replace that with a copy";
      continue;
    }
    auto bytes = folder.read(name);
    if (auto row = listing.rows.find(name);
        row != listing.rows.end() && has_md5(bytes, row->second.md5))
      continue;
    if (auto content = content_of_file(std::move(bytes)))
      add(name).content = *std::move(content);
    else
      add(name).problem = "it is not UTF-8 text. Save it as UTF-8 and try again";
  }
  std::map<std::string, file_name> gone;
  for (const auto& [name, x] : listing.rows)
    if (c.has("--prune") && !folder.files().contains(name)
        && (x.is_known || groups.contains(name.first) || !folder.seen(name, listing.store).empty()))
      gone.emplace(path_of(name), name);
  for (const auto& path : ignored_by_git(c["FOLDER"], {std::from_range, std::views::keys(gone)}))
    gone.erase(path); // nobody has deleted that file
  for (const auto& x : gone)
    add(x.second).is_removed = true;
  return set;
}

void print_differences(call& c, std::ostream& out, const config_folder& folder,
                       const folder_listing& listing, const std::set<file_name>& changed) {
  auto print = [&](const file_name& name, const std::string& before) {
    auto after = content_of_file(folder.read(name));
    out << "\n=== " << with_visible_characters(path_of(name)) << '\n'
        << line_diff(before, after.value_or(""));
  };
  std::set<file_name> existing;
  for (const auto& name : changed) {
    if (folder.is_link(name))
      continue;
    if (auto row = listing.rows.find(name); row == listing.rows.end())
      print(name, "");
    else if (row->second.left_out.empty())
      existing.insert(name);
  }
  read_contents(c, existing, print);
}

void apply_folder(call& c) {
  config_folder folder(c["FOLDER"], c.namespace_id());
  require_exported(c, folder);
  folder_listing listing(c, folder);
  auto set = changes_of_folder(c, folder, listing);
  std::set<file_name> changed;
  for (const auto& [key, x] : set.configs)
    if (!x.is_removed)
      changed.emplace(key.group, key.data_id);
  fields parameters{{"folder", folder.id()},
                    {"namespaceId", c.namespace_id()},
                    {"overwrite", c.has("--overwrite") ? "true" : "false"}};
  add_publish_options(c, parameters);
  // The files of a request share the time for their syntax checks.
  constexpr std::size_t request_bytes = std::size_t{512} * 1024;
  planned_import planned(c, "/nacre/admin/folder", std::move(parameters), std::move(set),
                         request_bytes);
  const auto& plan = planned.steps;
  auto& out = c["--output"] == "json" ? std::cerr : c.out;
  if (plan.rows.size() > 0)
    plan.rows.print(out);
  out << plan.count("add") << " to add, " << plan.count("replace") << " to replace, "
      << plan.count("remove") << " to remove, " << folder.files().size() - changed.size()
      << " unchanged, " << plan.count("refuse") << " refused" << '\n'
      << std::flush;
  if (c.has("--dry-run") && !c.has("--yes"))
    print_differences(c, out, folder, listing, changed);
  if (plan.count("refuse") > 0)
    throw failure("nothing was changed, because of the refused files");
  if (plan.count("add") + plan.count("replace") + plan.count("remove") == 0)
    return;
  if (c.has("--dry-run")) {
    c.status = exit_status::unhealthy;
    return;
  }
  if (!c.has("--yes"))
    confirm("Apply this to " + c.place() + '?', "nothing has changed; use --yes to apply this");
  auto done = planned.carry_out("the run");
  out << "applied: " << done.written() << '\n';
}

} // namespace

void add_apply_command(command_table& table) {
  table.push_back(
    {.subject = "Configurations",
     .name = "apply",
     .help = "Publishes the changed files of an exported folder. It shows a plan and asks for "
             "confirmation. If it refuses a file, for example after a change by hand, it changes "
             "nothing.",
     .arguments = {{"FOLDER", "The folder, with a file GROUP/DATA_ID for each configuration."}},
     .options = {{"--dry-run", "",
                  "Only show the plan and the differences. The exit status is 10 if something "
                  "would change."},
                 {"--yes", "", "Don't ask, and print no contents."},
                 {"--message", "TEXT", "For the history, such as the commit."},
                 {"--prune", "", "Delete the configurations whose files are gone."},
                 {"--overwrite", "", "Also undo changes by hand."},
                 {"--force", "", "Accept files that fail the syntax check."}},
     .run = apply_folder});
}

} // namespace nacre::cli
