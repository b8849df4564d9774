#include "http/api/bridge/last_look.hpp"

#include "actors/base/joined_tickets.hpp"
#include "config/join_list.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

namespace {

void add_uncopied(std::vector<verdict_obstacle>& all, const bridge_verdict& verdict,
                  const json_value& listed) {
  constexpr std::size_t named_max = 3;
  std::vector<std::string> keys;
  for (auto& x : listed["uncopied"].elements())
    if (!verdict.reports(x.text()))
      keys.push_back(x.text());
  if (auto problem = listed["problem"].text(); !problem.empty())
    all.push_back(
      {"not-copied", "the configurations of Nacos can't be listed: " + problem, 0, {}, problem});
  else if (auto names = join_first(named_max, keys, ", "); !keys.empty())
    all.push_back({"not-copied",
                   "nacre lacks " + counted(keys.size(), "configuration") + " of Nacos, such as "
                     + names + ". If that is new, try again in half a minute",
                   std::ssize(keys),
                   {},
                   names});
}

} // namespace

void last_look::start(const bridge_verdict& verdict) const {
  auto take = [self = *this, verdict](const outcome& listed) {
    if (!listed.ok())
      return complete(self.answer, listed);
    json_answer report(listed.text);
    auto all = verdict.obstacles();
    add_uncopied(all, verdict, report.root());
    auto was_known =
      std::erase_if(all, [](auto& x) { return x.code == bridge_verdict::ai_not_compared().code; });
    if (was_known > 0 || report.root()["hasAiResources"].boolean() == true)
      self.compare_resources(std::move(all));
    else
      self.done(std::move(all), {});
  };
  caf::anon_send(node->bridges.services.get(),
                 survey_nacos{survey_nacos::kind::uncopied, link, by, ticket_for(take)});
}

void last_look::compare_resources(std::vector<verdict_obstacle> all) const {
  if (!administrator) {
    all.push_back(bridge_verdict::ai_not_compared());
    return done(std::move(all), {});
  }
  auto take = [self = *this, known = std::move(all)](const outcome& compared) {
    if (!compared.ok())
      return complete(self.answer, compared);
    json_answer report(compared.text);
    auto found = known;
    for (auto& x : report.root()["obstacles"].elements())
      found.push_back({x["code"].string().value_or(""),
                       x["text"].text(),
                       x["count"].integer(),
                       {},
                       x["detail"].text()});
    std::vector<std::string> notes;
    for (auto& x : report.root()["unreleased"].elements())
      notes.push_back("stays behind: " + x.text());
    if (auto count = report.root()["private"].size(); count > 0)
      notes.push_back("note: " + std::to_string(count)
                      + " of nacre's prompts, skills and AgentSpecs may be private in Nacos");
    self.done(std::move(found), notes);
  };
  caf::anon_send(node->bridges.services.get(), survey_nacos{survey_nacos::kind::preview_ai,
                                                            *administrator, by, ticket_for(take)});
}

} // namespace nacre
