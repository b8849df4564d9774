// The commands that connect nacre to Nacos.
#include <chrono>
#include <iostream>
#include <sstream>

#include "cli/bridge/bridge_calls.hpp"
#include "cli/command_table.hpp"
#include "cli/read_password.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

using namespace std::chrono_literals;

/// The settings on the command line. Asks for the password of the user.
fields link_fields(const call& c) {
  fields all = {{"name", bridge_name(c)},
                {"servers", c["SERVERS"]},
                {"caFile", c["--ca-file"]},
                {"certificateFile", c["--cert-file"]},
                {"keyFile", c["--key-file"]}};
  if (c.has("--user")) {
    all.emplace_back("username", c["--user"]);
    all.emplace_back("password", read_password("password of " + c["--user"] + " in Nacos: "));
  }
  return all;
}

void check_bridge(call& c) {
  auto json = c.node().send("POST", std::string(bridges_path) + "/check", link_fields(c));
  json_answer document(json);
  auto x = document.root();
  std::ostringstream out;
  // After a problem, the numbers are incomplete.
  if (x["reachable"].boolean() == true
      && (x["complete"].boolean().value_or(x["problems"].size() == 0)
          || x["services"].integer() > 0)) {
    out << "Nacos " << printable(cell(x["version"])) << ", members " << text_list(x["members"])
        << "\nwill be copied: " << counted(x["services"].integer(), "service") << ", "
        << counted(x["instances"].integer(), "instance") << ", "
        << counted(std::ssize(x["namespaces"].elements()), "namespace") << ", "
        << counted(x["configurations"].integer(), "configuration") << '\n';
    if (auto both = x["configurationsOnBothSides"].integer(); both > 0)
      out << both << " of them exist in nacre too. Where the contents differ, you decide later.\n";
  }
  for (auto& problem : x["problems"].elements())
    out << "problem: " << with_visible_characters(cell(problem)) << '\n';
  for (auto& note : x["notes"].elements())
    out << "note: " << with_visible_characters(cell(note)) << '\n';
  out << "nothing was changed\n";
  if (x["problems"].size() > 0)
    c.status = exit_status::unhealthy;
  c.show(json, out.str());
}

void warn_about_unnamed_members(call& c) {
  json_answer clients(
    c.node().get(std::string(bridges_path) + "/clients", {{"name", bridge_name(c)}}));
  if (auto unnamed = clients.root()["unnamedMembers"]; unnamed.size() > 0)
    std::cerr << "warning: Nacos also has the members " << text_list(unnamed)
              << ". Run this command again with all of them, or nacre bridge finish will refuse"
              << std::endl;
}

void add_bridge(call& c) {
  auto json = c.node().send("POST", bridges_path, link_fields(c));
  auto has_met_nacos = [](const bridge_reports& x, auto) {
    return x.has_problem() || x.joined["configurationsAgeMs"].number();
  };
  auto [x, has_met] = await_state(c, bridge_name(c), "connecting to Nacos", 5s, has_met_nacos);
  if (x.has_problem())
    std::cerr << "warning: " << obstacle_text(x.joined["obstacles"].elements().front())
              << std::endl;
  else if (has_met)
    warn_about_unnamed_members(c);
  c.show(json, "the bridge " + bridge_name(c) + " is running. See: nacre bridge status\n");
}

} // namespace

void add_bridge_setup_commands(command_table& table) {
  const argument servers{"SERVERS",
                         "All Nacos nodes, such as http://10.0.0.1:8848,http://10.0.0.2:8848. With "
                         "https, gRPC is encrypted too."};
  const std::vector<option> settings = {
    {"--user", "NAME", "A user of Nacos. The command asks for the password."},
    {"--name", "NAME", "The name of the bridge. Without it, nacos."},
    {"--ca-file", "FILE",
     "PEM file on each nacre node: the CA certificate for Nacos' certificates."},
    {"--cert-file", "FILE", "PEM file on each nacre node, if Nacos demands a certificate."},
    {"--key-file", "FILE", "The key of --cert-file."},
  };
  add_bridge_command(
    table, "check",
    "Shows what a bridge to a Nacos cluster would sync, and what is missing. Changes nothing.",
    {servers}, settings, check_bridge);
  add_bridge_command(
    table, "add",
    "Syncs services and configurations between nacre and a Nacos cluster, in both directions.",
    {servers}, settings, add_bridge);
}

} // namespace nacre::cli
