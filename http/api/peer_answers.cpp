#include "http/api/peer_answers.hpp"

#include <deque>

#include "actors/surveys/read_survey.hpp"
#include "http/api/admin_call.hpp"
#include "http/server/api_call.hpp"
#include "http/server/internal_read.hpp"

namespace nacre {

std::optional<reply> merge_with_peers(const http_call& c, answer_merger merge) {
  auto& cluster = c.context().cluster;
  if (!cluster || !c.optional("node").empty() || (c.internal() && c.internal()->is_relayed))
    return json_reply(merge({}));
  // A silent node would delay each answer.
  auto view = cluster->now();
  std::vector<cluster_peer_ptr> running;
  peer_answers found;
  for (auto& x : view->members())
    if (auto peer = cluster->peers.find(x.address); peer && x.state != member_state::up)
      found.missing.push_back({x.address, "no answer"});
    else if (peer)
      running.push_back(std::move(peer));
  auto at_end = [merge = std::move(merge), found = std::move(found),
                 answer = c.later(report_or_error)](const std::vector<node_answer>& all) mutable {
    std::deque<json_answer> documents;
    for (auto& x : all)
      if (x.missing.empty() && x.answer.status == 200)
        found.answered.push_back({x.node, documents.emplace_back(x.answer.body).root()});
      else
        found.missing.push_back(
          {x.node, x.missing.empty() ? "status " + std::to_string(x.answer.status) : x.missing});
    complete(answer, {ec::none, merge(found)});
  };
  read_query query{0, "GET", std::string(c.row->path), {}, {{}, true, c.request.remote_ip}};
  ask_peers(*cluster, running, std::make_shared<read_survey>(query, std::move(at_end)));
  return std::nullopt;
}

} // namespace nacre
