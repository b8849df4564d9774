#include "actors/distro/difference_survey.hpp"

#include <algorithm>
#include <map>
#include <mutex>
#include <set>
#include <utility>

#include "actors/distro/cluster_context.hpp"
#include "actors/distro/peer_survey.hpp"
#include "actors/distro/replication.hpp"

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

class difference_survey final : public peer_survey {
public:
  difference_survey(std::shared_ptr<const cluster_context> cluster, wall_time settled,
                    render_differences render, ticket_ptr answer)
    : cluster_(std::move(cluster)),
      settled_(settled),
      render_(std::move(render)),
      answer_(std::move(answer)) {}

  ~difference_survey() override { complete(answer_, {ec::none, render_(report())}); }

  cluster_message question(std::uint64_t id) const override {
    return difference_query{id, cluster_->replicas.digests()};
  }

  void take(const std::string& node, cluster_message answer) override {
    auto said = std::get_if<difference_answer>(&answer);
    if (!said)
      return;
    auto services = differing_services(said->found);
    std::lock_guard guard(lock_);
    for (auto& x : services)
      nodes_[x].push_back(node);
    if (said->is_cut)
      gaps_[node] = "too much differs to compare everything";
    else
      gaps_.erase(node);
  }

  /// Call this for each node before the survey is sent.
  void expect(const std::string& node, std::string why_missing) {
    gaps_[node] = std::move(why_missing);
  }

private:
  std::set<service_ref> differing_services(const verify_listing& theirs) const {
    std::vector<record_summary> ours;
    for (auto i : theirs.buckets)
      if (i < replica_table::buckets_count)
        for (auto& x : cluster_->replicas.bucket(i))
          ours.push_back({key_of(x), x.version, x.state});
    std::map<record_key, record_pair> pairs;
    for (auto& x : ours)
      pairs[x.key].here = &x;
    for (auto& x : theirs.records)
      pairs[x.key].there = &x;
    std::set<service_ref> found;
    for (auto& [key, x] : pairs)
      if (x.differ(settled_))
        found.insert(make_service_ref({key.namespace_id, key.group, key.service}));
    return found;
  }

  difference_report report() const {
    difference_report result;
    for (auto& [service, nodes] : nodes_)
      result.services.push_back({service, nodes});
    for (auto& [node, why] : gaps_)
      result.gaps.push_back({node, why});
    return result;
  }

  const std::shared_ptr<const cluster_context> cluster_;
  const wall_time settled_;
  const render_differences render_;
  const ticket_ptr answer_;
  std::mutex lock_;
  /// The nodes that differ, by service.
  std::map<service_ref, std::vector<std::string>> nodes_;
  std::map<std::string, std::string> gaps_;
};

} // namespace

void survey_differences(const node_context& context, render_differences render, ticket_ptr answer) {
  auto& cluster = context.cluster;
  auto now = hybrid_clock::time_of(context.clock.common.now(context.clock.steady()));
  auto survey = std::make_shared<difference_survey>(cluster, now - on_their_way, std::move(render),
                                                    std::move(answer));
  auto view = cluster->now();
  std::vector<cluster_peer_ptr> asked;
  for (auto& peer : cluster->peers.all()) {
    auto known = view->find(peer->address);
    bool understands = known && known->level >= wire_level::relayed_calls;
    survey->expect(peer->address, !peer->open() ? "not connected"
                                  : understands ? "no answer"
                                                : "older release");
    if (peer->open() && understands)
      asked.push_back(peer);
  }
  for (auto& peer : asked)
    caf::anon_send(peer->actor.get(), ask_peer{survey});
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
