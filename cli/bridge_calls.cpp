#include "cli/bridge_calls.hpp"

#include "cli/progress.hpp"
#include "cli/read_password.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

using namespace std::chrono_literals;

std::string bridge_name(const call& c) {
  return c.has("BRIDGE") ? c["BRIDGE"] : c.has("--name") ? c["--name"] : "nacos";
}

bridge_sum state_of_bridge(call& c, const std::string& name) {
  json_answer document(c.node().get(bridges_path, {{"node", "all"}}));
  return sums_of(answers_of_nodes(document.root()))[name];
}

std::pair<bridge_sum, bool> await_state(call& c, const std::string& name, const std::string& what,
                                        std::chrono::milliseconds timeout,
                                        const bridge_condition& is_wanted) {
  auto start = std::chrono::steady_clock::now();
  for (progress shown(what);; shown.wait(300ms)) {
    auto asked = std::chrono::steady_clock::now();
    auto x = state_of_bridge(c, name);
    if (bool is_reached = is_wanted(x, asked); is_reached || asked > start + timeout)
      return {x, is_reached};
  }
}

void post_to_each_node(call& c, const std::string& action, const fields& more) {
  json_answer document(c.node().get(bridges_path, {{"node", "all"}}));
  auto nodes = answers_of_nodes(document.root());
  name_missing_nodes(nodes);
  for (auto& x : nodes) {
    auto all = more;
    all.insert(all.end(), {{"name", bridge_name(c)}, {"node", x.node}});
    if (x.problem.empty())
      c.node().send("POST", bridges_path + action, all);
  }
}

std::string lines_of_texts(const json_value& all, const std::string& start) {
  std::string text;
  for (auto& x : all.elements())
    text += start + with_visible_characters(cell(x)) + '\n';
  return text;
}

fields nacos_administrator(const call& c) {
  auto user = c.has("--user") ? c["--user"] : std::string("nacos");
  return {{"name", bridge_name(c)},
          {"username", user},
          {"password", read_password("password of " + user + " in Nacos: ")}};
}

option administrator_option() {
  return {"--user", "NAME", "The administrator of Nacos. Without it, nacos."};
}

argument bridge_argument() { return {"BRIDGE", "Its name. Default: nacos", true}; }

void add_bridge_command(command_table& table, const std::string& name, std::string help,
                        std::vector<argument> arguments, std::vector<option> options,
                        void (*run)(call&)) {
  table.push_back({.subject = "Moving from Nacos",
                   .name = "bridge " + name,
                   .help = std::move(help),
                   .arguments = std::move(arguments),
                   .options = std::move(options),
                   .run = run});
}

} // namespace nacre::cli
