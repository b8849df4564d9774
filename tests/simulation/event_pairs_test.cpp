// Two ordinary events, the second while the first lasts or right after it. The seed names the pair.
// "I17"  No node replaces a subscriber's usable list by an unusable one.
// "I18"  A deregistered instance leaves all lists within 2 s, and no move strands a client.
// "I4"   In the end, each subscriber has exactly the providers that are in service.
// Operators are careful: they never take out the last provider. The commands that guard against
// this run in tests/system/pairs/.
// `SEED=n SEEDS=1` repeats one run, and `TRACE=1` prints its events.
#include <doctest/doctest.h>

#include <deque>
#include <list>

#include "actors/connections/draining.hpp"
#include "actors/node/restart_rules.hpp"
#include "tests/kit/actor_tree.hpp"
#include "tests/kit/broken_rule.hpp"
#include "tests/kit/simulated_applications.hpp"

TEST_SUITE_BEGIN("event pairs");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

enum class event : std::uint8_t {
  offline,
  weight_0,
  deployment,
  parallel_deployment,
  drain,
  kill,
  silence,
  restart_of_all,
  actor_restart,
  new_registration,
  proxy_restart,
  new_disk,
  restore,
  full_disk,
  early_stop,
};
constexpr auto event_names = std::to_array<std::string_view>(
  {"offline", "weight 0", "deployment", "parallel deployment", "drain", "kill", "silence",
   "restart of all", "actor restart", "new registration", "proxy restart", "new disk", "restore",
   "full disk", "early stop"});
constexpr std::size_t event_count = event_names.size();

struct event_pair {
  explicit event_pair(std::uint64_t seed)
    : first(static_cast<event>(seed / event_count % event_count)),
      second(static_cast<event>(seed % event_count)) {}

  bool has(event x) const { return first == x || second == x; }
  std::string text() const {
    return std::string(event_names.at(std::size_t(first))) + ", then "
           + std::string(event_names.at(std::size_t(second)));
  }

  event first;
  event second;
};

/// Each step is repeated until it returns true.
using script = std::deque<std::function<bool()>>;

struct provider : simulated_provider {
  using simulated_provider::simulated_provider;

  /// An operator has started to take it out of service, and has not brought it back.
  bool is_out = false;
  /// An event has chosen it, and a second one would need the first one's operator.
  bool is_taken = false;
  /// Until when responses may lack it, because it has deregistered itself.
  std::int64_t absent_until_ms = 0;
  /// When its proxy last closed its connection.
  std::int64_t cut_ms = -1;
};

class pair_simulation : public simulated_cluster {
public:
  pair_simulation(std::uint64_t seed, std::size_t node_count)
    : simulated_cluster(seed, node_count), pair_(seed) {
    is_standalone = node_count == 1;
    node_options = {}; // the default timeouts
    for (int i = pair_.has(event::parallel_deployment) ? 300 : 1; i > 0; --i)
      services_.push_back("s" + std::to_string(i));
    unsigned proxied_percent = pair_.has(event::proxy_restart) ? 80 : chance(25) ? 50 : 0;
    auto any_sdk = [&] { return sdk_setup{chance(50), chance(proxied_percent)}; };
    for (auto i = 2 + pick(2); i > 0; --i)
      providers_.emplace_back(*this, "1.1.1." + std::to_string(i), services_,
                              chance(75) ? std::optional(any_sdk()) : std::nullopt);
    for (int i = 0; i < 3; ++i)
      subscribers_.emplace_back(*this, services_, any_sdk(),
                                [this](auto& service, bool is_push) { judge(service, is_push); });
    // Otherwise, clients could be left without any node for longer than the timeouts.
    auto takes_a_node = [](event x) {
      return x == event::kill || x == event::silence || x == event::new_disk
             || x == event::full_disk;
    };
    if (!is_standalone && !pair_.has(event::silence)
        && !(takes_a_node(pair_.first) && takes_a_node(pair_.second)) && chance(30))
      nodes[pick(nodes.size())].is_firewalled = true;
    start_all();
    after_step = [this] { tend(); };
  }

  /// The nodes call the applications.
  ~pair_simulation() {
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (up(i))
        crash(i);
  }

