#include "actors/surveys/difference_survey.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "actors/cluster/replication.hpp"
#include "actors/surveys/node_survey.hpp"

namespace nacre {

namespace {

/// Number of records after which an answer contains no further buckets.
constexpr std::size_t records_max = 5'000;

/// Changes need less time than this to reach the other nodes.
constexpr milliseconds on_their_way{3'000};

/// A record as this node and another one have it. Null if a node doesn't know it.
struct record_pair {
  const record_summary* here = nullptr;
  const record_summary* there = nullptr;

  /// @param settled time of the latest changes that all nodes should have
  bool differ(wall_time settled) const {
    auto lives = [](auto* x) { return x && is_alive(x->state); };
    if (!lives(here) && !lives(there))
      return false;
    if (here && there && here->version == there->version && here->state == there->state)
      return false;
    auto version = std::max(here ? here->version : 0, there ? there->version : 0);
    return hybrid_clock::time_of(version) <= settled;
  }
};

std::set<service_ref> differing_services(const cluster_context& cluster,
                                         const verify_listing& theirs, wall_time settled) {
  std::vector<record_summary> ours;
  for (auto i : theirs.buckets)
    if (i < replica_table::buckets_count)
      for (auto& x : cluster.replicas.bucket(i))
        ours.push_back({key_of(x), x.version, x.state});
  std::map<record_key, record_pair> pairs;
  for (auto& x : ours)
    pairs[x.key].here = &x;
  for (auto& x : theirs.records)
    pairs[x.key].there = &x;
  std::set<service_ref> found;
  for (auto& [key, x] : pairs)
    if (x.differ(settled))
      found.insert(make_service_ref({key.namespace_id, key.group, key.service}));
  return found;
}

/// The result of the comparison with one node.
struct node_differences {
  std::set<service_ref> services;
  bool is_cut = false;
};

using difference_survey = node_survey<difference_answer, node_differences>;

difference_report merged_differences(const difference_survey::result& nodes) {
  difference_report report;
  std::map<service_ref, std::vector<std::string>> by_service;
  for (auto& x : nodes) {
    if (!x.missing.empty())
      report.gaps.push_back({x.node, x.missing});
    else if (x.answer.is_cut)
      report.gaps.push_back({x.node, "too much differs to compare everything"});
    for (auto& service : x.answer.services)
      by_service[service].push_back(x.node);
  }
  for (auto& [service, addresses] : by_service)
    report.services.push_back({service, addresses});
  return report;
}

} // namespace

void survey_differences(const node_context& context, render_differences render, ticket_ptr answer) {
  auto& cluster = context.cluster;
  auto now = hybrid_clock::time_of(context.clock.common.now(context.clock.steady()));
  auto ask = [cluster](std::uint64_t id) {
    return difference_query{id, cluster->replicas.digests()};
  };
  // Compares on arrival, because the records here keep changing while a slow node is awaited.
  auto compare = [cluster, settled = now - on_their_way](const difference_answer& x) {
    return node_differences{differing_services(*cluster, x.found, settled), x.is_cut};
  };
  auto at_end = [render = std::move(render), answer = std::move(answer)](const auto& nodes) {
    complete(answer, {ec::none, render(merged_differences(nodes))});
  };
  auto survey = std::make_shared<difference_survey>(ask, compare, std::move(at_end));
  ask_peers(*cluster, cluster->peers.all(), survey);
}

std::optional<difference_answer> compare_buckets(const cluster_context& cluster,
                                                 const difference_query& asked) {
  if (!cluster.now()->own().loaded || asked.digests.size() != replica_table::buckets_count)
    return std::nullopt;
  difference_answer answer{asked.id, {}, false};
  auto own = cluster.replicas.digests();
  for (std::uint32_t i = 0; i < own.size(); ++i) {
    if (own[i] == asked.digests[i])
      continue;
    if (answer.found.records.size() >= records_max) {
      answer.is_cut = true;
      break;
    }
    answer.found.buckets.push_back(i);
    for (auto& x : cluster.replicas.bucket(i))
      answer.found.records.push_back({key_of(x), x.version, x.state});
  }
  return answer;
}

} // namespace nacre
