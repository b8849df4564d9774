#include "tests/kit/simulated_network.hpp"

#include "actors/cluster/cluster_view.hpp"
#include "grpc/link/link_protocol.hpp"

namespace nacre::test {

namespace {

/// Time until TCP notices a dead connection.
constexpr std::int64_t dead_cable_ms = 10'000;

constexpr std::int64_t dial_timeout_ms = 2'000;

/// What a connection takes from its queue before the peer has read it.
constexpr std::size_t window_bytes = std::size_t{256} * 1024;

} // namespace

bool simulated_network::lane::is_full() const {
  auto waiting = queue.size();
  std::size_t taken = 0;
  for (const auto& frame : queue) {
    taken += frame.size();
    if (taken > sent_bytes + window_bytes)
      break;
    --waiting;
  }
  return waiting >= link_limits().waiting_frames_max;
}

/// The dialer's end of a connection.
class simulated_link final : public peer_link {
public:
  simulated_link(std::shared_ptr<simulated_network> net, simulated_network::cable_ptr x)
    : net_(std::move(net)), cable_(std::move(x)) {}

  ~simulated_link() override { simulated_link::close(); }

  bool send(std::string frame) override { return net_->send(cable_, std::move(frame), false); }
  bool is_open() const override { return cable_->open; }

  void close() override {
    cable_->listener = nullptr;
    net_->close(cable_, link_end::closed, "closed");
  }

private:
  std::shared_ptr<simulated_network> net_;
  simulated_network::cable_ptr cable_;
};

/// The acceptor's end of a connection.
class simulated_return_link final : public peer_link {
public:
  simulated_return_link(std::weak_ptr<simulated_network> net, simulated_network::cable_ptr x)
    : net_(std::move(net)), cable_(std::move(x)) {}

  bool send(std::string frame) override {
    auto net = net_.lock();
    return net && net->send(cable_, std::move(frame), true);
  }
  bool is_open() const override { return cable_->open; }
  void close() override {}

private:
  std::weak_ptr<simulated_network> net_;
  simulated_network::cable_ptr cable_;
};

/// A node's view of the network.
class simulated_network::endpoint final : public peer_network {
public:
  endpoint(std::shared_ptr<simulated_network> net, std::string self)
    : net_(std::move(net)), self_(std::move(self)) {}

