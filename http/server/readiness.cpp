#include "http/server/readiness.hpp"

#include "actors/distro/cluster_context.hpp"

namespace nacre {

namespace {

/// Empty unless the node waits for contents.
std::string loading_problem(const store_view& group) {
  return group.ready || !group.awaits_contents
           ? ""
           : "it is copying the contents of " + std::to_string(group.missing_contents)
               + " configurations from other nodes";
}

std::string joining_problem(const node_context& node) {
  auto group = node.store.view.get();
  auto view = node.cluster->now();
  bool has_joined = group && group->ready;
  if (!has_joined && group && !group->problem.empty())
    return group->problem;
  if (auto loading = group ? loading_problem(*group) : ""; !loading.empty())
    return loading;
  // Without a vote, this member may be the leader.
  if (auto* x = has_joined ? view->awaited_link() : view->unreached())
    return "it can't reach " + x->address + " yet"
           + (x->link_failure.empty() ? std::string() : ": " + x->link_failure);
  return has_joined ? "" : "it has no vote in the Raft group yet";
}

} // namespace

std::string readiness_problem(const api_environment& env, bool is_up) {
  auto& node = *env.context;
  if (node.connections.descriptors_scarce)
    return "no file descriptors are left for connections; raise the limit of open files";
  if (!is_up)
    return unready_reason(env);
  if (node.is_draining())
    return "it is being drained";
  return node.cluster ? joining_problem(node) : std::string();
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
  if (auto group = env.context->store.view.get(); problem.empty() && group)
    problem = group->problem.empty() ? loading_problem(*group) : group->problem;
  if (problem.empty() && env.context->sites.is_loading)
    return "it is loading the services of other sites";
  return problem.empty() ? "it is starting" : problem;
}

} // namespace nacre
