#include "cli/all_nodes.hpp"

#include <iostream>

#include "cli/text_table.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

std::string problem_of(const json_value& x) {
  if (auto why = x["error"].string())
    return std::string(*why);
  constexpr std::int64_t ok = 200;
  if (x["status"].integer() == ok)
    return {};
  auto why = x["answer"]["error"].string();
  return why ? std::string(*why) : "status " + cell(x["status"]);
}

} // namespace

std::vector<node_answer> answers_of_nodes(const json_value& response) {
  std::vector<node_answer> answers;
  for (auto& x : response["nodes"].elements())
    answers.push_back({cell(x["node"]), x["answer"], problem_of(x), x["status"].integer()});
  return answers;
}

json_value joined_in(call& c, const json_value& response) {
  if (!response["joined"].is_object())
    throw failure(c.node().name() + " gives no verdict. Ask another node");
  return response["joined"];
}

bool name_missing_nodes(const std::vector<node_answer>& answers) {
  bool has_any = false;
  for (auto& x : answers) {
    if (x.problem.empty())
      continue;
    has_any = true;
    std::cerr << "nacre: " << printable(x.node)
              << " is missing: " << with_visible_characters(x.problem) << std::endl;
  }
  return has_any;
}

bool report_missing_nodes(call& c, const std::vector<node_answer>& answers) {
  bool has_any = name_missing_nodes(answers);
  if (has_any)
    c.status = exit_status::unhealthy;
  return has_any;
}

} // namespace nacre::cli
