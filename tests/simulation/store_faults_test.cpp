// Configurations in clusters whose disks fill up, hang, fail, flip bits and get replaced. Each seed
// chooses tiny sizes, so that little data takes the paths of much data. `SEED=n SEEDS=1` repeats
// one run, and `TRACE=1` prints its events. `actors/store/README.md` has the invariants.
#include <doctest/doctest.h>

#include <list>
#include <set>

#include "actors/cluster/client_loads.hpp"
#include "actors/connections/draining.hpp"
#include "actors/store/replicated_state.hpp"
#include "tests/kit/broken_rule.hpp"
#include "tests/kit/content_cluster.hpp"
#include "tests/kit/hanging_disk.hpp"
#include "tests/kit/store_probes.hpp"

TEST_SUITE_BEGIN("store faults");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

/// The first violation of each invariant.
using violations = std::map<std::string, std::string>;

class simulation : public content_cluster {
public:
  explicit simulation(std::uint64_t seed)
    : content_cluster(seed, seed % 4 != 0   ? 3
                            : seed % 8 == 0 ? 4
                                            : 5),
      facts_(nodes.size()) {
    sizes = {.long_log_bytes = 500 + pick(4'000),
             .snapshot_chunk_bytes = 200 + pick(3'000),
             .upload_part_bytes = 200 + pick(1'000),
             .fetches_max = 1 + pick(4),
             .checked_max = 1 + pick(keys),
             .check_pause = milliseconds(chance(50) ? 2'000 : 15'000)};
    limits = {
      .events_max = 1 + pick(6), .part_bytes = 50 + pick(500), .rows_bytes = 1 + pick(1'000)};
    // A leader that has restarted doesn't know that a surplus voter was replaced.
    node_options.cluster.unlisted_voters_after = 30s;
    mixes_election_timeouts = seed % 3 != 0;
    net->now.kbit_per_s = seed % 5 == 0 ? 500 : 0; // slow even for the tiny sizes
    node_options.configs.cache_bytes_max = chance(70) ? pick(2'000) : 1'000'000;
    for (std::size_t i = 0; i < nodes.size(); ++i)
      watch_disk(i);
    start_all();
    after_step = [this] { judge(); };
  }
  ~simulation() { facts_.clear(); }

  violations play() {
    for (int turn = 0; turn < 40; ++turn) {
      if (turn > 5 && chance(50))
        disturb();
      for (auto count = pick(4); count > 0; --count)
        write();
      read();
      run(step_length * (1 + pick(12)));
    }
    if (chance(40))
      drain_one();
    heal_all();
    judge_end();
    if (chance(30))
      restart_majority();
    else if (chance(30))
      start_alone();
    else if (chance(30))
      start_empty_majority();
    return found_;
  }

private:
  static constexpr std::size_t keys = 8;
  /// From this one on, configurations have a gray version and are never removed.
  static constexpr std::size_t first_gray = 6;
  /// A node has asked a member again if both have been sound and connected for this long.
  static constexpr std::int64_t asked_again_ms = 20'000;

  /// A node that shows its state within this time after its start has had a leader.
  static constexpr std::int64_t shown_by_leader_ms = 4'900;
  /// Enough to connect again, and to notice that another node is ahead.
  static constexpr std::int64_t lag_noticed_ms = 8'000;

  /// The faults and the last checked state of one node.
  struct node_facts {
    std::int64_t started = 0;
    /// When it last was down, incomplete, slow or partitioned.
    std::int64_t disturbed = 0;
    bool is_partitioned = false;
    /// It has announced its stop, so other nodes can't send their clients there.
    bool is_stopping = false;
    std::int64_t last_partitioned = -1;
    std::optional<hanging_disk> hang;
    /// Contents that were damaged on its disk, and are not repaired yet.
    std::map<std::uint64_t, config_version> harmed;
    bool was_reliable = false;
    std::uint64_t judged_version = 0;
    /// When it got an empty disk.
    std::int64_t replaced = 0;
    /// It must not serve a state that lacks changes which were acknowledged before this time.
    std::int64_t has_all_before = 0;
    bool was_shown = false;
    /// The version of its configurations that was last compared with these changes.
    std::optional<std::uint64_t> served_version;
    /// Its last change, and since when a sound node has had a later one.
    std::uint64_t last_change = 0;
    std::int64_t level_at = 0;
  };

  struct change {
    std::size_t key;
    /// Its author. Empty for a removal.
    std::string mark;
    std::int64_t began;
    /// When it was acknowledged.
    std::int64_t ended = INT64_MAX;
  };

  void fail(const std::string& invariant, const std::string& what) {
    if (found_.emplace(invariant, std::to_string(now_ms()) + ": " + what).second)
      note("VIOLATION of ", invariant, ": ", what);
  }

  std::optional<std::size_t> some_ready_node() {
    auto i = pick(nodes.size());
    return ready(i) ? std::optional(i) : std::nullopt;
  }

  // --- clients ---

  void write() {
    if (auto at = some_ready_node())
      write_at(*at, pick(keys));
  }

  const change& write_at(std::size_t at, std::size_t key, bool is_short = false) {
    bool removes = key < first_gray && chance(10);
    auto mark = "<write " + std::to_string(changes_.size()) + '>';
    auto& x = changes_.emplace_back(change{key, removes ? "" : mark, now_ms()});
    configs::publish version;
    version.key = key_of(key);
    version.gray = key < first_gray ? "" : "beta";
    version.user = mark;
    auto& content = contents_[key];
    if (content.empty() || chance(90))
      content = mark + std::string(pick(900), 'x');
    version.content = is_short ? mark : content;
    note(removes ? "remove " : "publish ", version.key.data_id, " as ", mark, " at ", at);
    auto what = removes ? configs::change(configs::remove{key_of(key), "", mark, ""}) : version;
    auto answer = std::make_shared<called_ticket>(
      [this, &x, mark, alive = std::weak_ptr(alive_)](const outcome& result) {
        if (!result.ok() || alive.expired())
          return;
        x.ended = now_ms();
        judge_disks_of(x, mark);
      });
    caf::anon_send(nodes[at].context->store.change_keeper.get(),
                   propose{replicated::change_config{std::move(what)}, {}, std::move(answer)});
    return x;
  }

  void read() {
    auto at = some_ready_node();
    auto all = at ? named_at(*at) : std::vector<named_content>();
    if (all.empty())
      return;
    auto& x = all[pick(all.size())];
    if (auto content = read_content(*nodes[*at].context, x.version());
        content && !is_content_of(x.version(), *content))
      fail("right contents",
           "node " + std::to_string(*at) + " returns another text for " + x.text());
  }

  // --- faults ---

  void disturb() {
    auto i = pick(nodes.size());
    switch (pick(14)) {
      case 0:
        return up(i) ? end_process(i, false) : begin_process(i);
      case 1:
        return up(i) ? end_process(i, true) : begin_process(i);
      case 2:
        return partition(i);
      case 3:
      case 4:
        return break_disk(i);
      case 5:
        return hang_disk(i);
      case 6:
      case 7:
        return harm_contents(i);
      case 8:
      case 9:
        return replace_disk(i);
      case 10:
        return kill_actor(i);
      default:
        return heal_all();
    }
  }

  void begin_process(std::size_t i) {
    note("start ", i);
    facts_[i].started = facts_[i].level_at = now_ms();
    facts_[i].was_shown = facts_[i].is_stopping = false;
    facts_[i].served_version.reset();
    start(i);
  }

  void end_process(std::size_t i, bool is_orderly) {
    note(is_orderly ? "stop " : "crash ", i);
    facts_[i].is_stopping = true;
    if (is_orderly)
      announce_stop(i);
    if (facts_[i].hang)
      facts_[i].hang->drop_requests();
    facts_[i].hang.reset();
    is_orderly ? leave(i) : crash(i);
  }

  void partition(std::size_t i) {
    auto other = pick(nodes.size());
    note("partition ", i, " and ", other);
    other == i ? isolate(i) : cut(i, other);
    facts_[i].is_partitioned = facts_[other].is_partitioned = true;
  }

  void break_disk(std::size_t i) {
    auto how = pick(3);
    note("disk ", i,
         how == 0   ? " is full"
         : how == 1 ? " has no room for contents"
                    : " fails at times");
    nodes[i].disk->fails_write = [this, how](disk_write what) {
      return how == 0 || (how == 1 ? what == disk_write::configs : chance(30));
    };
  }

  void hang_disk(std::size_t i) {
    if (!up(i) || facts_[i].hang)
      return;
    note("disk ", i, " hangs");
    facts_[i].hang.emplace(sys, nodes[i].context);
  }

  void kill_actor(std::size_t i) {
    if (!up(i) || facts_[i].hang)
      return;
    auto& store = nodes[i].context->store;
    bool is_writer = chance(50);
    note("kill the ", is_writer ? "writer" : "store", " of ", i);
    is_writer ? caf::anon_send_exit(store.writer.get(), caf::exit_reason::kill)
              : caf::anon_send_exit(store.raft.get(), caf::exit_reason::kill);
    facts_[i].disturbed = facts_[i].level_at = now_ms();
  }

  /// Damages only contents that all disks have, so at most one copy of each.
  void harm_contents(std::size_t i) {
    auto at = some_ready_node();
    if (!at)
      return;
    for (auto& x : named_at(*at)) {
      bool is_everywhere = true;
      for (std::size_t k = 0; k < nodes.size(); ++k)
        is_everywhere = is_everywhere && is_on_disk(k, x.version());
      if (!is_everywhere || chance(50))
        continue;
      note("damage ", x.text(), " #", x.number, " on disk ", i);
      harm(i, x.number, static_cast<damage>(pick(3)));
      facts_[i].harmed[x.number] = x.version();
    }
  }

  /// Like an operator, who waits until the status reports no problem.
  void replace_disk(std::size_t i) {
    for (std::size_t k = 0; k < nodes.size(); ++k) {
      auto view = view_of(k);
      bool is_sound = is_reliable(k) && view.votes_here && view.voters.size() == nodes.size()
                      && view.voter_count == nodes.size() && view.missing_contents == 0
                      && !view.leader.empty() && !facts_[k].is_partitioned && !facts_[k].hang
                      && !nodes[k].disk->fails_write;
      if (!is_sound)
        return;
    }
    end_process(i, chance(50));
    begin_without_data(i);
  }

  void begin_without_data(std::size_t i) {
    note("replace disk ", i);
    lose_disk(i);
    watch_disk(i);
    facts_[i].harmed.clear();
    replaced_at_ = facts_[i].replaced = now_ms();
    if (chance(30))
      break_disk(i);
    begin_process(i);
  }

  void heal_all() {
    note("heal");
    net->heal();
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      facts_[i].is_partitioned = false;
      facts_[i].hang.reset();
      nodes[i].disk->fails_write = nullptr;
      if (!up(i))
        begin_process(i);
    }
  }

  // --- verdicts ---

  static const raft::entry* entry_with(const raft::stored_member& log, const std::string& mark) {
    for (auto& x : log.entries)
      if (x.data.rfind(mark) != std::string::npos)
        return &x;
    return nullptr;
  }

  void judge_disks_of(const change& x, const std::string& mark) {
    auto known = compacted_.find(mark);
    auto index = known == compacted_.end() ? UINT64_MAX : known->second;
    for (auto& one : nodes)
      if (auto* entry = entry_with(one.disk->member(), mark))
        index = std::min(index, entry->at.index);
    auto has_it = [&](auto& one) {
      auto& log = one.disk->member();
      return index == UINT64_MAX || log.base.index >= index || entry_with(log, mark);
    };
    auto disks = static_cast<std::size_t>(std::count_if(nodes.begin(), nodes.end(), has_it));
    if (disks + (replaced_at_ >= x.began ? 1 : 0) <= nodes.size() / 2)
      fail("I11", mark + " is on " + std::to_string(disks) + " disks");
  }

  void watch_disk(std::size_t i) {
    nodes[i].disk->before_compaction = [this, i](const raft::state_image& snapshot) {
      for (auto& x : nodes[i].disk->member().entries)
        if (auto at = x.data.rfind("<write ");
            at != std::string::npos && x.at.index <= snapshot.last.index)
          compacted_.emplace(x.data.substr(at, x.data.find('>', at) + 1 - at), x.at.index);
      auto state = replicated_state::load(*snapshot.bytes);
      for (auto& [key, entry] : state.configs().entries)
        for (auto& x : contents_named_by(entry))
          if (nodes[i].context->configs.contents.unwritten_event(x.number)
              && !is_on_disk(i, x.version()) && !facts_[i].harmed.contains(x.number))
            fail("log before contents",
                 "node " + std::to_string(i) + " drops the only copy of " + x.text());
    };
  }

  void judge() {
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      auto& x = facts_[i];
      auto view = up(i) ? nodes[i].context->store.view.get() : nullptr;
      bool is_ready = view && view->ready && ready(i);
      std::erase_if(x.harmed, [&](auto& one) { return is_on_disk(i, one.second); });
      if (!is_ready || view->missing_contents > 0 || x.is_partitioned || x.hang
          || nodes[i].disk->fails_write)
        x.disturbed = now_ms();
      if (x.is_partitioned)
        x.last_partitioned = now_ms();
      if (view && view->has_too_few_voters())
        fail("I11", "node " + std::to_string(i) + " knows " + std::to_string(view->voter_count)
                      + " voters");
      auto version = is_ready ? nodes[i].context->configs.table.version() : 0;
      if (is_ready && (!x.was_reliable || version != x.judged_version))
        judge_contents(i, *view);
      x.was_reliable = is_ready;
      x.judged_version = version;
    }
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (up(i)) {
        judge_state(i);
        judge_lag(i);
      }
  }

  /// The first configuration on this node that a change had replaced before `time`, if any.
  std::optional<std::string> outdated_at(std::size_t i, std::int64_t time) const {
    for (std::size_t key = 0; key < keys; ++key) {
      auto entry = nodes[i].context->configs.table.find(key_of(key));
      auto mark = entry ? contents_named_by(entry).at(0).version().user : "";
      std::int64_t latest = -1;
      for (auto& x : changes_)
        if (x.key == key && x.ended < time)
          latest = std::max(latest, x.began);
      auto may_be_last = [&](auto& x) {
        return x.key == key && x.mark == mark && x.ended >= latest;
      };
      if ((entry || latest >= 0) && std::none_of(changes_.begin(), changes_.end(), may_be_last))
        return key_of(key).data_id + " as " + (entry ? mark : "missing");
    }
    return std::nullopt;
  }

  void judge_state(std::size_t i) {
    auto& x = facts_[i];
    auto& node = *nodes[i].context;
    if (node.store.is_shown && !std::exchange(x.was_shown, true))
      x.has_all_before = now_ms() - x.started < shown_by_leader_ms ? x.started : x.replaced;
    // From now on, it says that configurations don't exist, and notifies listeners.
    if (!may_be_outdated(node) && std::exchange(x.has_all_before, x.started) != x.started)
      x.served_version.reset();
    auto version = node.configs.table.version();
    if (!serves_configs(i) || std::exchange(x.served_version, version) == version)
      return;
    if (auto found = outdated_at(i, x.has_all_before))
      fail("I12", "node " + std::to_string(i) + " serves " + *found);
  }

  void judge_lag(std::size_t i) {
    auto& x = facts_[i];
    auto last = nodes[i].context->configs.last_change.load();
    bool is_behind = false;
    for (std::size_t k = 0; k < nodes.size(); ++k)
      is_behind |= !facts_[k].is_stopping && facts_[k].disturbed < x.level_at
                   && nodes[k].context->configs.last_change > last;
    if (std::exchange(x.last_change, last) != last || !is_behind || x.is_partitioned)
      x.level_at = now_ms();
    if (now_ms() - x.level_at > lag_noticed_ms && serves_configs(i))
      fail("current state", "node " + std::to_string(i) + " serves an older state than another");
  }

  /// Stops a node if its drain allows that, while the faults last.
  void drain_one() {
    // Without writes, no node falls behind, so only the links show a partition.
    bool is_quiet = chance(25);
    if (is_quiet) {
      heal_all();
      run(4s);
      partition(pick(nodes.size()));
    }
    auto at = some_ready_node();
    if (!at || !start_draining(*nodes[*at].context, false).empty())
      return;
    note("drain ", *at);
    auto node = nodes[*at].context;
    for (int seconds = 0; seconds < 12 && node->is_draining(); ++seconds) {
      if (progress_of_drain(*node).awaited.empty()) {
        end_process(*at, true);
        if (!others_work())
          fail("I13", "clients or writes fail after the stop of node " + std::to_string(*at));
        return;
      }
      for (std::size_t i = 0; i < nodes.size(); ++i)
        if (ready(i) && !is_quiet)
          write_at(i, pick(keys));
      run(1s);
    }
    stop_draining(*node, "as the test wants");
  }

  bool others_work() {
    std::vector<const change*> writes;
    for (int seconds = 0; seconds < 20; ++seconds) {
      for (std::size_t i = 0; i < nodes.size(); ++i)
        if (up(i) && takes_clients(*nodes[i].context))
          writes.push_back(&write_at(i, pick(keys)));
      if (run_until(
            [&] {
              return std::ranges::any_of(writes, [](auto* x) { return x->ended != INT64_MAX; });
            },
            1s))
        return true;
    }
    return false;
  }

  void judge_contents(std::size_t i, const store_view& view) {
    for (auto& x : named_at(i)) {
      if (facts_[i].harmed.contains(x.number)
          || nodes[i].context->configs.contents.has_unwritten(x.number)
          || is_on_disk(i, x.version()))
        continue;
      auto what = "node " + std::to_string(i) + " is ready without " + x.text() + " #"
                  + std::to_string(x.number);
      if (view.missing_contents == 0)
        fail("I10", what + ", and doesn't report it");
      auto since = std::max(facts_[i].started, now_ms() - asked_again_ms);
      if (facts_[i].last_partitioned >= since)
        continue;
      for (std::size_t k = 0; k < nodes.size(); ++k)
        if (k != i && facts_[k].disturbed < since && !facts_[k].harmed.contains(x.number)
            && is_on_disk(k, x.version()))
          fail("I10", what + ", which node " + std::to_string(k) + " has");
    }
  }

  /// Describes the first node that lacks data or differs. Empty if there is none.
  std::string incompleteness() const {
    auto first = named_at(0);
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      auto name = "node " + std::to_string(i);
      auto view = view_of(i);
      if (!is_reliable(i) || !serves_configs(i) || !view.votes_here
          || view.voter_count != nodes.size() || view.leader.empty())
        return name + " does not take part in a group of " + std::to_string(view.voter_count);
      if (view.missing_contents > 0 || !view.incomplete_members.empty()
          || !nodes[i].disk->configs().gap().empty())
        return name + " reports missing data";
      auto own = named_at(i);
      if (!std::equal(own.begin(), own.end(), first.begin(), first.end(), [](auto& a, auto& b) {
            return a.number == b.number && a.version().user == b.version().user;
          }))
        return name + " has other versions";
      for (auto& x : own)
        if (!is_on_disk(i, x.version()))
          return name + " lacks " + x.text();
    }
    return {};
  }

  void judge_end() {
    run(3s); // until all writes are answered
    for (int seconds = 0; !incompleteness().empty(); ++seconds) {
      if (seconds == 90)
        return fail("repair", incompleteness());
      run(1s);
    }
    if (auto found = outdated_at(0, INT64_MAX))
      fail("I3", "the cluster ends with " + *found);
  }

  /// Stops all nodes in turn. Then those that stopped first must be able to write.
  void restart_majority() {
    auto first = pick(nodes.size());
    for (std::size_t n = 0; n < nodes.size(); ++n)
      end_process((first + n) % nodes.size(), true);
    for (std::size_t n = 0; n <= nodes.size() / 2; ++n)
      begin_process((first + n) % nodes.size());
    run_until([&] { return view_of(first).votes_here; }, 30s);
    // Uploads that an outage has interrupted can keep long contents out for a while.
    auto& x = write_at(first, 0, true);
    if (!run_until([&] { return x.ended != INT64_MAX; }, 4s))
      fail("I11", "a majority can't write after an orderly stop");
  }

  /// A node misses some writes, and then is the only one that starts again.
  void start_alone() {
    auto first = pick(nodes.size());
    end_process(first, chance(50));
    for (int seconds = 0; seconds < 6; ++seconds) {
      write();
      run(1s);
    }
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (up(i))
        end_process(i, chance(50));
    begin_process(first);
    if (!run_until([&] { return is_reliable(first) && serves_configs(first); }, 60s))
      fail("start alone", "node " + std::to_string(first) + " serves nothing");
  }

  /// All disks but one are lost, and the node with that disk stays down.
  void start_empty_majority() {
    for (std::size_t i = 0; i < nodes.size(); ++i)
      end_process(i, false);
    auto silent = pick(nodes.size());
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (i != silent)
        begin_without_data(i);
    run(20s);
  }

  std::vector<node_facts> facts_;
  std::list<change> changes_;
  std::map<std::size_t, std::string> contents_;
  /// Where writes were in the log. A request that is repeated may be there again later.
  std::map<std::string, std::uint64_t> compacted_;
  std::int64_t replaced_at_ = -1;
  violations found_;
  /// Nodes that stop at the end still answer requests.
  const std::shared_ptr<bool> alive_ = std::make_shared<bool>();
};

} // namespace

TEST_CASE("simulation: no content is lost, and none is wrong, whatever the disks do") {
  store_paths_taken().clear();
  std::uint64_t runs = 0;
  under_seeds(
    [&](std::uint64_t seed) {
      ++runs;
      for (auto& x : simulation(seed).play())
        FAIL_CHECK(x.first << " at " << x.second);
    },
    300);
  constexpr std::uint64_t runs_for_all_paths = 300;
  for (int path = 0; path < store_paths_count && runs >= runs_for_all_paths; ++path) {
    auto count = store_paths_taken()[static_cast<store_path>(path)];
    MESSAGE("store_path ", path, " was taken ", count, " times");
    CHECK(count > 0);
  }
}

TEST_CASE("simulation: an invariant of the store fails if the code breaks a rule"
          * doctest::skip(!is_long_run)) {
  using enum store_rule;
  const std::pair<store_rule, std::string> all[] = {
    {verify_received, "I10"},
    {find_missing, "I10"},
    {check_regularly, "repair"},
    {ready_after_contents, "I10"},
    {snapshot_after_contents, "log before contents"},
    {keep_votes_of_stopped, "I11"},
    {keep_majority_of_list, "I11"},
    {serve_after_catching_up, "I12"},
    {refuse_when_incomplete, "I12"},
    {found_only_with_all, "I12"},
    {doubt_without_leader, "I12"},
    {refuse_when_behind, "current state"},
    {count_only_writing_voters, "I13"},
    {count_only_linked_voters, "I13"}};
  for (auto& x : all) {
    constexpr std::uint64_t seeds_max = 1'000;
    broken_rule fault(x.first);
    std::uint64_t seed = 1;
    while (seed <= seeds_max && !simulation(seed).play().contains(x.second))
      ++seed;
    CHECK_MESSAGE(seed <= seeds_max, x.second, " still holds without rule ",
                  static_cast<int>(x.first));
  }
}

TEST_SUITE_END();