  std::shared_ptr<peer_link> dial(const std::string& address,
                                  std::shared_ptr<peer_listener> listener) override {
    return std::make_shared<simulated_link>(net_, net_->dial(self_, address, std::move(listener)));
  }

private:
  std::shared_ptr<simulated_network> net_;
  std::string self_;
};

std::shared_ptr<peer_network> simulated_network::of(const std::string& from) {
  return std::make_shared<endpoint>(shared_from_this(), from);
}

void simulated_network::listen(const std::string& address, link_handlers node) {
  nodes_[address] = std::move(node);
}

void simulated_network::stop(const std::string& address) {
  nodes_.erase(address);
  for (auto& x : cables()) {
    if (x->from == address) {
      x->listener = nullptr; // the stopped process receives nothing more
      close(x, link_end::closed, "the node ended");
    } else if (x->to == address) {
      schedule(delay(), [this, x] {
        if (both_ways(*x))
          close(x, link_end::closed, "reset by peer");
      });
    }
  }
}

void simulated_network::reset(const std::string& address) {
  for (auto& x : cables())
    if (x->from == address || x->to == address)
      close(x, link_end::closed, "reset by peer");
}

void simulated_network::schedule(std::int64_t after_ms, std::function<void()> what) {
  events_.emplace(std::pair(now_ms_ + after_ms, ++order_), std::move(what));
}

std::int64_t simulated_network::delay() {
  return std::uniform_int_distribution<std::int64_t>(now.delay_min_ms, now.delay_max_ms)(rng_);
}

simulated_network::cable_ptr simulated_network::dial(const std::string& from, const std::string& to,
                                                     std::shared_ptr<peer_listener> listener) {
  auto x = std::make_shared<cable>();
  x->from = from;
  x->to = spellings.contains(to) ? spellings[to] : to;
  x->listener = std::move(listener);
  x->number = ++order_;
  cables_.emplace(x->number, x);
  if (both_ways(*x) && can_dial(from, x->to))
    schedule(1 + 2 * delay(), [this, x] { try_open(x); });
  else
    schedule(dial_timeout_ms, [this, x] { close(x, link_end::closed, "timed out"); });
  return x;
}

void simulated_network::try_open(const cable_ptr& x) {
  if (x->closed)
    return;
  if (!both_ways(*x))
    return schedule(dial_timeout_ms, [this, x] { close(x, link_end::closed, "timed out"); });
  auto node = nodes_.find(x->to);
  if (node == nodes_.end())
    return close(x, link_end::refused, "connection refused");
  if (x->from == x->to)
    return close(x, link_end::itself, "this is the node itself");
  if (strangers.contains(x->from) != strangers.contains(x->to))
    return close(x, link_end::unproved, "it has another cluster secret");
  if (!node->second.admits(x->from))
    return close(x, link_end::not_a_member, "it was removed from the member list");
  x->open = true;
  auto level_of = [&](auto& address) {
    auto old = old_nodes.find(address);
    return old == old_nodes.end() ? node_level : old->second;
  };
  auto back = std::make_shared<simulated_return_link>(weak_from_this(), x);
  node->second.on_accepted({x->from, level_of(x->from)}, std::move(back));
  if (x->listener)
    x->listener->on_open({x->to, level_of(x->to)});
}

bool simulated_network::send(const cable_ptr& x, std::string frame, bool back) {
  auto& way = x->lanes.at(back);
  if (!x->open || x->closed || frame.size() > frame_bytes_max || way.is_full()
      || x->waiting_bytes + frame.size() > link_limits().waiting_bytes_max)
    return false;
  ++frames_;
  if (!passes(*x, back) || chance(now.loss) || (loses && loses(frame)))
    return true; // the sender doesn't notice the loss
  if (chance(now.doubled))
    launch(x, frame, back, delay(), true);
  if (now.kbit_per_s == 0) {
    launch(x, std::move(frame), back, delay());
  } else {
    x->waiting_bytes += frame.size();
    way.queue.push_back(std::move(frame));
  }
  return true;
}

void simulated_network::transmit(std::int64_t span_ms) {
  std::map<std::string, std::vector<std::pair<cable_ptr, bool>>> senders;
  for (auto& [number, x] : cables_)
    for (bool back : {false, true})
      if (!x->lanes.at(back).queue.empty())
        senders[back ? x->to : x->from].emplace_back(x, back);
  for (auto& [address, ways] : senders) {
    auto left = now.kbit_per_s == 0 ? link_limits().waiting_bytes_max * ways.size()
                                    : now.kbit_per_s * static_cast<std::size_t>(span_ms) / 8;
    while (!ways.empty() && left >= ways.size()) { // in equal shares, as TCP does
      auto share = left / ways.size();
      for (auto& [x, back] : ways)
        left -= transmit(x, back, share);
      std::erase_if(ways, [](auto& way) { return way.first->lanes.at(way.second).queue.empty(); });
    }
  }
}

std::size_t simulated_network::transmit(const cable_ptr& x, bool back, std::size_t bytes) {
  auto& way = x->lanes.at(back);
  way.sent_bytes += bytes;
  for (; !way.queue.empty() && way.queue.front().size() <= way.sent_bytes; way.queue.pop_front()) {
    way.sent_bytes -= way.queue.front().size();
    x->waiting_bytes -= way.queue.front().size();
    way.last_arrival_ms = std::max(way.last_arrival_ms, now_ms_ + delay());
    launch(x, std::move(way.queue.front()), back, way.last_arrival_ms - now_ms_);
  }
  return way.queue.empty() ? bytes - std::exchange(way.sent_bytes, 0) : bytes;
}

void simulated_network::launch(const cable_ptr& x, std::string frame, bool back,
                               std::int64_t after_ms, bool is_copy) {
  x->waiting_bytes += frame.size();
  schedule(after_ms, [this, x, frame = std::move(frame), back, is_copy] {
    x->waiting_bytes -= frame.size();
    if (x->closed || !passes(*x, back))
      return;
    auto& meter = x->lanes.at(back).meter;
    bool keeps_order = now.kbit_per_s > 0 || now.delay_min_ms == now.delay_max_ms; // as TCP does
    if (!is_copy && keeps_order)
      meter.add(frame);
    if (auto found = meter.excess(); !found.empty())
      excess_ = (back ? x->to + " to " + x->from : x->from + " to " + x->to) + ": " + found;
    deliver(x, frame, back);
  });
}

void simulated_network::deliver(const cable_ptr& x, const std::string& frame, bool back) {
  if (back) {
    if (x->listener)
      x->listener->on_frame(frame);
    return;
  }
  auto to = nodes_.find(x->to);
  if (to != nodes_.end() && !to->second.on_frame(x->from, frame))
    close(x, link_end::not_a_member, "it was removed from the member list");
}

void simulated_network::close(const cable_ptr& x, link_end end, const std::string& why) {
  if (std::exchange(x->closed, true))
    return;
  if (auto to = nodes_.find(x->to); std::exchange(x->open, false) && to != nodes_.end())
    to->second.on_closed(x->from);
  cables_.erase(x->number);
  if (auto listener = std::exchange(x->listener, nullptr))
    listener->on_closed(end, why);
}

std::vector<simulated_network::cable_ptr> simulated_network::cables() const {
  std::vector<cable_ptr> copy;
  for (auto& [number, x] : cables_)
    copy.push_back(x);
  return copy;
}

/// Closes connections that have been dead for a long time.
void simulated_network::check_cables() {
  for (auto& x : cables()) {
    if (!x->open)
      continue;
    if (both_ways(*x) && nodes_.contains(x->to))
      x->dead_since_ms = -1;
    else if (x->dead_since_ms < 0)
      x->dead_since_ms = now_ms_;
    else if (now_ms_ - x->dead_since_ms >= dead_cable_ms)
      close(x, link_end::closed, "keep-alive timed out");
  }
}

void simulated_network::run(std::int64_t now_ms) {
  transmit(now_ms - std::exchange(now_ms_, now_ms));
  while (!events_.empty() && events_.begin()->first.first <= now_ms_) {
    auto what = std::move(events_.begin()->second);
    events_.erase(events_.begin());
    what();
  }
  check_cables();
}

} // namespace nacre::test
