// Two ordinary events, the second while the first lasts or right after it. The seed names the pair.
// "I17"  No node replaces a subscriber's usable list by an unusable one.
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
};
constexpr std::size_t event_count = 10;
constexpr std::array<std::string_view, event_count> event_names = {
  "offline", "weight 0", "deployment",     "parallel deployment", "drain",
  "kill",    "silence",  "restart of all", "actor restart",       "new registration"};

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
};

class pair_simulation : public simulated_cluster {
public:
  pair_simulation(std::uint64_t seed, std::size_t node_count)
    : simulated_cluster(seed, node_count), pair_(seed) {
    is_standalone = node_count == 1;
    node_options = {}; // the default timeouts
    for (int i = pair_.has(event::parallel_deployment) ? 300 : 1; i > 0; --i)
      services_.push_back("s" + std::to_string(i));
    for (auto i = 2 + pick(2); i > 0; --i)
      providers_.emplace_back(*this, "1.1.1." + std::to_string(i), services_, chance(75));
    for (int i = 0; i < 3; ++i)
      subscribers_.emplace_back(*this, services_,
                                [this](auto& service, bool is_push) { judge(service, is_push); });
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
    for (auto& x : providers_)
      x.step();
    for (auto& x : subscribers_)
      x.step();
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
    auto counts = [&](auto& x) { return !x.is_out && (is_push || now_ms() > x.absent_until_ms); };
    if (std::ranges::any_of(providers_, counts))
      fail("I17: a " + std::string(is_push ? "push" : "response") + " empties " + service);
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
    return std::ranges::count(nodes, false, &node::is_silent) * 2 > std::ssize(nodes);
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
    bool is_offline = what == event::offline;
    scripts_.push_back({take_out(x, {is_offline ? 1.0 : 0.0, !is_offline, {}})});
  }

  void register_again(provider& x) {
    scripts_.push_back({act([this, &x] {
                          note("deregister ", x.ip);
                          x.absent_until_ms = now_ms() + 500;
                          x.deregister();
                        }),
                        pause(0, chance(50) ? 0 : 300), act([this, &x] {
                          note("register ", x.ip);
                          x.start();
                          x.is_taken = false;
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
      default:
        begin_for_providers(what);
    }
  }

  const event_pair pair_;
  std::vector<std::string> services_;
  std::list<provider> providers_;
  std::list<simulated_subscriber> subscribers_;
  std::list<script> scripts_;
  std::string violation_;
};

} // namespace

TEST_CASE("simulation: no two ordinary events take the last usable instance from a subscriber") {
  auto play = [](std::uint64_t seed) {
    event_pair pair(seed);
    for (std::size_t nodes : {3, 1})
      if (nodes > 1 || !pair.has(event::silence))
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

TEST_SUITE_END();
