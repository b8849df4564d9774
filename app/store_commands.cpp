#include "app/store_commands.hpp"

#include <chrono>
#include <iostream>
#include <optional>

#include <sys/stat.h>

#include "actors/store/scratch_folder.hpp"
#include "actors/store/store_tasks.hpp"
#include "app/random_id.hpp"
#include "app/services_file.hpp"
#include "cli/call.hpp"
#include "cli/confirm.hpp"
#include "cli/local_node.hpp"
#include "cli/progress.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "protocol/text/json_reader.hpp"

namespace nacre {

namespace fs = std::filesystem;

namespace {

if_incomplete wanted_if_incomplete(const cli::call& c) {
  return c.has("--incomplete") ? if_incomplete::write : if_incomplete::refuse;
}

/// Names what the store lacks. @returns the start of an error, or nothing if it has all contents
std::optional<std::string> report_gaps(const store_gaps& gaps) {
  if (gaps.is_damaged)
    std::cerr
      << "nacre: warning: pages of the database are damaged, so its history may be incomplete\n";
  else if (gaps.lacks_history)
    std::cerr << "nacre: warning: a part of the history of configurations is damaged or missing\n";
  for (auto& line : gaps.contents)
    std::cerr << printable(line) << '\n';
  if (gaps.contents.empty())
    return std::nullopt;
  return "the store lacks the content of " + counted(std::ssize(gaps.contents), "configuration");
}

/// A folder that was named is the one, whatever node listens on the port. Otherwise, a port that
/// was named or configured takes precedence over the usual folder.
fs::path source_of_backup(const local_settings& node) {
  auto& opts = node.values;
  if (node.names_folder)
    return opts.data_dir;
  auto running = data_folder_of(local_address(opts));
  std::error_code hidden;
  bool has_folder =
    fs::exists(opts.data_dir / "store.db", hidden)
    && ((opts.http.port == options{}.http.port && !node.names_port) || running.empty());
  if (has_folder || !running.empty())
    return has_folder ? opts.data_dir : running;
  throw store_error("there is no store in " + opts.data_dir.string()
                    + " that this user can read, and none of a node on port "
                    + std::to_string(opts.http.port)
                    + ". Use sudo, --data-dir, or --context with an administrator's login");
}

/// From another machine. The file appears when it is complete.
store_gaps download_backup(cli::call& c) {
  for (auto& x : cli::folder_options())
    if (c.has(x.long_name()))
      throw cli::failure(x.long_name() + " is only for a node on this machine",
                         cli::exit_status::wrong_usage);
  fs::path file = c["FILE"];
  if (fs::exists(file))
    throw cli::failure(printable(file.string()) + " exists already");
  auto fetch = [&](const fs::path& to) { c.node().download("/nacre/admin/store/copy", to); };
  return back_up_store(fetch, "the store of the node", file, wanted_if_incomplete(c));
}

/// Why the data of a node may lack the latest changes. Empty if it is current.
std::string doubt_about(const json_value& report) {
  if (auto problem = report["problem"].text(); report["state"].string() != "current")
    return "the node is not current" + (problem.empty() ? "" : " (" + printable(problem) + ')');
  return report["leader"].string().value_or("0") == "0" ? "the node has no leader" : "";
}

std::string doubt_about(cli::node_client& node) {
  try {
    return doubt_about(json_answer(node.get("/nacre/admin/store")).root());
  } catch (const cli::failure& failed) {
    return "the node doesn't say whether it is current (" + std::string(failed.what()) + ')';
  }
}

std::string doubt_about(const cli::call& c, const local_settings& node, const fs::path& folder) {
  cli::server here{.address = local_address(node.values), .data_dir = folder};
  if (!node.names_port)
    read_address_file(folder, here.address);
  // In a container, even root can't see the files of the node's process. Then only the secret in
  // the folder shows which node answers.
  std::error_code unknown;
  if (auto running = data_folder_of(here.address);
      !running.empty() && !fs::equivalent(running, folder, unknown))
    return "its node is not running";
  here.read_credential();
  cli::node_client client({here}, c.timeout());
  return doubt_about(client);
}

/// @param doubt from before the copy, because the node may have caught up since then
void require_current(const store_gaps& gaps, const std::string& doubt) {
  if (!doubt.empty() && !gaps.is_only_voter)
    throw cli::failure(doubt + ", so the backup may lack the latest changes. Use another node");
}

/// @param origin is added to the name of the file
void report_backup(cli::call& c, const store_gaps& gaps, const std::string& origin = {}) {
  auto lack = report_gaps(gaps);
  if (lack && wanted_if_incomplete(c) == if_incomplete::refuse)
    throw cli::failure(*lack
                       + ", so no backup was written. Use another node, or pass --incomplete");
  c.out << "written: " << printable(c["FILE"]) << origin << '\n';
  if (lack)
    throw cli::failure(*lack + ", so the backup is incomplete");
}

void back_up(cli::call& c) {
  if (c.has("--server")
      || (c.has("--context") ? c["--context"] != "local" : c.means_environment())) {
    auto doubt = doubt_about(c.node());
    auto gaps = download_backup(c);
    report_backup(c, gaps);
    return require_current(gaps, doubt);
  }
  auto node = c.node_here();
  auto folder = source_of_backup(node);
  auto& file = c["FILE"];
  auto how = wanted_if_incomplete(c);
  auto doubt = doubt_about(c, node, folder);
  store_gaps gaps;
  cli::run_with_progress("writing " + file, [&] { gaps = back_up_store(folder, file, how); });
  bool was_found = !node.names_folder && (!node.names_port || folder == node.values.data_dir);
  report_backup(c, gaps, was_found ? ", from " + shown_folder(folder) : "");
  require_current(gaps, doubt);
}

void restore(cli::call& c) {
  auto node = c.node_here();
  auto& problem = node.problem.empty() ? node.folder_problem : node.problem;
  if (!problem.empty() && !node.names_folder)
    throw store_error(problem + ". Pass the data folder with --data-dir");
  auto& folder = node.values.data_dir;
  auto name = shown_folder(folder);
  bool replace = c.has("--replace");
  if (!replace && has_store(folder)) {
    cli::confirm(name + " has data, which will move to a subfolder. Replace it?",
                 name + " already has a store; --replace moves it to a subfolder");
    replace = true;
  }
  auto how = wanted_if_incomplete(c);
  store_gaps gaps;
  cli::run_with_progress("restoring " + c["FILE"] + " to " + name, [&] {
    wall_time now(std::chrono::duration_cast<milliseconds>(
      std::chrono::system_clock::now().time_since_epoch()));
    gaps = restore_store(c["FILE"], folder, {random_id(), random_id()}, replace, how, now);
  });
  if (auto lack = report_gaps(gaps); lack && how == if_incomplete::refuse)
    throw cli::failure(*lack
                       + ", so nothing was restored. Use another backup, or pass --incomplete");
  services_file::remove_if_empty(folder);
  c.out << "restored to " << name << '\n';
  if (gaps.failed_drafts > 0)
    c.out << "scheduled drafts that won't be published: " << gaps.failed_drafts
          << ". nacre drafts --all lists them as failed\n";
}

void check(cli::call& c) {
  checked_store found;
  cli::run_with_progress("checking " + c["FILE"], [&] { found = check_store(c["FILE"]); });
  c.out << c["FILE"] << ": " << found.summary << '\n';
  if (auto lack = report_gaps(found.gaps))
    throw cli::failure(*lack);
  if (found.gaps.is_damaged)
    throw cli::failure("the store is damaged. A backup of it has all current data");
}

void show(cli::call& c) { show_store(c["FILE"], c.out); }

/// Runs a command that writes files with secrets, and copies that must not stay.
template <void (*command)(cli::call&)>
void with_files(cli::call& c) {
  umask(0077);
  scratch_folder::remove_on_signals();
  try {
    command(c);
  } catch (const fs::filesystem_error& failed) {
    throw store_error(failed.path1().string() + ": " + failed.code().message());
  }
}

} // namespace

void add_store_commands(cli::command_table& table) {
  constexpr auto subject = "Cluster";
  const cli::argument source{"FILE", "A data folder or a backup."};
  auto backup_options = cli::folder_options();
  backup_options.push_back(
    {"--incomplete", "", "Write it even if contents of configurations are missing."});
  table.push_back({.subject = subject,
                   .name = "store check",
                   .help = "Checks a data folder or a backup, without a running node.",
                   .arguments = {source},
                   .on = cli::machine::this_one,
                   .run = with_files<check>});
  table.push_back({.subject = subject,
                   .name = "store show",
                   .help = "Prints the content of a data folder or a backup as JSON.",
                   .arguments = {source},
                   .on = cli::machine::this_one,
                   .run = with_files<show>});
  table.push_back({.subject = subject,
                   .name = "backup",
                   .help = "Writes a backup of the replicated data of a node. Without --server or "
                           "--context, this is a node on this machine. The exit status is 1 if "
                           "that is a member of a cluster, and is stopped or lacks changes.",
                   .arguments = {{"FILE", "The new file."}},
                   .options = std::move(backup_options),
                   .on = cli::machine::either,
                   .run = with_files<back_up>});
  table.push_back({.subject = subject,
                   .name = "restore",
                   .help = "Creates the data folder of a node that doesn't run from a backup. Asks "
                           "before it replaces other data, which moves to a subfolder.",
                   .arguments = {{"FILE", "The backup."}},
                   .options = {cli::folder_options()[0],
                               cli::local_context_option(),
                               {"--replace", "", "Replace other data without a question."},
                               {"--incomplete", "",
                                "Restore it even if contents of configurations are missing."}},
                   .on = cli::machine::this_one,
                   .run = with_files<restore>});
}

} // namespace nacre
