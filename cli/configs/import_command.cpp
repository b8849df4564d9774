// The command that imports SQL files, archives and folders.
#include <algorithm>
#include <iostream>
#include <map>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/configs/config_arguments.hpp"
#include "cli/confirm.hpp"
#include "cli/namespaces.hpp"
#include "cli/progress.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "config/visible_text.hpp"
#include "import/read_path.hpp"

namespace nacre::cli {

namespace {

constexpr auto import_api_path = "/nacre/admin/import";
constexpr std::size_t import_request_bytes = 4 * 1024 * 1024;

/// The steps of all parts of an import.
class import_steps {
public:
  void add(const std::string& kind, std::string name, std::string of, const std::string& action,
           std::string reason) {
    ++counts_[action];
    if (action == "add" || action == "replace")
      ++written_[kind];
    if (action != "keep")
      rows.add({action, kind, std::move(name), std::move(of), std::move(reason)});
  }

  void add(const json_value& answer) {
    for (auto& x : answer["steps"].elements())
      add(cell(x["kind"]), cell(x["name"]), cell(x["of"]), cell(x["action"]),
          with_force_option(cell(x["reason"])));
  }

  std::int64_t count(const std::string& action) const {
    auto found = counts_.find(action);
    return found == counts_.end() ? 0 : found->second;
  }

  /// `9 configurations, 1 user`
  std::string written() const {
    auto text = join_list(written_, ", ", [](auto& x) { return counted(x.second, x.first); });
    return text.empty() ? "nothing" : text;
  }

  text_table rows{{"ACTION", "KIND", "NAME", "OF", "NOTE"}};

private:
  std::map<std::string, std::int64_t> counts_;
  std::map<std::string, std::int64_t> written_;
};

import_set read_source(const call& c) {
  import_set set;
  try {
    import_place place{c["--namespace"], c["--group"], c.has("--folders-are-groups")};
    run_with_progress("reading " + printable(c["PATH"]),
                      [&] { set = read_path(c["PATH"], place); });
  } catch (const import_error& failed) {
    throw failure(with_visible_characters(failed.what()));
  }
  return set;
}

/// `-n` creates a missing namespace, unless that is the name of another one.
void check_named_namespace(call& c, import_set& set) {
  auto named = set.namespaces.find(c.namespace_id());
  if (named == set.namespaces.end() || !named->second.name.empty())
    return;
  try {
    c.require_namespace();
    set.namespaces.erase(named);
  } catch (const failure&) {
    auto known = namespaces_in(c.node().get("/v1/console/namespaces"));
    for (auto& [id, x] : set.namespaces)
      known.push_back({id, x.name});
    if (std::ranges::any_of(known, [&](auto& x) { return x.name == c.namespace_id(); }))
      throw failure(no_namespace(c.namespace_id(), known), exit_status::not_found);
  }
}

void print_preview(std::ostream& out, const import_steps& plan,
                   const std::vector<std::string>& notes) {
  if (plan.rows.size() > 0)
    plan.rows.print(out);
  for (auto& text : notes)
    out << "note: " << with_visible_characters(text) << '\n';
  out << plan.count("add") << " to add, " << plan.count("replace") << " to replace, "
      << plan.count("skip") << " to skip, " << plan.count("keep") << " unchanged, "
      << plan.count("refuse") << " refused" << std::endl;
}

/// A request, and the digest of its preview.
struct import_part {
  std::string body;
  std::string digest{};
};

std::string send_part(call& c, const import_part& x) {
  fields parameters = {{"overwrite", c.has("--overwrite") ? "true" : "false"}};
  add_publish_options(c, parameters);
  if (x.digest.empty())
    parameters.emplace_back("preview", "true");
  else
    parameters.emplace_back("ifVersion", x.digest);
  return c.node().send("POST", import_api_path, parameters, x.body);
}

/// Stops at the first part with a failure: the next ones would most likely fail too.
void carry_out(call& c, const std::vector<import_part>& parts) {
  import_steps done;
  std::string problem;
  progress shown("importing");
  for (auto x = parts.begin(); x != parts.end() && problem.empty(); ++x) {
    shown.update();
    try {
      auto json = send_part(c, *x);
      json_answer answer(json);
      done.add(answer.root());
      for (auto& step : answer.root()["steps"].elements())
        if (problem.empty() && cell(step["action"]) == "fail")
          problem =
            printable(cell(step["name"])) + ": " + with_visible_characters(cell(step["reason"]));
      if (c["--output"] == "json")
        c.show(json, "");
    } catch (const failure& failed) {
      problem = failed.what();
    }
  }
  if (!problem.empty())
    throw failure("the import is incomplete, run it again to complete it: " + problem);
  if (c["--output"] != "json")
    c.out << "imported " << done.written() << '\n';
}

void run_import(call& c) {
  auto set = read_source(c);
  auto& out = c["--output"] == "json" ? std::cerr : c.out;
  check_named_namespace(c, set);
  import_steps plan;
  for (auto& [key, x] : set.configs)
    if (!x.problem.empty())
      plan.add("configuration", key.group + "@@" + key.data_id, key.namespace_id, "refuse",
               x.problem);
  auto notes = std::exchange(set.notes, {});
  bool is_empty = set.empty();
  bool is_open = false;
  std::vector<import_part> parts;
  for (auto& body : import_requests(std::move(set), import_request_bytes)) {
    auto& part = parts.emplace_back(import_part{std::move(body)});
    auto json = send_part(c, part);
    json_answer answer(json);
    part.digest = answer.root()["digest"].string().value_or("");
    if (part.digest.empty())
      throw failure(c.node().name() + " doesn't respond like a nacre node");
    plan.add(answer.root());
    is_open = answer.root()["open"].boolean() == true;
  }
  if (is_open)
    notes.emplace_back("anybody can read and change this data, until you set "
                       "nacos.core.auth.enabled=true");
  if (plan.count("skip") > 0 && !c.has("--overwrite"))
    notes.emplace_back("--overwrite replaces configurations and namespaces that exist");
  print_preview(out, plan, notes);
  if (is_empty)
    throw failure(printable(c["PATH"]) + " has nothing to import");
  if (plan.count("add") + plan.count("replace") > 0 && !c.has("--yes"))
    confirm("Import this into " + c.node().name() + '?',
            "nothing has changed; use --yes to import this");
  carry_out(c, parts);
  if (plan.count("refuse") > 0)
    c.status = exit_status::unhealthy;
}

} // namespace

void add_import_command(command_table& table) {
  table.push_back(
    {.subject = "Configurations",
     .name = "import",
     .help =
       "Imports an SQL file for Nacos, an archive or a folder. It shows the changes first, and "
       "asks. The exit status is 10 if something was refused.",
     .arguments = {{"PATH", "Also a data folder of Nacos, or - for SQL on standard input."}},
     .options = {{"--yes", "", "Don't ask."},
                 {"--overwrite", "",
                  "Replace configurations and namespaces that exist and differ."},
                 force_option(),
                 {"--folders-are-groups", "", "The folder that contains a file is its group."}},
     .run = run_import});
}

} // namespace nacre::cli
