#pragma once

#include <array>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <random>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "actors/cluster/peer_network.hpp"
#include "tests/kit/link_meter.hpp"

namespace nacre::test {

/// Simulates the network between nodes in virtual time. A seed decides which frames are delayed,
/// lost, duplicated or reordered. Tests can cut single directions, and limit the bandwidth.
class simulated_network : public std::enable_shared_from_this<simulated_network> {
public:
  struct faults {
    double loss = 0;
    double doubled = 0;
    std::int64_t delay_min_ms = 0;
    std::int64_t delay_max_ms = 0;
    /// What each node can send, shared by its links. These then keep the order of frames. 0 is
    /// unlimited.
    std::size_t kbit_per_s = 0;
  };

  explicit simulated_network(std::mt19937_64& rng) : rng_(rng) {}

  faults now;

  /// Selects frames that never arrive.
  std::function<bool(std::string_view)> loses;

  /// Addresses of nodes with a different secret.
  std::set<std::string> strangers;

  /// The normal form of addresses with several spellings.
  std::map<std::string, std::string> spellings;

  /// Nodes that run an older release: their addresses and levels.
  std::map<std::string, wire_level> old_nodes;

  /// Accepts connections to `address` until `stop`.
  void listen(const std::string& address, link_handlers node);
  void stop(const std::string& address);
  /// Closes all connections of a node that keeps running.
  void reset(const std::string& address);

  /// Drops everything that `from` sends to `to`.
  void cut(const std::string& from, const std::string& to) { cut_.insert({from, to}); }
  void heal() {
    cut_.clear();
    blocked_.clear();
  }
  /// Prevents new connections from `from` to `to`. Everything else passes.
  void block_dialling(const std::string& from, const std::string& to) {
    blocked_.insert({from, to});
  }
  bool can_dial(const std::string& from, const std::string& to) const {
    return !blocked_.contains({from, to});
  }
  bool passes(const std::string& from, const std::string& to) const {
    return !cut_.contains({from, to});
  }

  /// The network as node `from` sees it.
  std::shared_ptr<peer_network> of(const std::string& from);

  /// Runs all events that are due.
  void run(std::int64_t now_ms);

  std::uint64_t frames() const { return frames_; }

  /// A link that has broken I19. Empty if there is none.
  const std::string& excess() const { return excess_; }

private:
  friend class simulated_link;
  friend class simulated_return_link;
  /// One direction of a connection.
  struct lane {
    /// Frames that wait for bandwidth, and how much of the first one has been sent.
    std::deque<std::string> queue;
    std::size_t sent_bytes = 0;
    std::int64_t last_arrival_ms = 0;
    link_meter meter;

    bool is_full() const;
  };
  struct cable {
    std::uint64_t number = 0;
    std::string from;
    std::string to;
    std::shared_ptr<peer_listener> listener;
    bool open = false;
    bool closed = false;
    /// Size of the frames that have not arrived yet.
    std::size_t waiting_bytes = 0;
    /// Since when the connection is dead, or -1.
    std::int64_t dead_since_ms = -1;
    /// From the dialer, and back.
    std::array<lane, 2> lanes;
  };
  using cable_ptr = std::shared_ptr<cable>;

  class endpoint;

  bool both_ways(const cable& x) const { return passes(x.from, x.to) && passes(x.to, x.from); }
  void schedule(std::int64_t after_ms, std::function<void()> what);
  std::int64_t delay();
  bool chance(double p) { return std::uniform_real_distribution<>(0, 1)(rng_) < p; }
  cable_ptr dial(const std::string& from, const std::string& to,
                 std::shared_ptr<peer_listener> listener);
  void try_open(const cable_ptr& x);
  /// @param back whether the acceptor sends it
  bool send(const cable_ptr& x, std::string frame, bool back);
  /// Gives the waiting frames the bandwidth of this time.
  void transmit(std::int64_t span_ms);
  /// Sends up to `bytes` of a queue. @returns how many it has sent
  std::size_t transmit(const cable_ptr& x, bool back, std::size_t bytes);
  /// @param is_copy the network has doubled it
  void launch(const cable_ptr& x, std::string frame, bool back, std::int64_t after_ms,
              bool is_copy = false);
  bool passes(const cable& x, bool back) const {
    return back ? passes(x.to, x.from) : passes(x.from, x.to);
  }
  void deliver(const cable_ptr& x, const std::string& frame, bool back);
  void close(const cable_ptr& x, link_end end, const std::string& why);
  std::vector<cable_ptr> cables() const;
  void check_cables();

  std::mt19937_64& rng_;
  std::int64_t now_ms_ = 0;
  std::uint64_t order_ = 0;
  std::uint64_t frames_ = 0;
  std::string excess_;
  std::map<std::pair<std::int64_t, std::uint64_t>, std::function<void()>> events_;
  std::map<std::string, link_handlers> nodes_;
  std::set<std::pair<std::string, std::string>> cut_;
  std::set<std::pair<std::string, std::string>> blocked_;
  /// By number, because the order of pointers differs between runs.
  std::map<std::uint64_t, cable_ptr> cables_;
};

} // namespace nacre::test
