#include "http/api/health_problems.hpp"

#include "actors/base/local_fault_detector.hpp"

namespace nacre {

void add_health_problems(std::vector<problem>& all, const node_context& node,
                         const std::string& self) {
  auto refuted = node.naming.checks_refuted_at.load();
  if (refuted != never && node.clock.steady() - refuted < local_fault_detector::patience)
    all.push_back({"health-checks-blocked", true, self,
                   "it can't reach the persistent instances that it checks, although another node "
                   "can. They stay healthy even if they fail",
                   "repair its network, or stop it, so that the other nodes take over its checks"});
}

} // namespace nacre
