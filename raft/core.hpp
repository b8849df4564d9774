#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/time.hpp"
#include "protocol/wire/raft_message.hpp"
#include "raft/log.hpp"
#include "raft/progress.hpp"

namespace nacre::raft {

struct settings {
  member_id self = nobody;
  milliseconds heartbeat{100};
  /// The interval while all members answer and have all entries.
  milliseconds idle_heartbeat{300};
  /// After this silence, a follower gives up its leader, and a leader its majority.
  milliseconds leader_timeout{1'000};
  /// Voters that have lost their leader stand for election one after another, this far apart.
  milliseconds turn{100};
  /// Any other member without a leader starts an election after a random time between these two.
  milliseconds election_min{300};
  milliseconds election_max{600};
  /// Added to that time once a member has voted, because votes wait for the disks.
  milliseconds extra_vote_time{0};
  /// Each failed vote doubles the usual time of the next one, at most this often.
  std::uint64_t backoffs_max = 4;
  /// Maximum size of the entries in one request.
  std::size_t request_bytes_max = 512 * 1024;
  /// Maximum number of unanswered requests to one member.
  std::uint32_t in_flight_max = 64;
  /// Limits the memory of a member whose disk hangs, and of a leader without a majority. A follower
  /// ignores further entries, a leader rejects further proposals.
  std::size_t waiting_bytes_max = 64 * 1024 * 1024;
  /// The size of the parts in which a snapshot is sent.
  std::size_t chunk_bytes = 256 * 1024;
  /// The seed for random times. It must differ between members.
  std::uint64_t seed = 1;
};

/// The state that a member must store besides the log (§3.8).
struct vote_state {
  std::uint64_t term = 0;
  member_id vote = nobody;

  friend bool operator==(const vote_state&, const vote_state&) = default;
};

/// A snapshot: the state machine after it applied the entry `last`.
struct state_image {
  position last;
  membership members;
  std::shared_ptr<const std::string> bytes;
};

/// The contents of a member's disk when it starts.
struct stored_member {
  vote_state vote;
  /// The last entry that the stored snapshot includes, and the group at that entry.
  position base;
  membership members;
  std::vector<entry> entries;
  /// The commit index that was stored last. More may have been committed.
  std::uint64_t commit = 0;

  /// The latest group, committed or not.
  const membership& group() const;
};

/// Changes to write to the disk in one transaction. The snapshot comes first and replaces the whole
/// log. Then the entries replace all entries from the index of the first one on.
struct disk_round {
  std::uint64_t number = 0;
  std::optional<vote_state> vote;
  std::optional<state_image> state;
  std::vector<entry> entries;
  /// The commit index, which is never greater than the index of the last stored entry.
  std::uint64_t commit = 0;
};

/// A confirmed read (§6.4): it may continue once all entries up to `index` are applied.
struct read_ready {
  std::uint64_t id = 0;
  std::uint64_t index = 0;
};

enum class role : std::uint8_t { follower, pre_candidate, candidate, leader };

std::string_view to_string(role x);

/// One member of a Raft group, designed like etcd's raft: events go in, and work for the caller
/// comes out. It has no clock, thread, disk, socket or random source of its own. Section numbers
/// refer to Ongaro's dissertation (2014).
///
/// The caller sends the messages from `take_messages`. It writes the round from `take_round` to the
/// disk, then calls `on_persisted`. It applies the entries from `take_committed` in order. Delays
/// between these steps are safe: whatever depends on the disk waits for `on_persisted`.
class core {
public:
  core(settings how, stored_member stored, steady_time now);

  // --- events ---
  /// Sets the time for the events that follow.
  void set_time(steady_time now) { now_ = now; }
  /// Sets the time, and does what is due.
  void tick(steady_time now);
  /// The caller has evidence that the leader has ended, so this follower doesn't wait for the
  /// timeout. Wrong evidence deposes no leader that a majority still follows.
  void lose_leader();
  /// Handles a message of this group. The caller drops those of other groups.
  void step(message x);
  /// Continues what waited for the round with that number, which is now on the disk.
  void on_persisted(std::uint64_t number);

