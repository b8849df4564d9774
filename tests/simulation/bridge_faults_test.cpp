// A bridge while applications come, move and go, configurations change on both sides, and nodes and
// links fail. actors/bridge/README.md lists the invariants, and each exception that is made here.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "protocol/access/crypto.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"
#include "tests/kit/redeployed_application.hpp"

TEST_SUITE_BEGIN("bridges to Nacos");

using namespace nacre;
using namespace std::chrono_literals;

namespace {

constexpr std::size_t nodes_per_side = 3;
constexpr auto check_interval = 250ms;
constexpr std::int64_t removal_ms_max = 3'000;
/// Until nacre has read the name of a new service.
constexpr std::int64_t new_name_ms = 25'000;
/// An application that is registered on both sides has a copy in Nacos for a minute.
constexpr std::int64_t double_ms_max = new_name_ms + 60'000;
/// A move is only safe if the application is registered on both sides for this long.
constexpr std::int64_t overlap_ms_min = 5'000;
/// After a fault, the bridge may need this long until it copies again.
constexpr std::int64_t recovery_ms = 30'000;
/// How long each side shows the clients of a node that has stopped.
constexpr std::int64_t stale_in_nacos_ms = 185'000;
constexpr std::int64_t stale_in_nacre_ms = 50'000;
/// After a new connection, removals wait for 90 s.
constexpr std::int64_t healing_ms_max = 100'000;
constexpr std::int64_t settled_ms_max = 180'000;
/// Nodes are lost one at a time: the others have taken over before the next one fails.
constexpr std::int64_t between_crashes_ms = 20'000;
const std::string service = "shop";
const std::string data_id = "app.yaml";

struct application {
  std::string ip;
  /// Its connection to nacre, and its server in Nacos.
  std::optional<test::simulated_cluster::client> here = {};
  std::optional<std::size_t> there = {};
  /// When it last registered or deregistered.
  std::int64_t changed_ms = 0;
  /// When it was first registered on both sides, and when last. nacre may not notice short gaps.
  std::int64_t on_both_since = 0;
  std::int64_t on_both_until = -1'000'000;
  /// All nodes of this side have shown it, so it must not disappear there.
  bool stays_in_nacre = false;
  bool stays_in_nacos = false;
  /// Until then, this side may show a registration that has ended with its node.
  std::int64_t stale_in_nacre_until = 0;
  std::int64_t stale_in_nacos_until = 0;

  bool runs() const { return here || there; }
};

std::size_t count_in(const std::string& list, const std::string& ip) {
  std::size_t count = 0;
  for (auto at = list.find(ip); at != list.npos; at = list.find(ip, at + 1))
    ++count;
  return count;
}

enum class faults { none, random };

class migration : public test::linked_site {
public:
  /// Without faults, the play starts when removals no longer wait, so that time limits apply.
  migration(std::uint64_t seed, faults kind)
    : linked_site(seed, kind == faults::none ? 100s : 5s), has_faults_(kind != faults::none) {}

  void play() {
    for (auto* id : lost_ids)
      nacos->configs[id] = "1";
    auto losing_step = pick(steps);
    if (!has_faults_)
      reach_time_limits();
    for (std::size_t step = 0; step < steps; ++step) {
      if (step == losing_step)
        lose_configs();
      auto& app = apps_[pick(apps_.size())];
      if (has_faults_ && chance(35)) {
        change_faults();
        if (!is_cut_ && chance(25))
          move_after_recovery();
      } else if (chance(25)) {
        change_config();
      } else if (app.runs() && chance(20)) {
        stop(app);
      } else {
        move(app, chance(50));
      }
      watch(check_interval * (1 + pick(chance(10) ? 280 : 16)));
    }
    if (has_faults_)
      lose_nodes();
    auto judged_before = judged_moves_;
    move_after_recovery();
    REQUIRE_MESSAGE(judged_moves_ > judged_before, "B3 has not judged the last move");
    for (auto& x : redeployed_)
      x.come_to_rest();
    heal();
    for (auto& x : redeployed_)
      x.check_at_rest();
    check_rest();
    check_configs_agree();
    change(bridges::remove_link{"old"});
    run(5s);
    CHECK(both_show(service, list_of(&application::here, "+"), list_of(&application::there, "")));
  }

private:
  // --- applications ---

