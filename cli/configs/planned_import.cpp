#include "cli/configs/planned_import.hpp"

#include "cli/progress.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

planned_import::planned_import(call& c, std::string path, fields parameters, import_set set,
                               std::size_t request_bytes)
  : call_(c), path_(std::move(path)), parameters_(std::move(parameters)) {
  for (auto& [key, x] : set.configs)
    if (!x.problem.empty())
      steps.add("configuration", key.group + "@@" + key.data_id, key.namespace_id, "refuse",
                x.problem);
  // These come last, so that a renamed configuration is never missing under both names.
  import_set removals;
  for (const auto& x : set.configs)
    if (x.second.is_removed)
      removals.configs.insert(x);
  std::erase_if(set.configs, [](auto& x) { return x.second.is_removed; });
  auto bodies = import_requests(std::move(set), request_bytes);
  if (!removals.configs.empty())
    bodies.append_range(import_requests(std::move(removals), request_bytes));
  for (auto& body : bodies) {
    auto& next = parts_.emplace_back(part{std::move(body)});
    auto json = send(next);
    json_answer answer(json);
    next.digest = answer.root()["digest"].string().value_or("");
    if (next.digest.empty())
      throw failure(c.node().name() + " doesn't respond like a nacre node");
    steps.add(answer.root());
    if (c.has("--dry-run") && c["--output"] == "json")
      c.show(json, "");
    is_open = answer.root()["open"].boolean() == true;
  }
}

std::string planned_import::send(const part& x) {
  auto parameters = parameters_;
  if (x.digest.empty())
    parameters.emplace_back("preview", "true");
  else
    parameters.emplace_back("ifVersion", x.digest);
  return call_.node().send("POST", path_, parameters, x.body);
}

import_steps planned_import::carry_out(const std::string& subject) {
  import_steps done;
  std::string problem;
  progress shown("importing");
  for (auto x = parts_.begin(); x != parts_.end() && problem.empty(); ++x) {
    shown.update();
    try {
      auto json = send(*x);
      json_answer answer(json);
      done.add(answer.root());
      for (auto& step : answer.root()["steps"].elements())
        if (problem.empty() && cell(step["action"]) == "fail")
          problem =
            printable(cell(step["name"])) + ": " + with_visible_characters(cell(step["reason"]));
      if (call_["--output"] == "json")
        call_.show(json, "");
    } catch (const failure& failed) {
      problem = failed.what();
    }
  }
  if (!problem.empty())
    throw failure(subject + " is incomplete, run it again to complete it: " + problem);
  return done;
}

} // namespace nacre::cli
