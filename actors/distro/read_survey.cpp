#include "actors/distro/read_survey.hpp"

#include <utility>

namespace nacre {

namespace {

read_answer no_answer(std::string why) {
  read_answer x;
  x.problem = std::move(why);
  return x;
}

} // namespace

cluster_message read_survey::question(std::uint64_t id) const {
  auto x = wanted_;
  x.id = id;
  return x;
}

void read_survey::take(const std::string& node, cluster_message answer) {
  auto said = std::get_if<read_answer>(&answer);
  std::lock_guard guard(lock_);
  for (auto& x : nodes_)
    if (said && x.node == node) {
      x.missing = std::move(said->problem);
      x.answer = std::move(*said);
      return;
    }
}

void read_survey::expect(const std::string& node, std::string_view missing) {
  std::lock_guard guard(lock_);
  nodes_.push_back({node, std::string(missing), {}});
}

void ask_peers(const cluster_context& cluster, const std::vector<cluster_peer_ptr>& peers,
               const std::shared_ptr<read_survey>& survey) {
  std::vector<cluster_peer_ptr> asked;
  for (auto& peer : peers)
    if (auto missing = silent_because(cluster, *peer, wire_level::relayed_calls);
        !missing.empty()) {
      survey->expect(peer->address, missing);
    } else {
      survey->expect(peer->address);
      asked.push_back(peer);
    }
  for (auto& peer : asked)
    caf::anon_send(peer->actor.get(), ask_peer{survey});
}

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
