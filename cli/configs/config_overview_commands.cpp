// The commands that compare configurations, and show which clients have which version.
#include <iostream>

#include "cli/all_nodes.hpp"
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/namespaces.hpp"
#include "cli/pages.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"

namespace nacre::cli {

namespace {

/// When a namespace got its version, or `-` if it has none.
std::string changed_in(const json_value& side) { return time_text(side["modifiedAt"].integer()); }

void compare_configs(call& c) {
  auto& from = c["FROM"];
  auto& to = c["TO"];
  auto json =
    c.node().get("/nacre/admin/configs/compare", {{"from", from}, {"to", to}, {"limit", "10000"}});
  json_answer answer(json);
  text_table rows({"CONFIG", "DIFFERENCE", "CHANGED IN FROM", "CHANGED IN TO"});
  bool from_has_any = false;
  bool to_has_any = false;
  for (auto& x : answer.root()["configs"].elements()) {
    from_has_any = from_has_any || x["from"].is_object();
    to_has_any = to_has_any || x["to"].is_object();
    auto state = cell(x["state"]);
    if (state != "equal")
      rows.add({grouped_name(x["groupName"], x["dataId"]),
                state == "onlyFrom" ? "only in " + from
                : state == "onlyTo" ? "only in " + to
                                    : "content",
                changed_in(x["from"]), changed_in(x["to"])});
  }
  warn_of_rows_left_out(rows.size(), answer.root()["differing"]);
  if (!from_has_any)
    require_namespace(c.node(), from);
  if (!to_has_any)
    require_namespace(c.node(), to);
  if (rows.size() > 0)
    c.status = exit_status::unhealthy;
  if (rows.size() > 0 || c["--output"] == "name")
    return c.show(json, rows);
  c.show(json, "Both namespaces have the same configurations.\n");
}

/// The clients of all nodes. Those with an old version come first.
class client_rows {
public:
  /// @param answer about the clients of `node`
  void add(const std::string& node, const json_value& answer) {
    bool exists_there = answer["exists"].boolean() == true;
    exists_ = exists_ || exists_there;
    for (auto& x : answer["listeners"].elements()) {
      bool is_current = x["isCurrent"].boolean() == true;
      auto gray = x["grayVersion"].string().value_or("");
      auto md5 = x["hasMd5"].string().value_or("");
      (is_current ? current_ : late_)
        .push_back({cell(x["ip"]), cell(x["app"]),
                    !is_current    ? "no"
                    : exists_there ? "yes"
                                   : "missing",
                    std::string(gray.empty() ? "formal" : gray),
                    std::string(md5.empty() ? "-" : md5), node});
    }
  }

  /// Whether a node has the configuration, or a client listens to it.
  bool found_any() const { return exists_ || !late_.empty() || !current_.empty(); }

  bool exists() const { return exists_; }

  text_table table() const {
    text_table rows({"CLIENT", "APPLICATION", "CURRENT", "VERSION", "MD5", "NODE"});
    for (auto* part : {&late_, &current_})
      for (auto& row : *part)
        rows.add(row);
    return rows;
  }

private:
  bool exists_ = false;
  std::vector<text_table::cells> late_;
  std::vector<text_table::cells> current_;
};

void list_config_clients(call& c) {
  auto [group, name] = c.grouped("CONFIG");
  auto json = c.node().get(
    "/nacre/admin/configs",
    {{"key", group + "@@" + name}, {"namespaceId", c.namespace_id()}, {"node", "all"}});
  json_answer answer(json);
  client_rows clients;
  auto nodes = answers_of_nodes(answer.root());
  for (auto& x : nodes)
    clients.add(x.node, x.answer);
  bool is_complete = !report_missing_nodes(c, nodes);
  if (is_complete && !clients.found_any())
    throw failure("there is no configuration " + in_quotes(c["CONFIG"]), exit_status::not_found);
  c.show(json, clients.table());
  if (is_complete && !clients.exists())
    std::cerr << "warning: " << printable(c["CONFIG"])
              << " doesn't exist, see nacre configs missing" << std::endl;
}

} // namespace

void add_config_overview_commands(command_table& table) {
  constexpr auto subject = "Configurations";
  table.push_back({.subject = subject,
                   .name = "configs clients",
                   .help = "Lists the listeners of a configuration on all nodes, with their "
                           "versions. Outdated ones come first.",
                   .arguments = {{"CONFIG", "A data ID such as app.yaml, or group@@app.yaml."}},
                   .run = list_config_clients});
  table.push_back(
    {.subject = subject,
     .name = "configs compare",
     .help = "Lists the configurations that differ between two namespaces. The exit "
             "status is 10 if there are any.",
     .arguments = {{"FROM", "The ID of a namespace."}, {"TO", "The ID of the other namespace."}},
     .run = compare_configs});
}

} // namespace nacre::cli
