#include "http/status/cluster_problems.hpp"

#include <algorithm>

namespace nacre {

namespace {

/// Each node reports these under its own address, but they have one cause.
bool is_shared(const problem& x) {
  return x.name == "no-leader" || x.name == "too-few-voters" || x.name == "unhealthy-instances"
         || x.name == "mixed-releases" || x.name == "time-ahead" || x.name == "instances-hidden"
         || x.name == "admin-missing" || x.name == "registrations-refused"
         || x.name == "reads-refused" || x.name == "leader-unstable" || x.name == "bridge-open";
}

/// Whether `a` makes `b` redundant. A warning never hides an error.
bool covers(const problem& a, const problem& b) {
  if (a.name != b.name || (b.is_error && !a.is_error))
    return false;
  return a.name.starts_with("site-") ? a.what == b.what : is_shared(a) || a.node == b.node;
}

problem problem_in(const json_value& x, const std::string& reporter) {
  auto text = [&](std::string_view key) { return x[key].text(); };
  problem found{text("name"), text("severity") == "error", text("node"), text("what"),
                text("remedy")};
  if (!found.node.empty() && found.node != reporter)
    found.what += " (reported by " + reporter + ')';
  return found;
}

} // namespace

std::vector<problem> with_problems_of_peers(std::vector<problem> own, const peer_answers& peers,
                                            bool leads_here) {
  auto all = std::move(own);
  bool has_leader = leads_here;
  for (auto& peer : peers.answered) {
    has_leader = has_leader || !peer.json["leader"].string().value_or("").empty();
    auto known = std::ssize(all);
    for (auto& x : peer.json["problems"].elements()) {
      auto found = problem_in(x, peer.node);
      if (std::none_of(all.begin(), all.begin() + known,
                       [&](auto& one) { return covers(one, found); }))
        all.push_back(std::move(found));
    }
  }
  if (has_leader)
    for (auto& x : all)
      if (x.name == "no-leader") { // its usual remedy would replace a working group
        x.what = "it can't reach the Raft leader, so its changes of replicated data fail";
        x.remedy = "check the network between the nodes";
      }
  for (auto& silent : peers.missing) {
    auto is_explained = [&](auto& x) {
      return x.is_error && x.node == silent.node && x.name.starts_with("member-");
    };
    if (std::ranges::none_of(all, is_explained))
      all.push_back({"member-status-unknown", true, silent.node,
                     "it has not reported its status: " + silent.why,
                     "check the node and the network if this lasts"});
  }
  return all;
}

} // namespace nacre
