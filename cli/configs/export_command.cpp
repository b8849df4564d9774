// nacre export: writes the configurations of a namespace to a folder, like `git pull`.
#include <algorithm>
#include <map>

#include "cli/command_table.hpp"
#include "cli/configs/folder_listing.hpp"
#include "cli/configs/git_ignores.hpp"
#include "cli/namespaces.hpp"
#include "cli/units.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

class folder_export {
public:
  explicit folder_export(call& c)
    : c_(c), folder_(c["FOLDER"], c.namespace_id()), is_new_(folder_.files().empty()) {
    for (const auto& x : folder_.files())
      groups_.insert(x.first);
    json_.begin_object().key("files").begin_array();
  }

  void run() {
    folder_.choose_id();
    folder_listing listing(c_, folder_);
    if (listing.rows.empty())
      c_.require_namespace();
    find_ignored(listing);
    std::set<file_name> wanted;
    for (const auto& [name, x] : listing.rows)
      if (needs_file(name, x, listing.store))
        wanted.insert(name);
    // A failed request must not leave half of a new folder, which no later export would complete.
    std::map<file_name, std::string> contents;
    read_contents(c_, wanted, [&](const file_name& name, const std::string& content) {
      contents[name] = content;
    });
    for (const auto& [name, content] : contents)
      write(name, listing.rows.at(name), listing.store, content);
    folder_.save();
    json_.end_array().end_object();
    if (rows_.size() > 0 || c_["--output"] == "json")
      c_.show(json_.take(), rows_);
    if (c_["--output"].empty() || c_["--output"] == "table")
      c_.out << "exported " << counted(written_, "configuration") << " from " << c_.place() << '\n';
  }

private:
  void report(const std::string& action, const file_name& name, const std::string& note = {}) {
    rows_.add({path_of(name), action, note});
    json_.begin_object()
      .field("file", path_of(name))
      .field("action", action)
      .field("note", note)
      .end_object();
  }

  /// A record without its file in Git would make `apply --prune` delete the configuration.
  void find_ignored(const folder_listing& listing) {
    std::set<std::string> paths;
    for (const auto& x : listing.rows)
      if (folder_.why_no_file(x.first).empty())
        paths.insert(path_of(x.first));
    std::error_code failed; // writing a file reports that
    std::filesystem::create_directories(c_["FOLDER"], failed);
    ignored_ = ignored_by_git(c_["FOLDER"], paths);
  }

  bool needs_file(const file_name& name, const folder_listing::row& x, const std::string& store) {
    bool is_named = std::ranges::contains(split(c_["--group"], ','), name.first);
    bool has_file = folder_.files().contains(name);
    if (c_.has("--group") ? !is_named : !is_new_ && !groups_.contains(name.first))
      return false;
    if (ignored_.contains(path_of(name))) {
      folder_.forget(name);
      report("skip", name, "Git ignores it");
      return false;
    }
    if (has_file && has_md5(folder_.read(name), x.md5)) {
      if (!x.has_mark)
        folder_.record(name, store, x.version);
      return false;
    }
    if (x.is_known) // a commit waits to be applied
      return false;
    auto why = x.left_out;
    if (why.empty() && has_file && !c_.has("--overwrite"))
      why = "it was changed by hand. --overwrite replaces the file";
    else if (why.empty() && !has_file && !is_new_ && !is_named)
      why = "the folder has no file for it. -g " + name.first + " adds one";
    if (!why.empty())
      report("skip", name, why);
    return why.empty();
  }

  void write(const file_name& name, const folder_listing::row& x, const std::string& store,
             const std::string& content) {
    auto why = hex_md5(content) == x.md5 ? folder_.why_no_file(name)
                                         : "it has just changed. Run the export again";
    if (!why.empty())
      return report("skip", name, why);
    report(folder_.files().contains(name) ? "replace" : "add", name);
    folder_.write(name, content);
    folder_.record(name, store, x.version);
    ++written_;
  }

  call& c_;
  config_folder folder_;
  const bool is_new_;
  std::set<std::string> groups_;
  std::set<std::string> ignored_;
  text_table rows_{{"FILE", "ACTION", "NOTE"}};
  json_writer json_;
  std::int64_t written_ = 0;
};

void export_folder(call& c) { folder_export(c).run(); }

} // namespace

void add_export_command(command_table& table) {
  table.push_back(
    {.subject = "Configurations",
     .name = "export",
     .help = "Writes the configurations of a namespace to a folder for Git, as GROUP/DATA_ID. It "
             "deletes no file. In an existing folder, it adds only the groups that --group names.",
     .arguments = {{"FOLDER", "A new folder, or one from an earlier export."}},
     .options = {{"--overwrite", "",
                  "Replace the files of configurations that were changed by hand."}},
     .takes_groups = true,
     .run = export_folder});
}

} // namespace nacre::cli
