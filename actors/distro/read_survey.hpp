#pragma once

#include <functional>
#include <mutex>
#include <string>
#include <vector>

#include "actors/distro/cluster_context.hpp"
#include "actors/distro/peer_survey.hpp"
#include "actors/node_context.hpp"

namespace nacre {

/// Maximum size of an answer that a node relays. It must fit into a frame of a link.
inline constexpr std::size_t relayed_bytes_max = 8 * 1024 * 1024;

/// The answer of one node, or why there is none.
struct node_answer {
  std::string node;
  /// Empty if the node has answered.
  std::string missing;
  read_answer answer;
};

/// Asks nodes for their answers to the same request of the admin API.
class read_survey final : public peer_survey {
public:
  /// @param at_end receives the answers, in the order of the nodes. Any thread
  read_survey(read_query wanted, std::function<void(std::vector<node_answer>)> at_end)
    : wanted_(std::move(wanted)), at_end_(std::move(at_end)) {}
  ~read_survey() override { at_end_(std::move(nodes_)); }

  cluster_message question(std::uint64_t id) const override;
  /// Some reads take more than a second, such as a search in the audit log. A change can take
  /// minutes, such as the end of a bridge, which reads each service of Nacos.
  milliseconds patience() const override {
    return milliseconds(wanted_.method == "GET" ? 5'000 : 900'000);
  }
  void take(const std::string& node, cluster_message answer) override;

  /// Adds a node, which can then answer.
  void expect(const std::string& node, std::string_view missing = "no answer");

private:
  const read_query wanted_;
  const std::function<void(std::vector<node_answer>)> at_end_;
  std::mutex lock_;
  std::vector<node_answer> nodes_;
};

/// Sends the question to `peers`. The survey ends when the last one has answered or is late.
void ask_peers(const cluster_context& cluster, const std::vector<cluster_peer_ptr>& peers,
               const std::shared_ptr<read_survey>& survey);

/// Answers the question of another node.
void answer_peer(const node_context_ptr& context, const cluster_peer_ptr& peer, read_query wanted);

} // namespace nacre
