// The command that copies the prompts, skills and AgentSpecs of Nacos.
#include "cli/bridge_calls.hpp"
#include "cli/command_table.hpp"
#include "cli/units.hpp"

namespace nacre::cli {

namespace {

void copy_nacos_ai(call& c) {
  auto login = nacos_administrator(c);
  if (!c.has("--timeout"))
    c.node().raise_timeout(std::chrono::hours(1)); // each version is a change of its own
  auto json = c.node().send("POST", std::string(bridges_path) + "/ai", login);
  json_answer document(json);
  auto x = document.root();
  auto text = "copied " + counted(integer(x["versions"]), "version") + " of "
              + counted(integer(x["resources"]), "prompt, skill or AgentSpec",
                        "prompts, skills and AgentSpecs")
              + '\n' + lines_of_texts(x["blocked"], "not copied: ")
              + lines_of_texts(x["kept"], "changed in nacre, so its states and labels stay: ")
              + lines_of_texts(x["onlyInNacre"], "deleted in Nacos, but stays in nacre: ")
              + lines_of_texts(x["private"], "warning: private in Nacos, but in nacre readable "
                                             "with the permission for its name: ");
  if (x["blocked"].size() > 0)
    c.status = exit_status::unhealthy;
  c.show(json, text);
}

} // namespace

void add_bridge_ai_command(command_table& table) {
  add_bridge_command(table, "ai",
                     "Copies the prompts, skills and AgentSpecs of Nacos with their versions and "
                     "labels. Can be repeated.",
                     {bridge_argument()}, {administrator_option()}, copy_nacos_ai);
}

} // namespace nacre::cli
