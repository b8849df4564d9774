// Applications come and go while one fault lasts: a broken link, a node that crashes or stalls
// again and again, a wrong clock. The lists that callers get are checked all the time: I2 A living
// instance is listed and healthy. I14 A dead one leaves within the documented time. I15
// `lastRefTime` never falls. `SEED=n SEEDS=1` repeats one run, and `TRACE=1` prints its events.
#include <doctest/doctest.h>

#include <list>

#include "tests/kit/broken_rule.hpp"
#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("naming faults");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

/// The first violation of each invariant.
using violations = std::map<std::string, std::string>;

constexpr std::int64_t not_yet = INT64_MAX;

// The documented times, with the settings of this simulation.
constexpr std::int64_t beat_ms = 5'000;
constexpr std::int64_t delete_timeout_ms = 30'000;
constexpr std::int64_t dead_clients_ms = 15'000;
constexpr std::int64_t silent_clients_ms = 36'000;
constexpr std::int64_t silence_limit_ms = 60'000;
constexpr std::int64_t listening_ms = 42'000;
constexpr std::int64_t down_after_ms = 10'000;
/// A change has reached all nodes after two comparisons and a merge window.
constexpr std::int64_t spread_ms = 12'000;
constexpr std::int64_t stall_max_ms = 7'000;

enum class fault : std::uint8_t {
  none,
  broken_link,
  full_disk,
  // With the following ones, the victim is not part of the majority.
  crash,
  crash_loop,
  stall_loop,
  hang,
  partition,
};

/// A process with one instance. Over HTTP, it chooses a node for each request.
struct application {
  std::string service;
  std::string ip;
  bool uses_grpc = false;
  /// It only reaches the victim of a partition.
  bool is_with_victim = false;
  std::optional<simulated_cluster::client> connection{};
  /// The link of its last connection.
  std::shared_ptr<simulated_cluster::test_link> link{};
  std::optional<pending_write> registration{};
  bool is_registered = false;
  std::int64_t next_request_ms = 0;
  std::int64_t stops_ms = not_yet;
  /// Its last request.
  std::size_t last_node = 0;
  std::int64_t last_ms = 0;
  std::int64_t listed_from_ms = not_yet;
  unsigned changes = 0;
};

struct ended_instance {
  std::string service;
  std::string ip;
  /// If no further fault begins or ends.
  std::int64_t gone_by_ms = 0;
  std::int64_t gone_at_latest_ms = 0;
};

