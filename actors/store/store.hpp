#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/runtime/alarm.hpp"
#include "actors/store/config_writes.hpp"
#include "actors/store/content_check.hpp"
#include "actors/store/disk_progress.hpp"
#include "actors/store/missing_contents.hpp"
#include "actors/store/pending_reads.hpp"
#include "actors/store/pending_writes.hpp"
#include "actors/store/replicated_state.hpp"
#include "actors/store/store_disk.hpp"
#include "actors/store/store_members.hpp"
#include "actors/tables/store_standing.hpp"
#include "raft/core.hpp"

namespace nacre {

class cluster_peer;

/// State of the `store` actor: this node's member of the Raft group, and the replicated state. It
/// starts from what is on the disk, also after a failure. Queries never return to an older state.
struct store_state : actor_state {
  static constexpr const char* name = "store";
  static constexpr bool has_own_thread = true;

  explicit store_state(store_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(propose& msg);
  void on(const resend_state& msg);
  void on(confirm_reads& msg);
  void on(transfer_leadership& msg);
  void on(prepare_to_leave& msg);
  void on(remove_member& msg);
  void on(const describe_store& msg);
  void on(store_heard& msg);
  void on(const cluster_changed& msg);
  void on(const store_loaded& msg);
  void on(const round_written& msg);
  void on(const state_part_written& msg);
  void on(const disk_failed& msg);
  void on(const ask_disk_again& msg);
  void on(const published_up_to& msg);
  void on(const configs_written& msg);
  void on(const contents_verified& msg);
  void on(config_rows_read& msg);
  void on(const history_written& msg);
  void on(const work_on_store& msg);
  void on(const timer_fired& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  // --- store.cpp: the core, the replicated state and the disk ---
  /// Calls `work` once after all messages that are already in the mailbox.
  void work_later();
  /// Carries out what the core wants done.
  void work();
  void apply_committed();
  void apply(const raft::entry& x, entries_committed& out);
  /// Finds out up to which index this node has to catch up.
  void note_group_commit();
  /// Whether the entries up to `index` include all that the group had committed when this node
  /// joined.
  bool has_caught_up_at(std::uint64_t index) const;
  void show_if_without_leader(steady_time now);
  /// Publishes the whole state.
  void show_state();
  bool outdates_failed_actor() const;
  published_up_to when_seen();
  /// Queries include all entries up to this index.
  std::uint64_t seen_index() const;
  /// Replaces the start of a long log by a snapshot.
  void shorten_log();
  void start_snapshot_if_safe();
  /// Gives the core a snapshot for members that need entries which the log no longer has.
  void offer_state();
  template <class Message>
  void send_to_writer(Message message) {
    self->send(context->store.writer.get(), std::move(message));
  }
  void send_to_disk();
  void end_when_written();
  void disk_works();
  void disk_fails(const std::string& why);

  // --- store_time.cpp: what happens when time passes ---
  void tick();
  milliseconds tick_interval() const;
  /// Sets the alarm: soon while anything is in progress, and otherwise for the next deadline.
  void schedule_tick();
  bool is_at_rest() const;
  /// Gives the core the current time. @returns false if it has to stand still
  bool advance_core(steady_time now);
  /// The time after which the leader counts as stopped, based on the state of its links.
  steady_time leader_ends() const;
  milliseconds outlasting_election(milliseconds usual) const;

  // --- store_requests.cpp: requests that wait for the group ---
  void send_writes();
  void resend_writes();
  void send_to_leader(std::vector<std::string> requests);
  /// Adds a request to the leader's log unless it is there.
  /// @throws unreadable_frame
  void propose_once(std::string request);
  void expire(steady_time now);
  void ask_leader(std::uint64_t id, pending_reads::read& x);
  void take_reads();
  /// Answers the operator who removes a member, as the entry at that index takes effect.
  void answer_removal(raft::position at);
  bool refuse_unless_leader(const ticket_ptr& answer) const;
  raft::member_id find_member(const std::string& text) const;
  raft::member_id best_successor() const;
  void hand_over(raft::member_id to, ticket_ptr answer);
  /// Whether the other voters are too few without this node, and that may still change.
  bool is_needed(steady_time now);
  void try_to_leave(steady_time now);

  // --- store_peers.cpp: the stores of other nodes ---
  void meet_twin(const std::string& address);
  /// No member sends this. It only keeps its index in the format.
  void on_peer(const store_heard&, const store_hello&) {}
  void on_peer(const store_heard& from, const store_hello_with_report& greeting);
  void on_peer(const store_heard& from, const store_offer& x);
  void on_peer(const store_heard& from, store_raft& x);
  void on_peer(const store_heard& from, store_request& x);
  void on_peer(const store_heard& from, const store_read& x);
  void on_peer(const store_heard& from, const store_read_answer& x);
  /// Whether the sender belongs to this node's group. Also remembers the sender's address.
  bool is_of_group(const store_heard& from);
  bool send(raft::member_id to, decltype(store_message::what) what);
  bool send(const std::string& address, decltype(store_message::what) what);
  /// Null if the address of that member is unknown.
  std::shared_ptr<cluster_peer> peer_of(raft::member_id x) const;
  /// Whether to give up a request for contents or history.
  bool is_unanswered(raft::member_id by, steady_time asked, steady_time now) const;
  void send_messages();
  void list_members();
  void say_hello();
  void greet(const std::string& address);
  void store_level();
  /// This node is about to get the data of another group, so it has to become ready again.
  void join_anew();
  /// Makes this node a member of a group, which is new or has invited it.
  void found(std::uint64_t group, raft::membership group_members);
  /// Whether this node has no data, and waits for a member whose data is not that of `group`.
  bool awaits_other_than(std::uint64_t group) const;
  /// Leaves a group that has no data. The disk then names the group 0, which stands for none.
  void leave_group(std::string_view why);
  void begin_a_group();
  void join_other_group();
  /// Changes the members of the group if this node leads it.
  void tend_group();
  /// Whether another node runs with a copy of this node's data folder. Together they would vote
  /// twice, and one would acknowledge entries that only the other has.
  bool has_twin() const { return context->clock.steady() - twin_heard < store_members::hello_term; }
  /// Whether this node never had a log entry.
  bool is_blank() const { return !core || core->entries().last_index() == 0; }
  /// Whether nothing would be lost if this node deleted its state and its log.
  bool has_no_data() const;
  bool has_diverged() const { return core && core->has_diverged(); }
  bool never_voted() const { return !core || core->term() == 0; }
  raft::member_id leader() const { return core ? core->leader() : raft::nobody; }
  std::uint64_t random_id() { return random() | 1; }

  // --- store_configs.cpp: contents of configurations ---
  /// Forgets all about configurations, because the state is empty again.
  void reset_configs();
  /// Has a committed change, or a content that the disk lacks, written to the disk.
  void keep_config(const configs::effect& x);
  void write_config_changes();
  /// Call this when the state comes from a snapshot, which has no contents.
  void look_for_missing_contents();
  void repair_contents(steady_time now);
  void fetch_contents(steady_time now);
  void set_loading(bool is_loading);
  /// @param is_settled whether no reachable member has any of them
  void log_missing_contents(bool is_settled);
  content_report own_contents() const;
  /// The members that may have contents and history, the most promising one first.
  std::vector<raft::member_id> content_sources(steady_time now) const;
  void on_peer(const store_heard& from, store_config_answer& x);
  void on_peer(const store_heard& from, const store_config_request& x);
  /// Whether the requesting member would draw the right conclusion from an answer.
  bool may_send_rows(const config_gap& rows) const;

  // --- store_history.cpp: the history of configurations ---
  void trim_config_history(steady_time now);
  void note_missing_history(const replicated_state& next);
  void ask_for_history(steady_time now);
  void take_history(store_config_answer& x);

  // --- store_import.cpp: whether the group starts with an import ---
  /// Whether this node has founded its group for an import, which the state doesn't say yet.
  bool owes_import() const;
  void record_import();

  // --- store_report.cpp: what operators and other actors see ---
  /// Why this node can't take part in the group at present; empty if it can.
  std::string hindrance() const;
  std::string address_of(raft::member_id x) const;
  /// Whether this node votes and has applied what was committed when it joined.
  bool votes_here() const;
  void note_participation(steady_time now);
  /// Whether the disk fails, and this node can serve what it has meanwhile.
  bool does_without_disk(steady_time now) const;
  void note_doubt(steady_time now, bool has_joined);
  void note_facts(steady_time now);
  /// Publishes the `store_standing` that follows from the facts.
  void note_standing();
  bool has_whole_state() const;
  void note_lag(steady_time now);
  const standing_row& standing() const { return row_of(context->store.standing); }
  /// The addresses for `standing_row::what`.
  std::string members_concerned(steady_time now) const;
  void log_conflict(steady_time now);
  void publish_view();
  void add_problem(store_view& x) const;
  void add_contents(store_view& x) const;
  void log_leader(steady_time now);
  void write_members(json_writer& out) const;
  void note_lost_leadership(steady_time now);

  store_actor::pointer self;
  node_context_ptr context;
  std::mt19937_64 random;
  steady_time began{};
  bool works_soon = false;
  alarm timer;
  steady_time ticked = never;

  pending_writes writes;
  pending_reads reads;
  disk_progress disk;

  /// Its group is 0 as long as this node belongs to none.
  store_identity identity;
  /// The level of all members, as the disk has it.
  wire_level stored_level = wire_level::none;
  /// Empty until this node belongs to a group.
  std::optional<raft::core> core;
  replicated_state state;
  /// The index of the last entry applied to `state`. Behind `core->applied()` while a state from
  /// the leader is being written to the disk.
  std::uint64_t state_at = 0;

  /// Whether the state has been published. If not, queries return what an earlier `store` published
  /// or nothing.
  bool shown = false;
  /// Identifies the last publication of the whole state. Confirmations of earlier ones are ignored.
  std::uint64_t showing = 0;
  /// Log indexes: sent for publication, and visible to queries.
  std::uint64_t sent = 0;
  std::uint64_t seen = 0;

  /// A member that an operator removes, and the log entry that removes it.
  struct removal {
    ticket_ptr answer;
    steady_time until;
    raft::member_id who;
    raft::position at;
  };
  std::optional<removal> removing;
  /// Completes when another node takes over the leadership.
  ticket_ptr transfer;
  steady_time transfer_until = never;

  /// This node is about to stop, and waits until the others can do without it.
  struct departure {
    /// Null if this node doesn't stop, or no longer waits.
    ticket_ptr answer;
    /// Whether hellos say that this node stops. They do from then on.
    bool is_announced = false;
    /// The actor ends when the disk has its commit index, or fails.
    bool is_ending = false;
    bool is_logged = false;
    steady_time began = never;
    /// The committed group, and when it last changed.
    raft::membership group;
    steady_time group_changed = never;
  };
  departure leaving;

  struct {
    config_writes writes;
    content_check check;
    missing_contents missing;
    /// The state came from a snapshot, and this node has not had all its contents since then.
    bool is_incomplete = false;
    /// The same, as long as a reachable member may have them.
    bool is_loading = false;
    /// Whether the log has reported missing contents, and contents that no member has.
    bool logged_missing = false;
    bool logged_lost = false;
  } configs;

  struct {
    /// Changes whose rows are not on the disk. Another node must send them.
    config_gap gap;
    /// The remaining rows of the part that is being copied. Empty between two parts.
    config_gap part;
    /// The gap without that part.
    config_gap older;
    /// During the copy, all members have lacked history.
    bool is_partial = false;
    steady_time asked = never;
    raft::member_id source = raft::nobody;
    /// Requests without an answer. Each selects the next member.
    std::size_t silences = 0;
    bool is_writing = false;
    steady_time trimmed = never;
  } history;

  /// Empty if the node runs alone.
  std::optional<store_members> members;
  /// The group that this node is about to join, until that is on the disk.
  std::optional<found_store> founding;
  /// The group that this node left, until its log is deleted from the disk.
  std::uint64_t left_group = 0;
  /// Starts at the last contact with the leader, not at the later election timeout.
  steady_time without_leader_since{};
  /// When this node recently lost the leadership without handing it over, while all nodes ran.
  std::deque<steady_time> lost_leaderships;
  /// When any node was last known to have a leader.
  steady_time leader_heard{};
  /// The commit index of the group when this node joined it, and whether queries include it.
  std::uint64_t joined_at = 0;
  /// What the group had committed when this node last found a leader. 0 while it has none.
  std::uint64_t missed_up_to = 0;
  bool caught_up = false;
  struct {
    /// A state that another node had at that time, and this one lacks.
    store_members::applied_state wanted;
    steady_time since = never;
    bool is_behind = false;
  } lag;
  /// As of the last tick.
  store_facts facts;

  steady_time hello_said = never;
  /// Content of the last hello. A change is sent immediately.
  std::tuple<store_identity, bool, raft::member_id, bool, bool> hello_content;
  /// Addresses that got a hello since their link opened.
  std::set<std::string> greeted;
  steady_time offer_sent = never;
  steady_time import_proposed = never;
  /// The address of a node with a copy of this node's data folder, and when it last sent a hello.
  std::string twin;
  steady_time twin_heard = never;

  /// Addresses and problems that have been logged, so that each is logged once.
  std::set<std::string> complained_of;
  /// The leader and the term that were logged last.
  std::optional<std::pair<raft::member_id, std::uint64_t>> logged_leader;
  store_view published;
};

store_actor::behavior_type store(store_actor::stateful_pointer<store_state> self,
                                 node_context_ptr context, start_info_ptr origin);

} // namespace nacre
