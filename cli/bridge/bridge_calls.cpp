#include "cli/bridge/bridge_calls.hpp"

#include <algorithm>

#include "cli/progress.hpp"
#include "cli/read_password.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

using namespace std::chrono_literals;

std::string bridge_name(const call& c) {
  return c.has("BRIDGE") ? c["BRIDGE"] : c.has("--name") ? c["--name"] : "nacos";
}

bridge_reports::bridge_reports(call& c, const std::string& name)
  : json(c.node().get(bridges_path, {{"node", "all"}})),
    document_(std::make_shared<json_answer>(json)) {
  nodes = answers_of_nodes(document_->root());
  for (auto& x : joined_in(c, document_->root())["bridges"].elements())
    if (x["name"].text() == name)
      joined = x;
  for (auto& node : nodes)
    for (auto& x : node.answer["bridges"].elements())
      if (x["name"].text() == name)
        parts.push_back(x);
}

bool bridge_reports::has(std::string_view code) const {
  return std::ranges::any_of(joined["obstacles"].elements(),
                             [&](auto& x) { return x["code"].text() == code; });
}

std::string verdict_of(call& c, const std::string& name) {
  return c.node().get(std::string(bridges_path) + "/verdict", {{"name", name}});
}

std::vector<bridge_note> notes_in(const bridge_reports& x, std::int64_t& unlisted) {
  std::vector<bridge_note> notes;
  for (const auto& part : x.parts) {
    auto services = part["services"];
    for (auto& one : services["overrides"].elements())
      notes.push_back({one, "override: " + cell(one["what"]) + " (" + cell(one["reason"]) + ')'});
    for (auto& one : services["dropped"].elements())
      notes.push_back({one, "dropped, because it is unknown who set it: " + cell(one["what"])});
    unlisted += services["overridesFound"].integer() - std::ssize(services["overrides"].elements());
  }
  return notes;
}

std::string notes_text(const bridge_reports& x, std::size_t count, const std::string& indent) {
  std::string text;
  std::int64_t more = 0;
  for (auto& [about, what] : notes_in(x, more))
    if (count == 0) {
      ++more;
    } else {
      --count;
      text += indent
              + with_visible_characters(cell(about["instance"]) + " of " + cell(about["service"])
                                        + " in " + cell(about["namespaceId"]) + ", " + what)
              + '\n';
    }
  if (more > 0)
    text +=
      indent + "and " + std::to_string(more) + " more: see nacre bridge diff and nacre overrides\n";
  return text;
}

std::string obstacle_text(const json_value& x) {
  return with_visible_characters(x["code"].text() + ": " + x["text"].text());
}

std::string text_list(const json_value& all) {
  return join_list(all.elements(), ", ", [](auto& x) { return printable(cell(x)); });
}

std::pair<bridge_reports, bool> await_state(call& c, const std::string& name,
                                            const std::string& what,
                                            std::chrono::milliseconds timeout,
                                            const bridge_condition& is_wanted) {
  auto start = std::chrono::steady_clock::now();
  for (progress shown(what);; shown.wait(300ms)) {
    auto asked = std::chrono::steady_clock::now();
    bridge_reports x(c, name);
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
