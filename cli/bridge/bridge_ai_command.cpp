// The command that copies the prompts, skills and AgentSpecs of Nacos.
#include "cli/bridge/bridge_calls.hpp"
#include "cli/command_table.hpp"
#include "cli/units.hpp"

namespace nacre::cli {

namespace {

void copy_nacos_ai(call& c) {
  auto login = nacos_administrator(c);
  if (!c.has("--timeout"))
    c.node().raise_timeout(std::chrono::hours(1)); // each version is a change of its own
  bool is_trial = c.has("--dry-run"), includes_private = c.has("--include-private");
  login.emplace_back("dryRun", is_trial ? "true" : "false");
  login.emplace_back("includePrivate", includes_private ? "true" : "false");
  auto json = c.node().send("POST", std::string(bridges_path) + "/ai", login);
  json_answer document(json);
  auto x = document.root();
  auto text = lines_of_texts(x["changes"], "") + (is_trial ? "would copy " : "copied ")
              + counted(x["versions"].integer(), "version") + " of "
              + counted(x["resources"].integer(), "prompt, skill or AgentSpec",
                        "prompts, skills and AgentSpecs")
              + '\n' + lines_of_texts(x["blocked"], "not copied: ")
              + lines_of_texts(x["unreleased"], "left out, because Nacos has not released it: ")
              + lines_of_texts(x["kept"], "changed in nacre, so its states and labels stay: ")
              + lines_of_texts(x["onlyInNacre"], "deleted in Nacos, but stays in nacre: ")
              + lines_of_texts(x["notes"], "note: ")
              + lines_of_texts(x["withheld"], "not copied, because it may be private in Nacos: ");
  const std::string rights =
    "In nacre, all users with the permission for a name can read or change it.";
  if (x["withheld"].size() > 0)
    text += rights + " Check these permissions, and then add --include-private\n";
  else if (x["private"].size() > 0)
    text += "warning: " + std::to_string(x["private"].size()) + " of them may be private in Nacos. "
            + rights + '\n';
  if (x["blocked"].size() > 0 || x["withheld"].size() > 0)
    c.status = exit_status::unhealthy;
  c.show(json, text);
}

} // namespace

void add_bridge_ai_command(command_table& table) {
  add_bridge_command(table, "ai",
                     "Copies the prompts, skills and AgentSpecs of Nacos with their versions and "
                     "labels. Can be repeated.",
                     {bridge_argument()},
                     {administrator_option(),
                      {"--dry-run", "", "Only list what would change."},
                      {"--include-private", "",
                       "Also copy what is not known to be public in Nacos, such as all prompts."}},
                     copy_nacos_ai);
}

} // namespace nacre::cli
