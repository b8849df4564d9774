// nacre configs check
#include <iostream>

#include "cli/command_table.hpp"
#include "cli/configs/config_arguments.hpp"
#include "cli/pages.hpp"
#include "cli/read_content.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "protocol/configs/content_format.hpp"

namespace nacre::cli {

namespace {

/// Has the node check contents, and collects its verdicts.
class syntax_report {
public:
  explicit syntax_report(call& c) : call_(c) {}

  /// @returns the line for the user
  std::string check(const std::string& name, const fields& parameters) {
    auto answer = call_.node().send("POST", "/nacre/admin/configs/check", parameters);
    json += answer + '\n';
    json_answer parsed(answer);
    auto x = parsed.root();
    if (!x["format"].string())
      return "not checked: " + printable(name)
             + " is encrypted, or not YAML, JSON, XML or properties";
    ++checked;
    auto message = x["message"].string();
    if (!message)
      return "valid: " + printable(name);
    add_problem(name, std::string(*message), x["broken"].boolean() == true);
    return std::string(*message);
  }

  /// A content without a verdict doesn't pass either, but a broken one decides the exit status.
  void add_problem(const std::string& name, std::string text, bool is_broken) {
    problems.add({name, std::move(text)});
    if (call_.status != exit_status::unhealthy)
      call_.status = is_broken ? exit_status::unhealthy : exit_status::failed;
  }

  /// One line for each answer.
  std::string json;
  text_table problems{{"CONFIG", "PROBLEM"}};
  std::int64_t checked = 0;

private:
  call& call_;
};

void check_one_config(call& c) {
  auto parameters = config_of(c);
  add_publish_options(c, parameters);
  if (c.has("FILE"))
    parameters.emplace_back("content", read_text(c["FILE"]));
  syntax_report report(c);
  auto line = report.check(c["CONFIG"], parameters);
  if (!c.has("FILE") && report.checked > 0)
    line = report.problems.size() == 0 ? "valid: the published content of " + printable(c["CONFIG"])
                                       : line + " (in the published content)";
  c.show(report.json, line + '\n');
}

void check_all_configs(call& c) {
  if (c.has("--type"))
    throw failure("--type needs a configuration", exit_status::wrong_usage);
  std::vector<std::pair<std::string, fields>> all;
  read_pages(c.node(), "/v3/admin/cs/config/list",
             {{"namespaceId", c.namespace_id()},
              {"groupName", c["--group"]},
              {"dataId", ""},
              {"search", "blur"}},
             [&](const json_value& x) {
               if (format_of(cell(x["dataId"]), cell(x["type"]), ""))
                 all.emplace_back(grouped_name(x["groupName"], x["dataId"]),
                                  fields{{"namespaceId", c.namespace_id()},
                                         {"groupName", cell(x["groupName"])},
                                         {"dataId", cell(x["dataId"])}});
             });
  if (all.empty())
    c.require_namespace();
  syntax_report report(c);
  for (const auto& [name, parameters] : all) {
    try {
      report.check(name, parameters);
    } catch (const state_conflict& x) { // the node lacks this content
      report.add_problem(name, x.what(), false);
      if (c["--output"] == "json")
        std::cerr << "warning: " << printable(name) << ": " << x.what() << '\n';
    } catch (const failure& x) {
      if (x.status() != exit_status::not_found) // otherwise it has just been deleted
        throw failure(printable(name) + " can't be checked: " + x.what());
    }
  }
  if (report.problems.size() > 0 || c["--output"] == "json")
    c.show(report.json, report.problems);
  else if (c["--output"] != "name")
    c.out << "valid: " << counted(report.checked, "configuration") << '\n';
}

void check_configs(call& c) {
  c.has("CONFIG") ? check_one_config(c) : check_all_configs(c);
  // Reading it would take the input of a surrounding loop, or wait for an inherited pipe.
  if (!c.has("FILE") && may_have_input())
    std::cerr
      << "warning: the standard input was ignored. To check it, run nacre configs check CONFIG -\n";
}

} // namespace

void add_config_check_command(command_table& table) {
  table.push_back(
    {.subject = "Configurations",
     .name = "configs check",
     .help = "Checks the syntax of YAML, JSON, XML and properties. Publishes nothing, and exits "
             "with status 10 if a content is broken.",
     .arguments = {{"CONFIG", "A data ID, or group@@app.yaml. Default: all of the namespace.",
                    true},
                   {"FILE", "The content, or - for standard input. Default: the published one.",
                    true}},
     .options = {type_option()},
     .run = check_configs});
}

} // namespace nacre::cli
