// Providers blink while nodes are paused: their heartbeats are late, or they register again. Each
// push is checked against I16, and against the truth:
// "held"    A node pushes no list while it loads data or catches up after a pause.
// "delayed" It pushes the loss of the last usable instance only after a merge window.
// "blink"   Without pauses, no subscriber sees a provider blink.
// "I4"      In the end, each subscriber has the current list.
// `SEED=n SEEDS=1` repeats one run, and `TRACE=1` prints its events.
#include <doctest/doctest.h>

#include <list>

#include "protocol/text/json_reader.hpp"
#include "tests/kit/broken_rule.hpp"
#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("push faults");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

/// The first violation of each invariant.
using violations = std::map<std::string, std::string>;

constexpr std::int64_t step_ms = 50;
constexpr std::int64_t window_ms = 500;
constexpr std::int64_t catch_up_ms = 2'000;
constexpr std::int64_t not_yet = INT64_MAX;

/// The only provider of `late` sends its heartbeats after their timeout. That of `again` registers
/// again and again, next to an instance that nobody can call.
const std::string late = "late", again = "again";

/// A gRPC client that acknowledges most pushes, so that some are repeated.
struct subscriber_link final : connection_link {
  bool send(server_request request) override { return on_request(request), true; }
  void close(std::string_view) override {}

  std::function<void(const server_request&)> on_request;
  connection_ptr client;
  std::size_t node = 0;
  /// By service: whether the last push had a usable instance.
  std::map<std::string, bool> has_usable;
};

/// Nobody acknowledges these, so all are repeated.
struct datagram_watch final : datagram_sink {
  void send(const std::string&, std::uint16_t, std::shared_ptr<const std::string>) override {
    on_datagram();
  }
  std::function<void()> on_datagram;
};

class simulation : public simulated_cluster {
public:
  explicit simulation(std::uint64_t seed) : simulated_cluster(seed), resumed_ms_(3, -catch_up_ms) {
    prepare_node = [this](std::size_t i) {
      auto watch = std::make_shared<datagram_watch>();
      watch->on_datagram = [this, i] { check_not_held(i); };
      nodes[i].context->push.datagrams = watch;
    };
    start_all();
  }

  /// The nodes use this object, and a link owns the connection that owns it.
  ~simulation() {
    for (std::size_t i = 0; i < nodes.size(); ++i)
      crash(i);
    for (auto& x : subscribers_) {
      x->on_request = [](auto&) {};
      x->client.reset();
    }
  }

