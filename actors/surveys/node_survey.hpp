#pragma once

#include <algorithm>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "actors/cluster/cluster_context.hpp"
#include "actors/surveys/peer_survey.hpp"

namespace nacre {

/// The answer of one node, or why there is none.
template <class Answer>
struct surveyed_node {
  std::string node;
  /// Empty if the node has answered.
  std::string missing;
  Answer answer;
};

/// Asks several nodes the same question. Each replies with a `Message`, of which the survey keeps
/// an `Answer`. Any thread may use it, and may run its callbacks.
template <class Message, class Answer>
class node_survey : public peer_survey {
public:
  using result = std::vector<surveyed_node<Answer>>;

  /// @param read runs as soon as a message arrives, possibly in several threads at the same time
  /// @param at_end receives the nodes in the order in which they were added
  node_survey(std::function<cluster_message(std::uint64_t id)> ask,
              std::function<Answer(Message&&)> read, std::function<void(result)> at_end)
    : ask_(std::move(ask)), read_(std::move(read)), at_end_(std::move(at_end)) {}
  ~node_survey() override { at_end_(std::move(nodes_)); }

  cluster_message question(std::uint64_t id) const override { return ask_(id); }

  void take(const std::string& node, cluster_message message) override {
    auto expected = std::get_if<Message>(&message);
    if (!expected)
      return;
    auto answer = read_(std::move(*expected));
    std::lock_guard guard(lock_);
    auto i = std::ranges::find_if(nodes_, [&](auto& x) { return x.node == node; });
    if (i != nodes_.end())
      *i = {node, {}, std::move(answer)};
  }

  /// Adds a node, which can then answer.
  void expect(const std::string& node, std::string_view missing = "no answer") {
    std::lock_guard guard(lock_);
    nodes_.push_back({node, std::string(missing), {}});
  }

  /// Adds a node whose answer is already known.
  void add(const std::string& node, Answer answer) {
    std::lock_guard guard(lock_);
    nodes_.push_back({node, {}, std::move(answer)});
  }

private:
  const std::function<cluster_message(std::uint64_t)> ask_;
  const std::function<Answer(Message&&)> read_;
  const std::function<void(result)> at_end_;
  std::mutex lock_;
  result nodes_;
};

/// Adds `peers` to a `node_survey` and asks them. It ends when each has answered or is late.
/// @param needed the level of the question. Nothing if the previous release understands it
template <class Survey>
void ask_peers(const cluster_context& cluster, const std::vector<cluster_peer_ptr>& peers,
               const std::shared_ptr<Survey>& survey,
               std::optional<wire_level> needed = std::nullopt) {
  for (auto& peer : peers)
    if (auto missing = silent_because(cluster, *peer, needed); !missing.empty()) {
      survey->expect(peer->address, missing);
    } else {
      survey->expect(peer->address);
      caf::anon_send(peer->actor.get(), ask_peer{survey});
    }
}

} // namespace nacre