  /// Gives B4 and B5 something to check, whatever the seed: an application in nacre, one in Nacos
  /// and one on both sides run for long, and stop.
  void reach_time_limits() {
    move(apps_[0], true);
    move(apps_[1], false);
    move(apps_[2], true);
    move(apps_[2], false);
    watch(std::chrono::milliseconds(double_ms_max) + 1s);
    for (auto& x : apps_)
      stop(x);
    watch(std::chrono::milliseconds(removal_ms_max) + 1s);
  }

  /// Moves an application so that no exception of B3 applies. Random steps rarely do: they follow
  /// each other too quickly.
  void move_after_recovery() {
    auto& x = *std::min_element(apps_.begin(), apps_.end(), [&](auto& a, auto& b) {
      return exceptions_end_ms(a) < exceptions_end_ms(b);
    });
    if (x.here.has_value() == x.there.has_value())
      move(x, chance(50));
    auto start_ms =
      std::max({last_fault_ms_ + recovery_ms, name_is_known_ms_, exceptions_end_ms(x)});
    while (now_ms() <= start_ms)
      watch(check_interval);
    bool leaves_nacre = x.here.has_value();
    move(x, !leaves_nacre);
    watch(std::chrono::milliseconds(overlap_ms_min) + check_interval * (1 + pick(16)));
    move(x, leaves_nacre);
    watch(std::chrono::milliseconds(removal_ms_max) + 1s); // until its registration is removed
  }

  /// From then on, the past of `x` doesn't excuse a gap in its next move.
  std::int64_t exceptions_end_ms(const application& x) {
    auto on_both_until = x.here && x.there ? now_ms() : x.on_both_until;
    return std::max(
      {x.stale_in_nacre_until, x.stale_in_nacos_until, on_both_until + unnoticed_gap_ms()});
  }