  violations play() {
    start_providers();
    run(2s);
    for (std::size_t i = 0; i < nodes.size(); ++i)
      add_subscriber(i);
    live(12'000);
    has_paused_ = true;
    for (int i = 0; i < 2; ++i)
      pause_node(pick(nodes.size()));
    blinks_ = false;
    live(1'000);
    withdraw(provider_, again);
    live(10'000);
    judge_end();
    return found_;
  }

private:
  std::int64_t any_ms(std::size_t below) { return static_cast<std::int64_t>(pick(below)); }
  bool answers(std::size_t i) const { return ready(i) && nodes[i].stalled.empty(); }

  void fail(const std::string& invariant, const std::string& what) {
    if (found_.emplace(invariant, std::to_string(now_ms()) + ": " + what).second)
      note("VIOLATION of ", invariant, ": ", what);
  }

  // --- clients ---

  void register_late(std::size_t at) {
    register_instance(
      at, late, "1.1.1.1",
      {{"preserved.heart.beat.interval", "1000"}, {"preserved.heart.beat.timeout", "1000"}});
  }

  void start_providers() {
    register_late(pick(nodes.size()));
    instance unusable;
    unusable.ip = "2.2.2.1";
    unusable.port = 80;
    chance(50) ? void(unusable.healthy = false) : void(unusable.weight = 0);
    provider_ = connect(pick(nodes.size()));
    bystander_ = connect(pick(nodes.size()));
    publish(bystander_, again, {unusable});
    publish(provider_, again, "2.2.2.2");
    after_step = [this] { tend_providers(); };
  }

  void tend_providers() {
    note_losses();
    if (auto at = pick(nodes.size()); now_ms() >= next_beat_ms_ && answers(at)) {
      next_beat_ms_ = now_ms() + (blinks_ ? 1'000 + any_ms(150) : 500);
      note("beat at ", at);
      if (!beat(at, late, "1.1.1.1"))
        register_late(at);
    }
    if (now_ms() >= returns_ms_) {
      note("register again");
      publish(provider_, again, "2.2.2.2");
      returns_ms_ = not_yet;
      // Other nodes may skip a shorter return, and then two blinks are one long outage.
      stays_until_ms_ = now_ms() + 200;
    } else if (returns_ms_ == not_yet && now_ms() >= stays_until_ms_ && blinks_ && chance(5)) {
      note("deregister");
      withdraw(provider_, again);
      returns_ms_ = now_ms() + any_ms(300);
    }
  }

  void add_subscriber(std::size_t i) {
    auto link = subscribers_.emplace_back(std::make_shared<subscriber_link>());
    link->node = i;
    link->on_request = [this, &x = *link](auto& request) { receive(x, request); };
    connection_info info;
    info.id = "subscriber-" + std::to_string(subscribers_.size());
    link->client = std::make_shared<connection>(info, link, nodes[i].context->clock.steady());
    open_connection(sys, nodes[i].context, link->client);
    for (auto& service : {late, again})
      caf::anon_send(link->client->actor.get(), subscribe_service{key(service), "", "", nullptr});
    poll_over_udp(i);
  }

  void poll_over_udp(std::size_t i) {
    auto& node = *nodes[i].context;
    node.push.targets.prove("9.9.9.9", node.clock.steady());
    naming::subscribe(node, key(again)->view(), {"9.9.9.9", 9, client_kind::ephemeral}, "", {}, {});
  }

  void receive(subscriber_link& x, const server_request& request) {
    json_document body(request.body.str());
    if (!blinks_ || chance(80))
      caf::anon_send(
        x.client->actor.get(),
        request_answered{std::stoull(std::string(*body.root()["requestId"].string())), true});
    if (request.type != "NotifySubscriberRequest")
      return;
    auto list = body.root()["serviceInfo"];
    std::string service(*list["name"].string());
    x.has_usable[service] = std::ranges::any_of(list["hosts"].elements(), [](auto& host) {
      return host["healthy"].boolean() == true && host["weight"].number() > 0;
    });
    check_not_held(x.node);
    if (!x.has_usable[service])
      check_loss(x.node, service);
  }

  void live(std::int64_t span_ms) {
    for (auto end = now_ms() + span_ms; now_ms() < end; run(250ms)) {
      for (auto& x : subscribers_)
        x->client->active = nodes[x->node].context->clock.steady();
      for (auto* x : {&provider_, &bystander_})
        x->connection->active = nodes[x->at].context->clock.steady();
    }
  }

  /// Shorter pauses only need catching up, and longer ones a load.
  void pause_node(std::size_t i) {
    add_subscriber(i); // its first push is due during the pause
    run(milliseconds(any_ms(window_ms)));
    note("stall node ", i);
    stall(i);
    live(catch_up_ms + 500 + any_ms(12'000));
    note("resume node ", i);
    resumed_ms_[i] = now_ms();
    resume(i);
    live(4'000 + any_ms(3'000));
  }

  // --- verdicts ---

  bool lists_usable(std::size_t i, const std::string& service) const {
    bool found = false;
    if (auto view = nodes[i].context->naming.directory.find(key(service)->view()))
      view->for_each_instance([&](auto&, const instance& x) { found = found || is_usable(x); });
    return found;
  }

  void note_losses() {
    for (std::size_t i = 0; i < nodes.size(); ++i)
      for (auto& service : {late, again})
        if (lists_usable(i, service))
          usable_ms_[{i, service}] = now_ms();
  }

  void check_not_held(std::size_t i) {
    if (!ready(i) || now_ms() - resumed_ms_[i] < catch_up_ms)
      fail("held", "node " + std::to_string(i) + " pushes while it is behind");
  }

  void check_loss(std::size_t i, const std::string& service) {
    auto lasted_ms = now_ms() - usable_ms_[{i, service}];
    auto what = "node " + std::to_string(i) + " pushes a loss in " + service + " after "
                + std::to_string(lasted_ms) + " ms";
    if (lasted_ms < window_ms - step_ms)
      fail("delayed", what);
    if (!has_paused_)
      fail("blink", what);
  }

  void judge_end() {
    for (auto& x : subscribers_)
      for (auto& service : {late, again})
        if (!x->has_usable.contains(service) || x->has_usable[service] != (service == late))
          fail("I4", x->client->info.id + " has an old list of " + service);
  }

  client provider_, bystander_;
  std::list<std::shared_ptr<subscriber_link>> subscribers_;
  bool blinks_ = true;
  bool has_paused_ = false;
  std::int64_t next_beat_ms_ = 0;
  std::int64_t returns_ms_ = not_yet;
  std::int64_t stays_until_ms_ = 0;
  std::vector<std::int64_t> resumed_ms_;
  /// When each node last had a usable instance of a service.
  std::map<std::pair<std::size_t, std::string>, std::int64_t> usable_ms_;
  violations found_;
};

} // namespace

TEST_CASE("simulation: no list is pushed that is about to be corrected") {
  under_seeds(
    [](std::uint64_t seed) {
      for (auto& x : simulation(seed).play())
        FAIL_CHECK(x.first << " at " << x.second);
    },
    100);
}

TEST_CASE("simulation: an invariant of the pushes fails if the code breaks a rule"
          * doctest::skip(!is_long_run)) {
  using enum distro_rule;
  const std::pair<distro_rule, std::string> all[] = {{hold_pushes_while_behind, "held"},
                                                     {delay_last_loss, "delayed"},
                                                     {sync_recovery_immediately, "blink"}};
  for (auto& x : all) {
    broken_rule broken(x.first);
    bool is_noticed = false;
    for (std::uint64_t seed = 1; seed <= 50 && !is_noticed; ++seed)
      is_noticed = simulation(seed).play().contains(x.second);
    CHECK_MESSAGE(is_noticed, x.second, " still holds without rule ", static_cast<int>(x.first));
  }
}

TEST_CASE("a disabled instance costs Distro at most one record per registration and peer") {
  simulated_cluster cluster(1);
  cluster.start_all();
  auto records_sent = [&] {
    std::uint64_t sum = 0;
    for (auto& node : cluster.nodes)
      for (auto& other : cluster.nodes)
        if (auto peer = node.context->cluster->peers.find(other.address))
          sum += peer->counters.records_sent;
    return sum;
  };
  instance disabled;
  disabled.ip = "1.1.1.1";
  disabled.port = 80;
  disabled.enabled = false;
  constexpr std::uint64_t registrations = 40, peers = 2;
  for (std::uint64_t i = 0; i < registrations; ++i) {
    pending_write write;
    naming::register_instance(*cluster.nodes[0].context, cluster.key("s"), disabled, {},
                              write.ticket());
    cluster.run(50ms);
  }
  cluster.run(3s);
  CHECK(cluster.agree());
  CHECK(records_sent() >= peers);
  CHECK(records_sent() <= (registrations + 1) * peers); // one more for the change of the owner
}

TEST_SUITE_END();