  // --- requests, which only the leader accepts ---
  /// @returns the position of the command in the log, from which a later leader may still remove
  /// it. Nothing if this member doesn't lead, hands over the leadership, or has too many entries
  /// waiting
  std::optional<position> propose(std::string command);
  /// Changes the group. @param next differs in at most one voter (§4.1) @returns nothing if the
  /// group can't be changed now
  std::optional<position> change_members(membership next);
  /// Hands the leadership to that voter (§3.10), or gives up after a short time. @returns false
  /// if `to` is not another voter
  bool transfer(member_id to);
  /// Sets whether this member leaves elections to others for a while, because one of them should
  /// lead.
  void yield(bool yields) { yields_ = yields; }
  /// Stops leading, for example because the disk fails.
  void step_down();
  /// Confirms a read (§6.4). `take_reads` returns it later, unless this member stops leading.
  /// @returns false if it doesn't lead now
  bool read(std::uint64_t id);

  /// Provides a snapshot for members that need one. @param index an applied entry that the log
  /// still has: the last one that the snapshot includes
  void offer_state(std::uint64_t index, std::shared_ptr<const std::string> bytes);
  /// Removes entries up to `index` from memory, because a snapshot on the disk includes them.
  void compact(std::uint64_t index);

  // --- work for the caller ---
  std::vector<message> take_messages();
  /// @param for_commit whether to write a round even if only the commit index has changed
  /// @returns nothing until the previous round has persisted
  std::optional<disk_round> take_round(bool for_commit = false);
  /// Returns the entries that are committed and on this member's disk. They count as applied.
  std::vector<entry> take_committed();
  std::vector<read_ready> take_reads();
  /// Whether a member needs a snapshot, which the caller provides with `offer_state`.
  bool wants_state() const { return wants_state_; }
  /// Whether `take_round(true)` would write a newer commit index.
  bool has_unstored_commit() const { return commit_ > stored_commit_; }
  /// While this member has a leader, `tick` has nothing to do before this time.
  steady_time deadline() const;

  // --- status ---
  member_id self() const { return how_.self; }
  raft::role role() const { return role_; }
  bool leads() const { return role_ == role::leader; }
  member_id leader() const { return leader_; }
  std::uint64_t term() const { return vote_.term; }
  std::uint64_t commit() const { return commit_; }
  /// The greatest commit index that a leader has reported. This member may lack some of the
  /// entries.
  std::uint64_t group_commit() const { return std::max(commit_, leader_commit_); }
  std::uint64_t applied() const { return applied_; }
  std::uint64_t persisted() const { return persisted_; }
  const raft::log& entries() const { return log_; }
  /// On the leader: the progress of each other member.
  const std::map<member_id, progress>& members() const { return progress_; }
  /// On the leader: whether that member has answered recently.
  bool answers(const progress& x) const { return now_ - x.heard < how_.leader_timeout; }
  /// How long ago the leader last sent something. On the leader: when a majority last answered.
  milliseconds silence() const { return now_ - leader_confirmed_; }
  /// On the leader: whether an entry of its own term is committed. Only then does it know the
  /// commit index of the group.
  bool knows_commit() const { return commit_ >= term_began_; }
  bool changes_members() const { return log_.members_index() > commit_; }
  /// Whether a leader lacks entries that this member knows to be committed. That is only possible
  /// if another member ran on an old copy of its disk. This one then keeps its log as it is.
  bool has_diverged() const { return has_diverged_; }
  member_id transfers_to() const { return transfer_to_; }

private:
  // --- elections, in election.cpp ---
  bool may_campaign() const;
  milliseconds extra_vote_time() const;
  void reset_election_timer(milliseconds extra = {});
  void become_follower(std::uint64_t term, member_id leader);
  void campaign(bool pre, bool forced);
  void become_leader();
  bool has_active_leader() const;
  /// Adopts a later term. @returns false if the message must be ignored
  bool observe_term(const message& x);
  void on(const message& from, const vote_request& x);
  void on(const message& from, const vote_answer& x);
  void on(const message& from, const transfer_order& x);
  void check_quorum();
  void count_votes();