  /// @returns the first violation, or nothing
  std::string play() {
    // Without a warm-up, a restarted node takes the word of the others.
    run(chance(50) ? 10s : node_options.push.warm_up + 1s);
    REQUIRE(has_right_lists());
    note(pair_.text(), " on ", nodes.size(), " nodes");
    begin(pair_.first);
    auto steps_left = pick(count_steps() + 1);
    play_until([&] { return count_steps() <= steps_left; }, 2min);
    play_until(pause(0, chance(50) ? 200 : 3'000), 2min);
    begin(pair_.second);
    play_until([this] { return count_steps() == 0; }, 4min);
    // Instances stay that long after their node has failed.
    auto& terms = node_options.cluster;
    run(pair_.has(event::silence) ? terms.silent_clients_after : terms.dead_clients_after);
    if (!run_until([this] { return has_right_lists(); }, 2min))
      fail("I4: a subscriber has an old list");
    return violation_;
  }

private:
  void tend() {
    for (auto& x : providers_) {
      x.step();
      judge_departure(x);
    }
    for (auto& x : subscribers_)
      x.step();
    for_each_connection([this](auto& x) {
      if (x.is_stranded())
        fail("I18: a client was sent to a node that it can't reach");
    });
  }

  void for_each_connection(const std::function<void(simulated_connection&)>& f) {
    for (auto& x : providers_)
      if (x.grpc)
        f(*x.grpc);
    for (auto& x : subscribers_)
      f(x.grpc);
  }

  /// Runs the scripts until `condition()`, or for at most `patience`.
  void play_until(const std::function<bool()>& condition, milliseconds patience) {
    auto step = [&] {
      for (auto& x : scripts_)
        while (!x.empty() && x.front()())
          x.pop_front();
      return condition();
    };
    run_until(step, patience);
  }

  std::size_t count_steps() const {
    std::size_t count = 0;
    for (auto& x : scripts_)
      count += x.size();
    return count;
  }

  // --- verdicts ---

  void fail(const std::string& what) {
    if (!violation_.empty())
      return;
    violation_ = what + " at " + std::to_string(now_ms());
    note("VIOLATION of ", what);
  }

  void judge(const std::string& service, bool is_push) {
    auto counts = [&](auto& x) {
      return !x.is_out && (is_push || now_ms() > x.absent_until_ms) && !seems_killed(x);
    };
    if (std::ranges::any_of(providers_, counts))
      fail("I17: a " + std::string(is_push ? "push" : "response") + " empties " + service);
  }

  /// A provider that its proxy has disconnected only stays listed for 8 s, and only if it is needed
  /// at that moment or other connections close with it.
  bool seems_killed(const provider& x) {
    bool is_away = x.cut_ms >= x.registered_ms || now_ms() < x.registered_ms + 200;
    return x.cut_ms >= 0 && is_away && (now_ms() >= x.cut_ms + 8'000 || last_exit_ms_ >= x.cut_ms);
  }

  void judge_departure(const provider& x) {
    if (!x.deregistered_ms || now_ms() != *x.deregistered_ms + 2'000 || pair_.has(event::silence))
      return;
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (ready(i) && shown(i, services_.front()).contains(x.ip))
        fail("I18: node " + std::to_string(i) + " still lists " + x.ip);
  }

  /// Without a majority, a command may or may not have changed a provider.
  bool has_right_lists() {
    auto is_right = [&](const simulated_subscriber::list& list) {
      return std::ranges::all_of(providers_, [&](auto& x) {
        return (x.is_out && !has_majority()) || std::ranges::count(list.usable, x.ip) == !x.is_out;
      });
    };
    return std::ranges::all_of(subscribers_, [&](auto& x) {
      return std::ranges::all_of(services_, [&](auto& name) { return is_right(x.lists[name]); });
    });
  }

  bool has_majority() const {
    return std::ranges::any_of(nodes,
                               [](auto& x) { return x.context && x.context->store.is_current; });
  }

  // --- steps ---

  static script::value_type act(std::function<void()> what) {
    return [what = std::move(what)] { return what(), true; };
  }

  script::value_type pause(std::size_t least_ms, std::size_t most_ms) {
    auto left = milliseconds(least_ms + pick(most_ms - least_ms + 1));
    return [left]() mutable { return (left -= step_length) < 0ms; };
  }

  /// Any node that takes requests, or null.
  const node_context* asked_node() {
    auto& x = nodes[pick(nodes.size())].context;
    return x && why_no_requests(*x) == obstacle::none ? x.get() : nullptr;
  }

  /// Whether the node lists a usable instance in each service, of a provider for which `fits`.
  bool lists_in_all(const node_context& at, const std::function<bool(const provider&)>& fits,
                    bool with_overrides = true) {
    return std::ranges::all_of(services_, [&](auto& service) {
      auto view = at.naming.directory.find(key(service)->view());
      return view && std::ranges::any_of(providers_, [&](auto& x) {
               auto found = view->find_instance(x.ip, 80, default_cluster);
               return fits(x) && found && (!with_overrides || is_usable(*found));
             });
    });
  }

  /// Sends a command for each service, and repeats all until one node has confirmed them.
  /// @param may_send is asked before each try
  script::value_type change(std::function<bool(const node_context&)> may_send,
                            std::function<replicated::command(const service_ref&)> command) {
    return [=, this, writes = std::vector<pending_write>(), next_ms = std::int64_t{0}]() mutable {
      if (!writes.empty())
        last_exit_ms_ = now_ms();
      auto has_worked = [](auto& x) { return x.done() && x.code() == ec::none; };
      if (!writes.empty() && std::ranges::all_of(writes, has_worked))
        return true;
      if (!std::ranges::all_of(writes, &pending_write::done) || now_ms() < next_ms)
        return false;
      next_ms = now_ms() + 500;
      if (auto* at = asked_node(); at && may_send(*at)) {
        writes.clear();
        for (auto& service : services_)
          writes.push_back(request_change(*at, command(key(service))));
      }
      return false;
    };
  }

  static replicated::command put(const service_ref& service, const provider& x,
                                 instance_override values) {
    override_change change{x.ip + ":80:" + std::string(default_cluster), std::move(values)};
    return replicated::put_overrides{replicated::name_of(*service), {std::move(change)}};
  }

  script::value_type take_out(provider& x, const instance_override& values) {
    auto may_send = [this, &x](const node_context& at) {
      if (!lists_in_all(at, [&](auto& other) { return &other != &x && !other.is_out; }))
        return false;
      note("take out ", x.ip);
      return x.is_out = true;
    };
    return change(may_send, [&x, values](auto& service) { return put(service, x, values); });
  }

  script::value_type bring_back(provider& x) {
    auto is_registered = [this, &x](const node_context& at) {
      return lists_in_all(at, [&](auto& other) { return &other == &x; }, false);
    };
    return change(is_registered, [&x](auto& service) { return put(service, x, {1, true, {}}); });
  }

  // --- events ---

  void deploy(provider& x) {
    x.is_taken = true;
    scripts_.push_back({take_out(x, {1, false, {}}), pause(1'000, 5'000), act([this, &x] {
                          note("stop ", x.ip);
                          x.stop(chance(50));
                        }),
                        pause(0, 20'000), act([this, &x] {
                          note("start ", x.ip);
                          x.start();
                        }),
                        bring_back(x), act([this, &x] {
                          note(x.ip, " is back");
                          x.is_out = x.is_taken = false;
                        })});
  }

  /// The providers that no event is about, in any order.
  std::vector<provider*> free_providers() {
    std::vector<provider*> all;
    for (auto& x : providers_)
      if (!x.is_taken)
        all.push_back(&x);
    std::ranges::shuffle(all, rng);
    return all;
  }

  void begin_for_providers(event what) {
    auto all = free_providers();
    if (what == event::parallel_deployment)
      return std::ranges::for_each(all, [this](auto* x) { deploy(*x); }), void();
    if (all.empty())
      return;
    auto& x = *all.front();
    if (what == event::deployment)
      return deploy(x);
    x.is_taken = true;
    if (what == event::new_registration)
      return register_again(x);
    if (what == event::early_stop)
      return stop_early(x);
    bool is_offline = what == event::offline;
    scripts_.push_back({take_out(x, {is_offline ? 1.0 : 0.0, !is_offline, {}})});
  }

  void register_again(provider& x) {
    scripts_.push_back({act([this, &x] {
                          note("deregister ", x.ip);
                          x.absent_until_ms = now_ms() + 500;
                          last_exit_ms_ = now_ms();
                          x.deregister();
                        }),
                        pause(0, chance(50) ? 0 : 300), act([this, &x] {
                          note("register ", x.ip);
                          x.start();
                          x.is_taken = false;
                        })});
  }

  /// It stops between a new connection and its next registration. If the other event causes no such
  /// moment, an operator moves it.
  void stop_early(provider& x) {
    auto stop = [this, &x, moves = pause(0, 15'000)]() mutable {
      auto* at = asked_node();
      if (!at || !lists_in_all(*at, [&](auto& other) { return &other != &x && !other.is_out; }))
        return false;
      if (x.grpc && !x.grpc->is_new()) {
        if (moves() && x.grpc->node() && x.grpc->current()->asked_to_move.load() == never)
          caf::anon_send(x.grpc->current()->actor.get(), reset_connection{});
        return false;
      }
      note("stop ", x.ip, " early");
      x.is_out = true;
      last_exit_ms_ = now_ms();
      x.stop(true);
      return true;
    };
    scripts_.push_back({stop, pause(2'500, 10'000), act([&x] { x.start(); }), bring_back(x),
                        act([&x] { x.is_out = x.is_taken = false; })});
  }

  void restart_proxy() {
    note("restart the proxy");
    auto back_ms = now_ms() + static_cast<std::int64_t>(pick(2'000));
    for (auto& x : subscribers_)
      x.grpc.lose_proxy(back_ms);
    for (auto& x : providers_)
      if (x.grpc && x.grpc->lose_proxy(back_ms)) {
        x.cut_ms = now_ms();
        // Nodes that each remove one instance need a message to notice that it was the last.
        x.absent_until_ms = now_ms() + 4 * to_ms(step_length);
      }
    scripts_.push_back({pause(0, 4'000)});
  }

  /// Waits until another node has the data.
  script::value_type replace_disk(std::size_t i) {
    return [=, this] {
      auto keeps_data = [&](const node& x) {
        return &x != &nodes[i] && x.context && x.context->store.is_current
               && why_no_configs(*x.context) == obstacle::none;
      };
      if (std::ranges::none_of(nodes, keeps_data))
        return false;
      note("replace the disk of node ", i);
      stop_node(i, true)();
      lose_disk(i);
      return true;
    };
  }

  /// From a backup with the newest data.
  void restore() {
    auto end_of_log = [](const node& x) {
      auto& log = x.disk->member();
      auto last = log.entries.empty() ? log.base : log.entries.back().at;
      return std::tuple(!x.is_silent, last.term, last.index);
    };
    auto newest =
      static_cast<std::size_t>(std::ranges::max_element(nodes, {}, end_of_log) - nodes.begin());
    note("restore node ", newest);
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      stop_node(i, true)();
      i == newest ? restore_on_new_disk(i) : lose_disk(i);
      scripts_.push_back(
        {pause(1'000, i == newest ? 3'000 : 15'000), start_node(i), pause(0, 5'000)});
    }
  }

  void fill_disk(std::size_t i) {
    note("fill the disk of node ", i);
    auto disk = nodes[i].disk;
    disk->is_full = true;
    disk->fails = "no space left";
    if (!is_standalone && pair_.has(event::offline))
      return; // the subscribers of this node must get the change elsewhere
    scripts_.push_back({pause(0, 5'000), pause(0, 70'000), act([=, this] {
                          note("free the disk of node ", i);
                          disk->fails.clear();
                        })});
  }

  script::value_type stop_node(std::size_t i, bool is_killed) {
    return act([=, this] {
      note(is_killed ? "kill node " : "stop node ", i);
      if (up(i))
        is_killed ? crash(i) : leave(i);
    });
  }

  script::value_type start_node(std::size_t i) {
    return act([=, this] {
      note("start node ", i);
      if (!up(i) && !nodes[i].is_silent)
        start(i);
    });
  }

  /// Never ends if the other nodes can't write without this one.
  script::value_type drain_node(std::size_t i) {
    return [=, this] {
      return !up(i) || is_standalone
             || (ready(i) && start_draining(*nodes[i].context, false).empty()
                 && progress_of_drain(*nodes[i].context).awaited.empty());
    };
  }

  void restart_actor(std::size_t i) {
    if (!up(i))
      return;
    auto all = actor_tree(*this, *nodes[i].context);
    if (chance(50))
      std::erase_if(all, [](auto& x) { return !can_restart(x.kind); });
    auto& chosen = all[pick(all.size())];
    note("restart ", chosen.kind, ' ', chosen.key, " of node ", i);
    caf::anon_send_exit(chosen.actor, caf::exit_reason::kill);
    if (chosen.kind == node_state::name) // the process restarts its root actor
      spawn_node(sys, nodes[i].context);
  }

  void begin(event what) {
    auto i = pick(nodes.size());
    switch (what) {
      case event::drain:
        scripts_.push_back({drain_node(i), stop_node(i, false), pause(0, 10'000), start_node(i)});
        break;
      case event::kill:
        scripts_.push_back({stop_node(i, true), pause(0, 70'000), start_node(i)});
        break;
      case event::silence:
        note("node ", i, " falls silent");
        nodes[i].is_silent = true;
        isolate(i);
        scripts_.push_back({stop_node(i, true), pause(0, 60'000)});
        break;
      case event::restart_of_all:
        for (i = 0; i < nodes.size(); ++i)
          scripts_.push_back({pause(0, 1'000), stop_node(i, chance(50)), pause(1'000, 10'000),
                              start_node(i), pause(0, 5'000)});
        break;
      case event::actor_restart:
        restart_actor(i);
        break;
      case event::proxy_restart:
        restart_proxy();
        break;
      case event::new_disk:
        scripts_.push_back({replace_disk(i), pause(0, 20'000), start_node(i), pause(0, 5'000)});
        break;
      case event::restore:
        restore();
        break;
      case event::full_disk:
        fill_disk(i);
        break;
      default:
        begin_for_providers(what);
    }
  }

  const event_pair pair_;
  std::vector<std::string> services_;
  std::list<provider> providers_;
  std::list<simulated_subscriber> subscribers_;
  std::list<script> scripts_;
  /// When a provider last left the lists on purpose, or was about to.
  std::int64_t last_exit_ms_ = -1;
  std::string violation_;
};

} // namespace

TEST_CASE("simulation: no two ordinary events take the last usable instance from a subscriber") {
  auto play = [](std::uint64_t seed) {
    event_pair pair(seed);
    for (std::size_t nodes : {3, 1})
      if (nodes > 1 || !(pair.has(event::silence) || pair.has(event::new_disk)))
        if (auto violation = pair_simulation(seed, nodes).play(); !violation.empty())
          FAIL_CHECK(pair.text() << " on " << nodes << " nodes: " << violation);
  };
  under_seeds(play, is_long_run ? 10 * event_count * event_count : 10);
}

TEST_CASE("simulation: calls fail after a restart if any instance ends the warm-up"
          * doctest::skip(!is_long_run)) {
  broken_rule broken(distro_rule::await_usable_instance);
  for (auto first : {event::offline, event::weight_0})
    for (std::size_t nodes : {3, 1}) {
      auto seed = std::uint64_t(first) * event_count + std::uint64_t(event::restart_of_all);
      bool is_noticed = false;
      for (int i = 0; i < 50 && !is_noticed; ++i, seed += event_count * event_count)
        is_noticed = pair_simulation(seed, nodes).play().starts_with("I17");
      CHECK_MESSAGE(is_noticed, event_pair(seed).text(), " on ", nodes, " nodes");
    }
}

TEST_CASE("simulation: proxies, firewalls and disks cause failures without the rule for each"
          * doctest::skip(!is_long_run)) {
  struct row {
    distro_rule rule;
    event first;
    event second;
    std::string_view invariant;
  };
  for (auto [rule, first, second, invariant] : std::to_array<row>({
         {distro_rule::outlast_proxies, event::offline, event::proxy_restart, "I17"},
         {distro_rule::await_unknown_services, event::offline, event::restore, "I17"},
         {distro_rule::await_unknown_services, event::new_disk, event::restart_of_all, "I17"},
         {distro_rule::end_left_behind, event::early_stop, event::drain, "I18"},
         {distro_rule::leave_choice_of_node, event::offline, event::drain, "I18"},
         {distro_rule::hand_over_clients, event::full_disk, event::offline, "I4"},
       })) {
    broken_rule broken(rule);
    auto seed = std::uint64_t(first) * event_count + std::uint64_t(second);
    bool is_noticed = false;
    for (int i = 0; i < 100 && !is_noticed; ++i, seed += event_count * event_count)
      is_noticed = pair_simulation(seed, 3).play().starts_with(invariant);
    CHECK_MESSAGE(is_noticed, event_pair(seed).text());
  }
}

TEST_SUITE_END();
