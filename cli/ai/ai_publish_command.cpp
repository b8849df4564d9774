// The command that publishes a version of a prompt, a skill or an AgentSpec.
#include <filesystem>

#include "cli/ai/ai_calls.hpp"
#include "cli/command_table.hpp"
#include "cli/read_content.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"
#include "import/local_files.hpp"
#include "import/resource_zip.hpp"
#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

namespace fs = std::filesystem;

bool holds_secrets(const std::string& file) {
  return (file == ".env" || file.starts_with(".env.")) && !file.ends_with(".example")
         && !file.ends_with(".sample") && !file.ends_with(".template");
}

/// A link could bring any file of this machine to all clients.
std::vector<packed_file> files_of_resource(const fs::path& folder) {
  std::vector<packed_file> all;
  std::size_t bytes = 0;
  for (fs::recursive_directory_iterator i(folder), end; i != end; ++i) {
    auto path = i->path().lexically_relative(folder).string();
    if (auto name = i->path().filename().string(); name == ".git" || name == "__pycache__")
      i.disable_recursion_pending();
    else if (holds_secrets(name))
      throw failure(
        printable(path)
        + " may have secrets, and all clients would get it. Remove it, or publish a ZIP archive");
    else if (i->is_symlink() || i->is_other() || !is_valid_utf8(path))
      throw failure(printable(path) + " is a link or a special file, or its name is not UTF-8");
    else if (!i->is_directory())
      bytes += all.emplace_back(read_file_in(folder, path)).content.size();
    if (all.size() > ai::version_files_max || bytes > packed_file_bytes_max)
      throw failure("the folder has too many or too large files for one version");
  }
  if (all.empty())
    throw failure("the folder is empty, so nothing was published");
  return all;
}

std::string archive_of_resource(const call& c, const ai::resource_name& name) {
  bool is_folder = fs::is_directory(c["FILE"]);
  auto bytes = is_folder ? write_plain_zip(files_of_resource(c["FILE"])) : read_content(c["FILE"]);
  auto read = ai::read_resource_zip(name.kind, bytes, packed_file_bytes_max);
  if (!read)
    throw failure(with_visible_characters(read.error().text));
  // The node takes the name from the files.
  if (const auto& own = read->name; own != name.name)
    throw failure("these files have the name " + in_quotes(own) + ", so nothing was published");
  return bytes;
}

/// Empty if it doesn't exist.
ai::resource resource_if_any(call& c, const named_resource& named) {
  try {
    return named.read();
  } catch (const failure& x) {
    if (x.status() != exit_status::not_found)
      throw;
    c.require_namespace();
    return {};
  }
}

/// @returns the new version
std::string send_prompt(call& c, const named_resource& named, const ai::resource& known) {
  auto text = fs::is_directory(c["FILE"]) ? "" : read_text(c["FILE"]);
  if (is_blank(text))
    throw failure("a prompt needs a file with a text in UTF-8, so nothing was published");
  auto variables = c["--variables"];
  if (const auto* latest = known.latest(); latest && !c.has("--variables")) {
    json_answer stored(named.get("/version", {{"version", latest->version}}));
    variables = json_text(stored.root()["data"]["variables"]);
  }
  fields all{{"template", text}, {"variables", variables}, {"commitMsg", c["--message"]}};
  auto version = c.has("--version") ? c["--version"] : known.next_version();
  all.emplace_back(c.has("--draft") ? "targetVersion" : "version", version);
  if (!c.has("--draft"))
    all.emplace_back("ifVersion", version_at(known, ai::latest_label));
  named.send("POST", c.has("--draft") ? "/draft" : "", std::move(all));
  return version;
}

/// @returns the new version, unless it is a draft
std::string send_files(call& c, const named_resource& named) {
  fields all{{"commitMsg", c["--message"]}, {"online", c.has("--draft") ? "false" : "true"}};
  json_answer answer(
    c.node().upload(named.path("/upload"), named.with(all), archive_of_resource(c, named.name)));
  return answer.root()["data"].text();
}

void publish_ai_resource(call& c) {
  named_resource named(c);
  bool is_prompt = named.name.kind == ai::resource_kind::prompt;
  if (!is_prompt && (c.has("--version") || c.has("--variables")))
    throw failure("--version and --variables are for prompts. A skill has its version in SKILL.md",
                  exit_status::wrong_usage);
  auto known = resource_if_any(c, named);
  if (known.draft() && c.has("--draft"))
    throw failure("there is already the draft " + known.draft()->version
                  + ". Submit it, or delete it with nacre ai remove --draft");
  auto version = is_prompt ? send_prompt(c, named, known) : send_files(c, named);
  if (!c.has("--draft"))
    return named.report("published: " + c["RESOURCE"] + ' ' + version);
  auto now = named.read();
  named.report("draft: " + c["RESOURCE"] + (now.draft() ? ' ' + now.draft()->version : "")
               + ". To release it, use nacre ai submit");
}

} // namespace

void add_ai_publish_command(command_table& table) {
  add_ai_command(
    table, "publish", "Adds a version, and makes it the latest.",
    {resource_argument(),
     {"FILE",
      "The template of a prompt, or else a folder or a ZIP archive. Default: standard input.",
      true}},
    {{"--draft", "", "Only add a draft, which no client gets."},
     {"--message", "TEXT", "What has changed in this version."},
     {"--version", "X.Y.Z", "The number of a prompt's version. Default: the next patch number."},
     {"--variables", "JSON", "The variables of a prompt. Default: those of the latest version."}},
    publish_ai_resource);
}

} // namespace nacre::cli