class simulation : public simulated_cluster {
public:
  explicit simulation(std::uint64_t seed)
    : simulated_cluster(seed, seed % 5 == 0 ? 5 : 3), sound_since_(nodes.size()) {
    node_options.cluster.silent_clients_after = milliseconds(silent_clients_ms);
    node_options.cluster.dead_clients_after = milliseconds(dead_clients_ms);
    victim_ = pick(nodes.size());
    other_ = (victim_ + 1 + pick(nodes.size() - 1)) % nodes.size();
    limited_ = chance(30) ? pick(nodes.size()) : SIZE_MAX;
    lead_ms_ = chance(30) ? 600'000 : 0;
    for (auto& x : nodes) {
      x.prober = std::make_shared<scripted_prober>();
      x.steady_offset_us = 1'000'000 + any_ms(1'000'000'000);
      x.steady_rate_ppm = any_ms(400) - 200;
      x.time = saved_time{true_time() + milliseconds(lead_ms_), milliseconds(lead_ms_)};
    }
    for (std::size_t i = 0; i < nodes.size(); ++i)
      begin_process(i);
    REQUIRE(run_until([this] { return all_ready(); }, 10s));
  }

  violations play(bool keeps_time = true) {
    for (auto& service : persistent_services_)
      register_instance(0, service, "3.3.3.3", {}, false);
    for (auto& ip : targets_)
      register_instance(1, "checked", ip, {}, false);
    for (int i = 0; i < 12; ++i)
      start_application(some_service(), chance(50));
    live(spread_ms + 2'000);
    begin_fault();
    live(75'000 + any_ms(10'000));
    judge_health();
    end_fault();
    is_quiet_ = true;
    live(spread_ms + 4'000);
    judge_end();
    if (chance(25))
      restart_all(keeps_time);
    return found_;
  }

private:
  static constexpr std::int64_t tick_ms = 250;

  std::int64_t any_ms(std::int64_t below) {
    return static_cast<std::int64_t>(pick(static_cast<std::size_t>(below)));
  }
  wall_time true_time() { return wall_at(1'700'000'000'000 + now_ms()); }
  std::string some_service() { return "s" + std::to_string(pick(3)); }

  void fail(const std::string& invariant, const std::string& what) {
    if (found_.emplace(invariant, std::to_string(now_ms()) + ": " + what).second)
      note("VIOLATION of ", invariant, ": ", what);
  }

  bool answers(std::size_t i) const { return ready(i) && nodes[i].stalled.empty(); }
  bool is_sick(std::size_t i) const { return i == victim_ && fault_ >= fault::crash; }
  bool is_cut_off(std::size_t i) const { return i == victim_ && fault_ == fault::partition; }

  std::optional<std::size_t> node_for(bool is_with_victim) {
    std::vector<std::size_t> all;
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (answers(i) && is_cut_off(i) == is_with_victim)
        all.push_back(i);
    return all.empty() ? std::nullopt : std::optional(all[pick(all.size())]);
  }

  void live(std::int64_t span_ms) {
    for (auto end = now_ms() + span_ms; now_ms() < end;) {
      continue_fault();
      if (!is_quiet_ && chance(12))
        change_something();
      continue_kind_change();
      for (auto& x : applications_)
        tend(x);
      // Like an SDK, it waits for the answer to one request before it sends the next.
      applications_.remove_if(
        [this](auto& x) { return now_ms() >= x.stops_ms && now_ms() > x.last_ms && stop(x); });
      run(milliseconds(tick_ms));
      judge();
    }
  }

  // --- applications ---

  application& start_application(std::string service, bool uses_grpc) {
    auto ip = "1.1.1." + std::to_string(++last_ip_);
    note("start ", ip, " of ", service, uses_grpc ? " with gRPC" : "");
    return applications_.emplace_back(application{std::move(service), std::move(ip), uses_grpc});
  }

  void change_something() {
    auto x = std::next(applications_.begin(), any_ms(std::ssize(applications_)));
    if (!x->uses_grpc && chance(25))
      return deploy_again(*x);
    if (chance(25))
      return begin_kind_change();
    x->stops_ms = now_ms();
    start_application(some_service(), chance(50));
  }

  void note_request(application& x, std::size_t at) {
    x.last_node = at;
    x.last_ms = now_ms();
  }

  pending_write register_at(application& x, std::size_t at) {
    note("register ", x.ip, " at ", at);
    note_request(x, at);
    if (!x.uses_grpc)
      return register_instance(at, x.service, x.ip, {{"changes", std::to_string(x.changes)}});
    peer_ip = x.ip;
    x.connection = connect(at);
    if (x.link)
      x.connection->link->pushed = x.link->pushed;
    x.link = x.connection->link;
    subscribe(*x.connection, x.service);
    return publish(*x.connection, x.service, x.ip);
  }

  void tend(application& x) {
    if (x.registration && x.registration->done())
      take_answer(x);
    if (x.connection && x.connection->connection->ended) { // its node has asked it to move
      x.connection.reset();
      x.is_registered = false;
    }
    if (x.registration || x.connection || now_ms() < x.next_request_ms)
      return;
    auto at = node_for(x.is_with_victim);
    if (!at)
      return;
    x.next_request_ms = now_ms() + (x.uses_grpc ? 0 : beat_ms);
    if (x.uses_grpc || !x.is_registered || !beat(*at, x.service, x.ip))
      x.registration = register_at(x, *at);
    else
      note_request(x, *at);
  }

  /// A node may refuse a new service, or still have it as a persistent one.
  void take_answer(application& x) {
    x.is_registered = std::exchange(x.registration, {})->code() == ec::none;
    if (x.is_registered) {
      x.listed_from_ms = std::min(x.listed_from_ms, now_ms() + spread_ms);
      return;
    }
    x.next_request_ms = 0;
    if (x.connection)
      disconnect(*x.connection);
    x.connection.reset();
  }

  /// Requests follow each other faster than the nodes exchange them.
  void deploy_again(application& x) {
    auto first = node_for(false);
    auto second = node_for(false);
    if (now_ms() < x.listed_from_ms || x.is_with_victim || x.registration || !first || !second
        || is_sick(*first) || is_sick(*second))
      return;
    ++x.changes;
    register_at(x, *first);
    run(step_length);
    note("deregister ", x.ip, " at ", *first);
    deregister(*first, x.service, x.ip);
    run(step_length);
    x.registration = register_at(x, *second);
    x.next_request_ms = now_ms() + beat_ms;
    x.listed_from_ms = now_ms() + (fault_ == fault::none && began_ms_ > 0 ? 2'000 : spread_ms);
  }

  /// It deregisters, or just dies. @returns true
  bool stop(application& x) {
    bool deregisters = chance(50);
    note(deregisters ? "stop " : "kill ", x.ip);
    judge_pushes(x);
    auto latest = x.uses_grpc ? now_ms() + silent_clients_ms + spread_ms
                              : x.last_ms + silence_limit_ms + stall_max_ms + spread_ms;
    auto expected = latest;
    if (x.connection) {
      if (deregisters)
        withdraw(*x.connection, x.service);
      disconnect(*x.connection);
      if (x.is_registered && !is_sick(x.connection->at))
        expected = now_ms() + down_after_ms + spread_ms;
    } else if (auto at = node_for(x.is_with_victim); !x.uses_grpc && deregisters && at) {
      deregister(*at, x.service, x.ip);
      if (!is_sick(*at))
        expected = now_ms() + spread_ms;
    } else if (!x.uses_grpc && fault_ < fault::crash && x.last_ms > began_ms_ + spread_ms) {
      expected = x.last_ms + delete_timeout_ms + spread_ms;
    }
    ended_.push_back({x.service, x.ip, expected, latest});
    return true;
  }

  /// A persistent service loses its last instance, and gets an ephemeral one at once.
  void begin_kind_change() {
    auto at = node_for(false);
    if (kind_change_ || persistent_services_.empty() || began_ms_ == 0 || !at || is_sick(*at))
      return;
    kind_change_ = {*at, deregister(*at, persistent_services_.back(), "3.3.3.3", false)};
  }

  void continue_kind_change() {
    if (!kind_change_ || !kind_change_->second.done())
      return;
    auto [at, write] = *std::exchange(kind_change_, {});
    if (write.code() == ec::none && answers(at)) {
      auto& x = start_application(persistent_services_.back(), true);
      x.registration = register_at(x, at);
    }
    persistent_services_.pop_back();
  }

  // --- faults ---

  void begin_process(std::size_t i) {
    note("start node ", i);
    node_options.limits.services_max = i == limited_ ? 2 : 1'000;
    start(i);
    started_ms_[i] = now_ms();
  }

  /// An SDK repeats a request that the node has not answered.
  void repeat_requests_of(std::size_t i) {
    for (auto& x : applications_)
      if (!x.uses_grpc && x.last_node == i && now_ms() - x.last_ms <= 2 * tick_ms)
        x.next_request_ms = 0;
  }

  /// The node's gRPC clients move to others within `move_ms`, or die with it.
  void lose_connections(std::size_t i, std::int64_t move_ms, std::int64_t kept_ms) {
    repeat_requests_of(i);
    applications_.remove_if([&](application& x) {
      if (!x.connection || x.connection->at != i)
        return false;
      disconnect(*x.connection);
      x.connection.reset();
      x.registration.reset();
      x.is_registered = false;
      if (x.listed_from_ms > now_ms())
        x.listed_from_ms = not_yet;
      x.next_request_ms = now_ms() + tick_ms + any_ms(move_ms);
      if (chance(30))
        x.stops_ms = x.next_request_ms + 2 * tick_ms + any_ms(3'000);
      if (is_quiet_ || applications_.size() < 8 || chance(70))
        return false;
      note(x.ip, " dies with its node");
      ended_.push_back(
        {x.service, x.ip, now_ms() + kept_ms + 2'000, now_ms() + silent_clients_ms + spread_ms});
      return true;
    });
  }

  void end_process(std::size_t i) {
    note("crash node ", i);
    crash(i);
    lose_connections(i, 3'000, dead_clients_ms);
  }

  void pause_process(std::size_t i) {
    note("stall node ", i);
    stall(i);
    repeat_requests_of(i);
  }

  /// Each failure may give clients more time, up to the limit.
  void allow_longest_times() {
    for (auto& x : ended_)
      if (x.gone_by_ms > now_ms())
        x.gone_by_ms = x.gone_at_latest_ms;
  }

  void begin_fault() {
    fault_ = static_cast<fault>(pick(static_cast<std::size_t>(fault::partition) + 1));
    began_ms_ = now_ms();
    note("fault ", static_cast<int>(fault_), " at node ", victim_, ", other ", other_);
    allow_longest_times();
    for (auto& x : applications_)
      if (x.listed_from_ms > now_ms() && x.listed_from_ms != not_yet)
        x.listed_from_ms = now_ms() + spread_ms;
    if (chance(40)) {
      auto i = pick(nodes.size());
      nodes[i].wall_offset_ms = chance(50) ? 600'000 : -600'000;
      note("clock of node ", i, " is off by ", nodes[i].wall_offset_ms);
    }
    for (auto& x : nodes)
      for (auto& ip : targets_)
        x.prober->says[ip] = scripted_prober::refused();
    if (fault_ == fault::broken_link)
      cut(victim_, other_);
    if (fault_ == fault::full_disk)
      nodes[victim_].disk->fails_write = [](disk_write) { return true; };
    if (fault_ == fault::hang)
      begin_hang();
    if (fault_ == fault::partition)
      begin_partition();
  }

  void begin_hang() {
    isolate(victim_);
    stall(victim_);
    lose_connections(victim_, 15'000, silent_clients_ms);
    next_step_ms_ = chance(50) ? now_ms() + 15'000 + any_ms(30'000) : not_yet;
  }

  void begin_partition() {
    isolate(victim_);
    repeat_requests_of(victim_);
    for (auto& x : applications_)
      x.is_with_victim = x.uses_grpc ? x.connection && x.connection->at == victim_ : chance(30);
  }

  void continue_fault() {
    if (now_ms() < next_step_ms_)
      return;
    if (fault_ == fault::crash || fault_ == fault::crash_loop) {
      up(victim_) ? end_process(victim_) : begin_process(victim_);
      next_step_ms_ = fault_ == fault::crash_loop
                        ? now_ms() + (up(victim_) ? 1'000 + any_ms(10'000) : any_ms(3'000))
                      : up(victim_) ? not_yet
                                    : now_ms() + any_ms(40'000);
    } else if (fault_ == fault::stall_loop) {
      bool stalls = nodes[victim_].stalled.empty();
      stalls ? pause_process(victim_) : resume(victim_);
      next_step_ms_ = now_ms() + (stalls ? 2'000 + any_ms(stall_max_ms - 2'000) : any_ms(4'000));
    } else if (fault_ == fault::hang) {
      disturb_other();
    }
  }

  /// A second node stalls or restarts once.
  void disturb_other() {
    allow_longest_times();
    majority_since_ms_ = now_ms() + 4'000;
    next_step_ms_ = not_yet;
    if (!answers(other_))
      return up(other_) ? resume(other_) : begin_process(other_);
    chance(50) ? pause_process(other_) : end_process(other_);
    next_step_ms_ = now_ms() + 2'500;
  }

  void end_fault() {
    note("heal");
    allow_longest_times();
    net->heal();
    nodes[victim_].disk->fails_write = nullptr;
    if (fault_ == fault::hang && chance(50))
      crash(victim_);
    resume(victim_);
    if (!up(victim_))
      begin_process(victim_);
    for (auto& x : applications_)
      if (std::exchange(x.is_with_victim, false))
        x.listed_from_ms = std::max(x.listed_from_ms, now_ms() + spread_ms);
    fault_ = fault::none;
    began_ms_ = now_ms();
  }

  void restart_all(bool keeps_time) {
    for (std::size_t i = 0; i < nodes.size(); ++i)
      end_process(i);
    for (auto& x : applications_) {
      x.listed_from_ms = not_yet;
      x.is_registered = false;
      x.stops_ms = not_yet;
    }
    run(milliseconds(any_ms(5'000)));
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      if (!keeps_time)
        nodes[i].time.reset();
      begin_process(i);
    }
    live(spread_ms);
    judge_end();
  }

  // --- verdicts ---

  /// Whether each instance that callers get is healthy, by address.
  std::map<std::string, bool> list_at(std::size_t i, const std::string& service) const {
    std::map<std::string, bool> all;
    if (auto view = nodes[i].context->naming.directory.find(key(service)->view()))
      for (auto& x : view->select_for_callers({}).instances)
        all[x.effective.ip.str()] = x.shown_healthy;
    return all;
  }

  void judge() {
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      if (!answers(i) || is_sick(i))
        sound_since_[i] = now_ms();
      if (now_ms() - sound_since_[i] >= spread_ms || (is_cut_off(i) && answers(i)))
        judge_lists(i);
      if (fault_ == fault::hang && answers(i))
        judge_members(i);
    }
    judge_time();
    for (auto& x : applications_)
      judge_pushes(x);
  }

  void judge_lists(std::size_t i) {
    std::map<std::string, std::map<std::string, bool>> lists;
    auto find = [&](auto& x) -> std::optional<bool> {
      auto [list, is_new] = lists.try_emplace(x.service);
      if (is_new)
        list->second = list_at(i, x.service);
      auto known = list->second.find(x.ip);
      return known == list->second.end() ? std::nullopt : std::optional(known->second);
    };
    auto name = "node " + std::to_string(i);
    for (auto& x : applications_) {
      bool is_due = is_cut_off(i) ? x.listed_from_ms <= began_ms_
                                  : x.listed_from_ms <= now_ms() && !x.is_with_victim;
      if (is_due && find(x) != true && !is_persistent_at(i, x.service))
        fail("I2", name + (find(x) ? " calls " + x.ip + " unhealthy" : " lacks " + x.ip));
    }
    if (is_cut_off(i) || now_ms() < majority_since_ms_)
      return;
    for (auto& x : ended_) {
      bool needs_listening = x.gone_by_ms == x.gone_at_latest_ms && majority_since_ms_ > 0;
      if (now_ms() > x.gone_by_ms && find(x)
          && !(needs_listening && now_ms() < majority_since_ms_ + listening_ms + spread_ms))
        fail("I14", name + " still lists " + x.ip);
    }
  }

  /// A node that gets no replicated changes can't know better.
  bool is_persistent_at(std::size_t i, const std::string& service) const {
    auto view = nodes[i].context->naming.directory.find(key(service)->view());
    return view && !view->takes(service_kind::ephemeral);
  }

  void judge_members(std::size_t i) {
    auto view = nodes[i].context->cluster->now();
    if (now_ms() > began_ms_ + down_after_ms + 4'000 && now_ms() > started_ms_[i] + 2'000
        && view->find(nodes[victim_].address)->state != member_state::down)
      fail("members", "node " + std::to_string(i) + " takes a silent node for alive");
  }

  /// A caller asks another node each time.
  void judge_time() {
    auto i = pick(nodes.size());
    if (!answers(i))
      return;
    auto time = nodes[i].context->least_ref_time();
    if (time <= std::exchange(last_time_, time))
      fail("I15", "the time of node " + std::to_string(i) + " is older");
    // A restart of all nodes may add what they have not saved.
    if (auto lead = time - true_time(); lead > milliseconds(lead_ms_) + (is_quiet_ ? 3s : 1s))
      fail("time",
           "node " + std::to_string(i) + " is " + std::to_string(to_ms(lead)) + " ms ahead");
  }

  void judge_pushes(const application& x) {
    if (x.link && x.link->went_back)
      fail("I15", x.ip + " got an older list");
  }

  void judge_health() {
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (fault_ != fault::crash_loop && fault_ != fault::stall_loop && answers(i) && !is_sick(i)
          && nodes[i].context->store.view.get()->leads_here)
        for (auto& [ip, is_healthy] : list_at(i, "checked"))
          if (is_healthy)
            fail("health checks", ip + " is still healthy");
  }

  void judge_end() {
    for (auto& x : applications_) {
      if (!x.connection || !x.is_registered)
        continue;
      std::string wanted;
      for (auto& [ip, is_healthy] : list_at(x.connection->at, x.service))
        wanted += (wanted.empty() ? "" : " ") + ip;
      if (x.link->pushed[x.service].second != wanted
          && !has_just_changed(x.connection->at, x.service))
        fail("I4", x.ip + " has [" + x.link->pushed[x.service].second + "], not [" + wanted + ']');
    }
  }

  /// The push may still wait for the end of its merge window.
  bool has_just_changed(std::size_t i, const std::string& service) const {
    auto& context = *nodes[i].context;
    return context.next_ref_time() - context.naming.directory.find(key(service)->view())->ref_time
           < 1s;
  }

  std::list<application> applications_;
  std::vector<ended_instance> ended_;
  std::vector<std::string> persistent_services_{"p0", "p1", "p2"};
  const std::vector<std::string> targets_{"4.4.4.1", "4.4.4.2", "4.4.4.3", "4.4.4.4", "4.4.4.5"};
  std::optional<std::pair<std::size_t, pending_write>> kind_change_;
  unsigned last_ip_ = 0;
  /// No application starts or stops by itself.
  bool is_quiet_ = false;

  fault fault_ = fault::none;
  std::size_t victim_ = 0;
  std::size_t other_ = 0;
  /// This node has a lower limit of services.
  std::size_t limited_ = 0;
  /// How far the cluster's time is ahead at the start.
  std::int64_t lead_ms_ = 0;
  /// When the fault began or ended.
  std::int64_t began_ms_ = 0;
  std::int64_t next_step_ms_ = 0;

  std::vector<std::int64_t> sound_since_;
  std::map<std::size_t, std::int64_t> started_ms_;
  std::int64_t majority_since_ms_ = 0;
  wall_time last_time_{};
  violations found_;
};

} // namespace

TEST_CASE("simulation: living instances stay and dead ones go, however long a fault lasts") {
  under_seeds(
    [](std::uint64_t seed) {
      for (auto& x : simulation(seed).play())
        FAIL_CHECK(x.first << " at " << x.second);
    },
    100);
}

TEST_CASE("simulation: an invariant of the lists fails if the code breaks a rule"
          * doctest::skip(!is_long_run)) {
  auto is_noticed = [](const std::string& invariant, bool keeps_time = true) {
    constexpr std::uint64_t seeds_max = 500;
    for (std::uint64_t seed = 1; seed <= seeds_max; ++seed)
      if (simulation(seed).play(keeps_time).contains(invariant))
        return true;
    return false;
  };
  using enum distro_rule;
  const std::pair<distro_rule, std::string> all[] = {
    {follow_most_clocks, "time"},      {keep_unlisted_records, "I2"},
    {accept_relayed_verdicts, "I14"},  {move_health_checks, "health checks"},
    {replace_after_loss, "I14"},       {limit_silence, "I14"},
    {report_only_evidence, "members"}, {version_each_registration, "I2"},
    {tell_runs_apart, "I14"}};
  for (auto& x : all) {
    broken_rule broken(x.first);
    CHECK_MESSAGE(is_noticed(x.second), x.second, " still holds without rule ",
                  static_cast<int>(x.first));
  }
  CHECK_MESSAGE(is_noticed("I15", false), "I15 still holds if the nodes don't save their time");
}

TEST_SUITE_END();
