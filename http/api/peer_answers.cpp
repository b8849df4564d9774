#include "http/api/peer_answers.hpp"

#include <deque>

#include "actors/distro/read_survey.hpp"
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
  for (auto& x : view->members())
    if (auto peer = cluster->peers.find(x.address);
        peer && x.link_open && x.state == member_state::up)
      running.push_back(std::move(peer));
  auto at_end = [merge = std::move(merge),
                 answer = c.later(report_or_error)](const std::vector<node_answer>& all) {
    std::deque<json_document> documents;
    std::vector<peer_answer> answers;
    for (auto& x : all)
      if (x.missing.empty() && x.answer.status == 200)
        answers.push_back({x.node, documents.emplace_back(x.answer.body).root()});
    complete(answer, {ec::none, merge(answers)});
  };
  read_query query{0, "GET", std::string(c.row->path), {}, {{}, true, c.request.remote_ip}};
  ask_peers(*cluster, running, std::make_shared<read_survey>(std::move(query), std::move(at_end)));
  return std::nullopt;
}

} // namespace nacre
