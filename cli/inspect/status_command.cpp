// nacre status: one screen about the whole cluster.
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

/// `healthy` if nothing has to be done. Warnings don't change the exit status.
std::string health_text(bool is_healthy, std::size_t problems) {
  if (!is_healthy)
    return "is NOT healthy.";
  if (problems == 0)
    return "is healthy.";
  return "works, with " + counted(static_cast<std::int64_t>(problems), "warning") + '.';
}

/// As in `0.3.0+2a0ce84c1b2f`. A build from an archive has no commit.
std::string version_text(const json_value& member) {
  auto commit = member["commit"].text();
  return cell(member["version"]) + (commit.empty() ? "" : "+" + commit);
}

void print_problems(std::ostream& out, const json_value& problems) {
  for (auto& x : problems.elements())
    out << '\n'
        << printable(cell(x["severity"])) << ": "
        << (cell(x["node"]).empty() ? "" : printable(cell(x["node"])) + ": ")
        << with_visible_characters(cell(x["what"])) << "\n  "
        << with_visible_characters(cell(x["remedy"])) << '\n';
}

text_table members_table(const json_value& members) {
  text_table rows({"NODE", "STATE", "LEADER", "VERSION", "BEHIND", "DIFFERS"});
  auto span = [](const json_value& x) { return x.integer() > 0 ? span_text(x.integer()) : "-"; };
  for (auto& x : members.elements())
    rows.add({cell(x["address"]), cell(x["state"]), x["leader"].boolean() == true ? "yes" : "",
              version_text(x), span(x["lagMs"]), span(x["differingForMs"])});
  return rows;
}

void show_status(call& c) {
  auto json = c.node().get("/nacre/admin/status");
  json_answer answer(json);
  auto x = answer.root();
  bool is_healthy = x["healthy"].boolean() == true;
  if (!is_healthy)
    c.status = exit_status::unhealthy;
  auto rows = members_table(x["members"]);
  if (!c["--output"].empty() && c["--output"] != "table") {
    c.show(json, rows);
    return;
  }
  c.out << (cell(x["mode"]) == "cluster" ? "The cluster " : "The node ")
        << health_text(is_healthy, x["problems"].size()) << '\n';
  print_problems(c.out, x["problems"]);
  c.out << '\n';
  rows.print(c.out);
  c.out << '\n'
        << counted(x["services"].integer(), "service") << ", "
        << counted(x["instances"].integer(), "instance") << ", "
        << counted(x["grpcConnections"].integer(), "gRPC connection") << " on this node, "
        << bytes_text(x["disk"]["freeBytes"].integer()) << " free on the disk\n";
  if (auto open = x["openRollouts"].integer(); open > 0)
    c.out << counted(open, "open rollout") << ", see nacre rollouts list.\n";
  if (auto warm_up = x["warmUp"])
    c.out << "Warming up for " << span_text(warm_up["remainingMs"].integer())
          << " more, in case clients have to register again.\n";
}

} // namespace

void add_status_command(command_table& table) {
  table.push_back({.subject = "Cluster",
                   .name = "status",
                   .help = "Shows whether the cluster is healthy, and what to do if not. The exit "
                           "status is 10 if there are errors, and 0 if there are only warnings.",
                   .run = show_status});
}

} // namespace nacre::cli
