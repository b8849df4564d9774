#include "http/server/readiness.hpp"

#include "actors/distro/cluster_context.hpp"

namespace nacre {

std::string readiness_problem(const api_environment& env, bool is_up) {
  auto& node = *env.context;
  if (node.connections.descriptors_scarce)
    return "no file descriptors are left for connections; raise the limit of open files";
  if (!is_up)
    return unready_reason(env);
  if (node.is_draining())
    return "it is being drained";
  auto group = node.store.view.get();
  if (node.cluster && (!group || !group->ready))
    return "it has no vote in the Raft group yet";
  auto view = node.cluster ? node.cluster->now() : nullptr;
  if (auto* x = view ? view->awaited_link() : nullptr)
    return "it can't reach " + x->address + " yet"
           + (x->link_failure.empty() ? std::string() : ": " + x->link_failure);
  return {};
}

std::string replication_problem(const api_environment& env) {
  auto& node = *env.context;
  auto group = node.store.view.get();
  if (node.store.fails)
    return "this node can't write to its disk";
  if (group && !group->problem.empty())
    return group->problem;
  if (node.cluster && (!group || (!group->leads_here && group->leader.empty())))
    return "the Raft group has no leader";
  return {};
}

std::string unready_reason(const api_environment& env) {
  auto& cluster = env.context->cluster;
  auto problem = cluster ? cluster->now()->problem() : std::string();
  if (problem.empty() && env.context->sites.is_loading)
    return "it is loading the services of other sites";
  return problem.empty() ? "it is starting" : problem;
}

} // namespace nacre