  // --- replication, in replication.cpp ---
  void on(const message& from, append_request& x);
  void on(const message& from, const append_answer& x);
  void on(const message& from, state_chunk& x);
  void on(const message& from, const state_answer& x);
  void follow_leader(member_id from);
  /// Records that a member answered this leader. @returns null if this member doesn't lead, or if
  /// the sender isn't in the group
  progress* record_answer(member_id from, std::uint64_t round);
  position append(entry_kind kind, std::string data, membership members);
  void take_entries(std::vector<entry>& entries);
  void install_state(const state_chunk& x, std::string bytes);
  /// Makes `progress_` match the latest group.
  void follow_members();
  /// Sends missing entries to all members.
  void flush();
  void send_heartbeats();
  void send_next(member_id to, progress& x);
  void send_append(member_id to, progress& x, bool with_entries);
  void send_chunk(member_id to, progress& x);
  void advance_commit();
  bool was_answered(std::uint64_t round) const;
  void start_reads();
  void release_reads();
  void finish_transfer(member_id to);
  void leave_if_removed();

  message make(member_id to, body x) const { return {how_.self, to, vote_.term, std::move(x)}; }
  void send(member_id to, body x) { messages_.push_back(make(to, std::move(x))); }
  /// Sends the message once everything that has changed so far is on the disk.
  void send_when_persisted(member_id to, body x);
  bool is_dirty() const;
  /// Whether the condition holds for more than half of the voters.
  template <class Predicate>
  bool is_quorum(Predicate holds_for) const;
  std::uint64_t random();

  const settings how_;
  steady_time now_;
  std::uint64_t random_;

  raft::role role_ = role::follower;
  member_id leader_ = nobody;
  /// The last term in which this member knew a leader, or that of its start.
  std::uint64_t led_term_ = 0;
  vote_state vote_;
  raft::log log_;
  /// Invariant: `applied_` <= `commit_` <= `log_.last_index()`.
  std::uint64_t commit_;
  /// The greatest commit index that a leader has reported.
  std::uint64_t leader_commit_ = 0;
  bool has_diverged_ = false;
  std::uint64_t applied_;
  /// The log is on the disk up to this index.
  std::uint64_t persisted_;

  steady_time election_due_ = never;
  bool yields_ = false;
  /// When the `silence` began.
  steady_time leader_confirmed_ = never;
  steady_time heartbeat_due_ = never;

  // On a candidate.
  std::map<member_id, bool> votes_;

  // On the leader.
  std::map<member_id, progress> progress_;
  /// The index of the leader's first entry.
  std::uint64_t term_began_ = 0;
  /// The number of the latest heartbeat.
  std::uint64_t round_ = 0;
  struct pending_read {
    std::uint64_t id;
    std::uint64_t index;
    /// The heartbeat that a majority must answer. 0 until one has been sent for this read.
    std::uint64_t round;
  };
  std::deque<pending_read> pending_reads_;
  member_id transfer_to_ = nobody;
  steady_time transfer_until_ = never;
  std::optional<state_image> offered_;
  bool wants_state_ = false;

  /// On a follower: the part of a snapshot that has arrived.
  struct incoming {
    position last;
    std::string bytes;
  };
  std::optional<incoming> incoming_;

  // Work for the caller.
  std::vector<message> messages_;
  /// To be sent once the next round is on the disk.
  std::vector<message> messages_after_;
  std::vector<read_ready> reads_;
  // Data that is on the disk or being written.
  vote_state stored_vote_;
  std::uint64_t stored_commit_;
  std::optional<state_image> state_to_store_;
  /// Entries from this index on are neither on the disk nor being written.
  std::uint64_t dirty_from_;
  struct round_under_way {
    std::uint64_t number;
    /// The end of the log when the round was taken.
    position last;
    /// To be sent when the round is on the disk.
    std::vector<message> messages;
  };
  std::optional<round_under_way> under_way_;
  std::uint64_t rounds_ = 0;
};

} // namespace nacre::raft
