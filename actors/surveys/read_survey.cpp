#include "actors/surveys/read_survey.hpp"

#include <utility>

namespace nacre {

namespace {

read_answer no_answer(std::string why) {
  read_answer x;
  x.problem = std::move(why);
  return x;
}

std::vector<node_answer> with_problems_as_missing(std::vector<node_answer> nodes) {
  for (auto& x : nodes)
    if (x.missing.empty())
      x.missing = std::move(x.answer.problem);
  return nodes;
}

} // namespace

read_survey::read_survey(const read_query& wanted, std::function<void(result)> at_end)
  : node_survey(
      [wanted](std::uint64_t id) {
        auto x = wanted;
        x.id = id;
        return x;
      },
      std::identity(),
      [at_end = std::move(at_end)](result nodes) {
        at_end(with_problems_as_missing(std::move(nodes)));
      }),
    is_read_(wanted.method == "GET") {}

void answer_peer(const node_context_ptr& context, const cluster_peer_ptr& peer, read_query wanted) {
  auto send = [context, peer, id = wanted.id](read_answer x) {
    if (x.body.size() > relayed_bytes_max)
      x = no_answer("its answer is too long to be relayed (" + std::to_string(x.body.size())
                    + " bytes), ask that node itself");
    x.id = id;
    context->cluster->send(*peer, std::move(x));
  };
  if (auto answer = context->work.reads_for_nodes.get())
    answer(std::move(wanted), std::move(send));
  else
    send(no_answer("it is starting"));
}

} // namespace nacre