  /// nacre may not notice that an application was on one side only for this time.
  std::int64_t unnoticed_gap_ms() const { return has_faults_ ? healing_ms_max : 5'000; }

  /// One step of a start or a move: registers on a side, or leaves one of two.
  void move(application& x, bool is_about_nacre) {
    if (list_of(&application::runs, "").empty())
      name_is_known_ms_ = now_ms() + new_name_ms;
    if (x.here && x.there) {
      // Its copy on the side that it leaves is only certain after the bridge has had time for it,
      // and until Nacos no longer needs one.
      auto overlap_ms = now_ms() - x.changed_ms;
      bool has_copy = overlap_ms > overlap_ms_min && x.changed_ms > last_fault_ms_ + recovery_ms
                      && !is_cut_ && now_ms() > name_is_known_ms_;
      x.stays_in_nacre = x.stays_in_nacre && (has_copy || !is_about_nacre);
      has_copy = has_copy && now_ms() < x.on_both_since + 55'000 && !may_be_stale(x);
      x.stays_in_nacos = x.stays_in_nacos && (is_about_nacre ? overlap_ms > 2'000 : has_copy);
      if (is_about_nacre ? x.stays_in_nacre : x.stays_in_nacos)
        ++judged_moves_;
      is_about_nacre ? leave_nacre(x) : leave_nacos(x);
      x.on_both_until = now_ms();
    } else if (x.there || (!x.here && is_about_nacre)) {
      join_nacre(x);
    } else {
      join_nacos(x);
    }
    x.changed_ms = now_ms();
    if (x.here && x.there && now_ms() > x.on_both_until + unnoticed_gap_ms())
      x.on_both_since = now_ms();
  }

  void stop(application& x) {
    if (x.here && x.there)
      x.on_both_until = now_ms();
    if (x.here)
      leave_nacre(x);
    if (x.there)
      leave_nacos(x);
    x.stays_in_nacre = x.stays_in_nacos = false;
    x.changed_ms = now_ms();
  }

  void join_nacre(application& x) {
    x.here = connect(any_of([&](std::size_t i) { return ready(i); }));
    note(x.ip, " registers in nacre at ", x.here->at);
    publish(*x.here, service, x.ip);
  }
  void join_nacos(application& x) {
    x.there = any_of([&](std::size_t i) { return nacos->is_up(i); });
    note(x.ip, " registers in Nacos at ", *x.there);
    nacos->register_instance(*x.there, service, x.ip);
  }
  void leave_nacre(application& x) {
    note(x.ip, " leaves nacre");
    disconnect(*x.here);
    x.here.reset();
  }
  void leave_nacos(application& x) {
    note(x.ip, " leaves Nacos");
    nacos->deregister(service, x.ip);
    x.there.reset();
  }

  template <class Condition>
  std::size_t any_of(Condition is_usable) {
    auto i = pick(nodes_per_side);
    while (!is_usable(i))
      i = (i + 1) % nodes_per_side;
    return i;
  }

  /// The addresses of the applications for which `has` is true.
  template <class Has>
  std::string list_of(Has has, const std::string& suffix) const {
    std::string list;
    for (auto& x : apps_)
      if (std::invoke(has, x))
        list += (list.empty() ? "" : " ") + x.ip + suffix;
    return list;
  }

  // --- faults ---

  void change_faults() {
    auto i = pick(nodes_per_side);
    last_fault_ms_ = now_ms();
    switch (pick(3)) {
      case 0:
        return all_ready() ? crash_node(i) : restart_nodes();
      case 1:
        return nacos_is_complete() ? stop_server(i) : restart_servers();
      default:
        is_cut_ = !is_cut_;
        note(is_cut_ ? "the link is cut" : "the link works");
        nacos->cut(is_cut_);
    }
  }

  /// Leaves the link working, and a node of one side or of both sides down.
  void lose_nodes() {
    end_faults();
    watch(std::chrono::milliseconds(between_crashes_ms));
    while (!all_ready() || !nacos_is_complete()) {
      REQUIRE(now_ms() < last_fault_ms_ + settled_ms_max);
      watch(1s);
    }
    auto sides = pick(3);
    if (sides != 0)
      crash_node(pick(nodes_per_side));
    if (sides != 1)
      stop_server(pick(nodes_per_side));
    last_fault_ms_ = now_ms();
  }

  void crash_node(std::size_t i) {
    if (now_ms() < last_restart_ms_ + between_crashes_ms)
      return;
    note("nacre node ", i, " crashes");
    crash(i);
    config_seen_[i].clear();
    for (auto& x : apps_)
      if (x.here && x.here->at == i) {
        x.stale_in_nacre_until = now_ms() + stale_in_nacre_ms;
        join_nacre(x);
      }
  }
  void restart_nodes() {
    for (std::size_t i = 0; i < nodes_per_side; ++i)
      if (!up(i)) {
        note("nacre node ", i, " starts");
        start(i);
        last_restart_ms_ = now_ms();
      }
  }

  bool nacos_is_complete() const {
    return nacos->is_complete(0) && nacos->is_complete(1) && nacos->is_complete(2);
  }
  void stop_server(std::size_t i) {
    note("Nacos server ", i, " stops");
    nacos->stop(i);
    stale_until_ = now_ms() + stale_in_nacos_ms;
    for (auto& x : apps_)
      if (x.there == i) {
        x.stale_in_nacos_until = now_ms() + stale_in_nacos_ms;
        join_nacos(x);
      }
  }
  void restart_servers() {
    for (std::size_t i = 0; i < nodes_per_side; ++i)
      if (!nacos->is_up(i)) {
        note("Nacos server ", i, " starts");
        nacos->start(i);
      }
  }

  void end_faults() {
    note("all faults end");
    last_fault_ms_ = now_ms();
    is_cut_ = false;
    nacos->cut(false);
    restart_nodes();
    restart_servers();
  }

  void heal() {
    end_faults();
    auto is_settled = [&] {
      return all_ready() && nacos_is_complete()
             && both_show(service, list_of(&application::runs, "+"),
                          list_of(&application::runs, ""));
    };
    auto deadline_ms = now_ms() + settled_ms_max;
    // Stale clients of stopped nodes can hide what is missing, so wait until they are gone.
    watch(std::chrono::milliseconds(
      std::max(has_faults_ ? healing_ms_max : double_ms_max, stale_until_ + 5'000 - now_ms())));
    while (!is_settled() && now_ms() < deadline_ms)
      watch(1s);
    REQUIRE_MESSAGE(is_settled(), "B2: ", shown(0, service), " / ", nacos->shown(0, service));
  }

  // --- configurations ---

  std::string config_in_nacre(std::size_t i) const {
    auto entry = nodes[i].context->configs.table.find(key_of(data_id));
    return entry && entry->formal ? entry->formal.md5 : "";
  }
  std::string config_in_nacos() const {
    auto found = nacos->configs.find(data_id);
    return found == nacos->configs.end() ? "" : hex_md5(found->second);
  }

  /// Nacos loses most of its configurations, and notifies no listener.
  void lose_configs() {
    auto is_copied = [&](std::size_t i) {
      return !ready(i) || std::all_of(lost_ids.begin(), lost_ids.end(), [&](auto* id) {
        return nodes[i].context->configs.table.find(key_of(id)) != nullptr;
      });
    };
    if (!is_copied(0) || !is_copied(1) || !is_copied(2))
      return;
    note("Nacos loses configurations");
    for (auto* id : lost_ids)
      nacos->configs.erase(id);
    has_lost_configs_ = true;
  }

  /// Someone edits the version that one side has.
  void change_config() {
    auto content = "version " + std::to_string(edited_from_.size());
    if (chance(50)) {
      note(content, " is published in Nacos");
      edited_from_[hex_md5(content)] = config_in_nacos();
      return nacos->publish_config(data_id, content);
    }
    auto i = any_of([&](std::size_t one) { return ready(one); });
    note(content, " is published in nacre");
    configs::publish x;
    x.key = key_of(data_id);
    x.content = content;
    x.expected_md5 = edited_from_[hex_md5(content)] = config_in_nacre(i);
    x.only_if = x.expected_md5.empty() ? configs::publish::condition::is_new
                                       : configs::publish::condition::same_md5;
    test::request_change(*nodes[i].context, replicated::change_config{x}, "me");
  }

  /// Whether the author of the version `md5` knew `older`.
  bool follows(std::string md5, const std::string& older) const {
    while (md5 != older && !md5.empty())
      md5 = edited_from_.at(md5);
    return md5 == older;
  }

  /// The conflicts in the bridge's status, each as `<md5 in nacre>/<md5 in Nacos>`.
  std::string reported_conflicts() {
    std::string all;
    for (auto& x : nodes) {
      test::pending_write answer;
      caf::anon_send(x.context->bridges.configs.get(), describe_bridge{"old", answer.ticket()});
      settle();
      json_document status(answer.results->at(0).text);
      for (auto& one : status.root()["conflicts"].elements())
        all.append(*one["nacre"].string()).append("/").append(*one["nacos"].string());
    }
    return all;
  }

  // --- invariants ---

  void watch(std::chrono::milliseconds span) {
    for (; span > 0ms; span -= check_interval) {
      run(check_interval);
      check_nacre();
      check_nacos();
      for (auto& x : redeployed_)
        x.step();
    }
  }

  /// Whether nothing delays the bridge, and the last change of the application is older than this.
  bool is_undisturbed_for(const application& x, std::int64_t ms) {
    return !has_faults_ && now_ms() > x.changed_ms + ms;
  }

  /// Whether an earlier deregistration can no longer be on its way.
  bool has_settled(const application& x) { return x.runs() && now_ms() > x.changed_ms + 5'000; }

  bool may_be_stale(const application& x) {
    return now_ms() < std::max(x.stale_in_nacre_until, x.stale_in_nacos_until);
  }

  bool is_shown_twice(std::size_t i, const std::string& ip) const {
    std::size_t count = 0;
    if (auto view = nodes[i].context->naming.directory.find(key(service)->view()))
      for (auto& x : view->select({"", false, false}).instances)
        count += x.effective.ip.view() == ip ? 1 : 0;
    return count > 1;
  }

  void check_nacre() {
    std::array<bool, apps_count> is_missing{};
    for (std::size_t i = 0; i < nodes_per_side; ++i) {
      if (!ready(i))
        continue;
      auto list = shown(i, service);
      for (std::size_t app = 0; app < apps_count; ++app) {
        auto& x = apps_[app];
        auto count = count_in(list, x.ip);
        is_missing[app] = is_missing[app] || count == 0;
        require(count > 0 || !x.stays_in_nacre, "B3: missing in nacre", x, i);
        require(count == 0 || x.runs() || !is_undisturbed_for(x, removal_ms_max), "B4: nacre", x,
                i);
        require(!is_shown_twice(i, x.ip), "B5: twice in nacre", x, i);
      }
      check_config(config_seen_[i], config_in_nacre(i));
    }
    for (std::size_t app = 0; app < apps_count; ++app)
      if (auto& x = apps_[app]; !is_missing[app] && has_settled(x) && (x.here || !may_be_stale(x)))
        x.stays_in_nacre = true;
  }

  void check_nacos() {
    std::array<bool, apps_count> is_missing{};
    if (is_cut_) {
      last_fault_ms_ = last_cut_ms_ = now_ms();
      for (auto& x : apps_) // Nacos removes the copies of a client that it can't reach
        x.stays_in_nacos = false;
    }
    for (std::size_t i = 0; i < nodes_per_side; ++i) {
      if (!nacos->is_complete(i))
        continue;
      auto list = nacos->shown(i, service);
      for (std::size_t app = 0; app < apps_count; ++app) {
        auto& x = apps_[app];
        auto count = count_in(list, x.ip);
        is_missing[app] = is_missing[app] || count == 0;
        require(count > 0 || !x.stays_in_nacos, "B3: missing in Nacos", x, i);
        require(count == 0 || x.runs() || !is_undisturbed_for(x, removal_ms_max), "B4: Nacos", x,
                i);
        require(count < 2 || !is_undisturbed_for(x, double_ms_max), "B5: twice in Nacos", x, i);
      }
    }
    check_config(config_seen_.back(), config_in_nacos());
    if (now_ms() < last_cut_ms_ + 15'000) // until both nodes have published their copies again
      return;
    for (std::size_t app = 0; app < apps_count; ++app)
      if (auto& x = apps_[app]; !is_missing[app] && has_settled(x) && (x.there || !may_be_stale(x)))
        x.stays_in_nacos = true;
  }

  void check_config(std::string& seen, std::string now) {
    if (now != seen)
      REQUIRE_MESSAGE(follows(now, seen), "B6: a version was overwritten unseen at ", now_ms());
    seen = std::move(now);
  }

  /// Assertions are slow, so only failures reach doctest.
  void require(bool holds, const char* invariant, const application& x, std::size_t node) {
    if (!holds)
      FAIL(std::string(invariant), ": ", x.ip, " on node ", node, " at ", now_ms());
  }

  void check_rest() {
    for (auto* id : lost_ids)
      CHECK_MESSAGE((!has_lost_configs_ || !config(id).empty()), "B12: removed in nacre");
    auto writes = nacos->writes;
    watch(15s);
    CHECK_MESSAGE(nacos->writes == writes, "B1: a bridge at rest changes nothing");
  }

  /// Both sides are equal, or the bridge reports their versions as a conflict until it is decided.
  void check_configs_agree() {
    auto ours = config_in_nacre(0);
    auto theirs = config_in_nacos();
    auto kept = ours;
    if (ours != theirs) {
      note("the configuration differs");
      REQUIRE_MESSAGE(reported_conflicts() == ours + '/' + theirs, "B9: an unreported difference");
      // After a fault, the bridge may not know that its last copy has arrived.
      if (!has_faults_)
        CHECK_MESSAGE(!(follows(ours, theirs) || follows(theirs, ours)), "B9: a needless conflict");
      auto outdated = chance(50) ? theirs : std::exchange(kept, theirs);
      change(bridges::note_synced{"old", {{key_of(data_id), outdated}}});
      run(5s);
    }
    for (std::size_t i = 0; i < nodes_per_side; ++i)
      CHECK_MESSAGE(config_in_nacre(i) == kept, "B9: another version on node ", i);
    CHECK_MESSAGE(config_in_nacos() == kept, "B9: another version in Nacos");
    CHECK(reported_conflicts() == "");
  }

  static constexpr std::size_t apps_count = 4;
  static constexpr std::size_t steps = 24;
  static constexpr std::array lost_ids{"lost-1", "lost-2", "lost-3"};

  const bool has_faults_;
  std::array<test::redeployed_application, 2> redeployed_{
    {{*this, "10.4.0.1", false, has_faults_}, {*this, "10.4.0.2", true, has_faults_}}};
  bool has_lost_configs_ = false;
  std::array<application, apps_count> apps_{
    {{"10.2.0.1"}, {"10.2.0.2"}, {"10.2.0.3"}, {"10.2.0.4"}}};
  bool is_cut_ = false;
  /// The moves after which B3 still applied to the side that the application had left.
  std::size_t judged_moves_ = 0;
  std::int64_t last_fault_ms_ = -1'000'000;
  std::int64_t last_cut_ms_ = 0;
  std::int64_t last_restart_ms_ = 0;
  std::int64_t stale_until_ = 0;
  std::int64_t name_is_known_ms_ = 0;
  /// For the md5 of each version, that of the version that its author saw.
  std::map<std::string, std::string> edited_from_;
  /// The last md5 on each node of nacre, and in Nacos.
  std::array<std::string, nodes_per_side + 1> config_seen_;
};

} // namespace

TEST_CASE("simulation: a bridge keeps its invariants and time limits while applications move") {
  test::under_seeds([](std::uint64_t seed) { migration(seed, faults::none).play(); }, 10);
}

TEST_CASE("simulation: a bridge keeps its invariants while applications move and nodes fail") {
  test::under_seeds([](std::uint64_t seed) { migration(seed, faults::random).play(); }, 20);
}

TEST_SUITE_END();
