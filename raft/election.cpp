#include "raft/core.hpp"
#include "raft/quorum.hpp"
#include "raft/rules.hpp"

namespace nacre::raft {

/// True for voters, and for a leader that has removed itself until it knows that this is committed:
/// it may be the only member with that entry, so no other could be elected (§4.2.2).
bool core::may_campaign() const { return log_.had_voter_since(commit_, how_.self); }

/// Votes that keep failing may be too short for the disks. All members see the same terms pass, so
/// they back off together.
milliseconds core::extra_vote_time() const {
  auto failed = std::min(std::max(vote_.term, led_term_ + 1) - led_term_ - 1, how_.backoffs_max);
  return how_.extra_vote_time + ((1 << failed) - 1) * how_.election_min;
}

void core::reset_election_timer(milliseconds extra) {
  auto spread = static_cast<std::uint64_t>((how_.election_max - how_.election_min + extra).count());
  election_due_ = now_ + how_.election_min + extra
                  + milliseconds(static_cast<std::int64_t>(random() % (spread + 1)));
}

/// A fixed order avoids split votes. The first voter waits half a turn, because the others ignore
/// it until they have lost the leader too.
void core::lose_leader() {
  if (leads() || leader_ == nobody)
    return;
  election_due_ = now_ + how_.turn / 2;
  for (auto x : log_.members().voters)
    if (x < how_.self && x != leader_)
      election_due_ += how_.turn;
  leader_ = nobody;
}

void core::become_follower(std::uint64_t term, member_id leader) {
  if (term > vote_.term)
    vote_ = {term, nobody};
  role_ = role::follower;
  leader_ = leader;
  votes_.clear();
  progress_.clear();
  pending_reads_.clear();
  transfer_to_ = nobody;
  offered_.reset();
  wants_state_ = false;
  reset_election_timer();
}

void core::campaign(bool pre, bool forced) {
  become_follower(vote_.term, nobody);
  role_ = pre ? role::pre_candidate : role::candidate;
  if (!pre) {
    vote_ = {vote_.term + 1, how_.self};
    reset_election_timer(extra_vote_time());
  }
  vote_request ask{pre, forced, log_.last()};
  for (auto to : log_.members().voters) {
    if (to == how_.self)
      continue;
    if (pre)
      messages_.push_back({how_.self, to, vote_.term + 1, ask});
    else
      send_when_persisted(to, ask);
  }
  if (pre) {
    votes_[how_.self] = true;
    count_votes();
  } else {
    send_when_persisted(how_.self, vote_answer{false, true});
  }
}

void core::count_votes() {
  auto is = [&](bool granted) {
    return [&, granted](member_id x) {
      auto i = votes_.find(x);
      return i != votes_.end() && i->second == granted;
    };
  };
  if (is_quorum(is(true))) {
    if (role_ == role::pre_candidate)
      campaign(false, false);
    else
      become_leader();
  } else if (is_quorum(is(false))) {
    become_follower(vote_.term, nobody);
  }
}

void core::become_leader() {
  role_ = role::leader;
  leader_ = how_.self;
  led_term_ = vote_.term;
  votes_.clear();
  progress_.clear();
  term_began_ = log_.last_index() + 1;
  // The leader's first entry (§6.4) repeats the group. A member that joined because of a message
  // from the leader has no other way to learn it.
  append(entry_kind::membership, {}, log_.members());
  follow_members();
  leader_confirmed_ = now_;
  send_heartbeats();
}

void core::check_quorum() {
  auto confirm = [this](steady_time since) {
    auto has_answered = [&](member_id x) {
      auto i = progress_.find(x);
      return x == how_.self || (i != progress_.end() && i->second.heard >= since);
    };
    if (since > leader_confirmed_ && is_quorum(has_answered))
      leader_confirmed_ = since;
  };
  confirm(now_); // the only voter needs no answers
  for (auto& x : progress_)
    confirm(x.second.heard);
  if (silence() >= how_.leader_timeout)
    become_follower(vote_.term, nobody);
}

bool core::has_active_leader() const {
  return leads() || (leader_ != nobody && silence() < how_.leader_timeout);
}

bool core::observe_term(const message& x) {
  auto* request = std::get_if<vote_request>(&x.body);
  auto* answer = std::get_if<vote_answer>(&x.body);
  if (x.term < vote_.term) {
    // The answer contains the later term, so an old leader steps down, and a candidate catches up.
    if (std::holds_alternative<append_request>(x.body)
        || std::holds_alternative<state_chunk>(x.body))
      send(x.from, append_answer{});
    else if (request && request->pre)
      send(x.from, vote_answer{true, false});
    return false;
  }
  // A returning member must not depose a leader that others still follow (§4.2.3, §9.6).
  if (request && !request->forced && has_active_leader())
    return false;
  if (x.term == vote_.term || (request && request->pre)
      || (answer && answer->pre && answer->granted))
    return true;
  if (holds(rule::follow_later_term))
    become_follower(x.term, nobody);
  else
    vote_ = {x.term, nobody};
  election_due_ += extra_vote_time(); // the candidate of that term may still wait for its disk
  return true;
}

void core::on(const message& from, const vote_request& x) {
  bool free = vote_.vote == from.from || (vote_.vote == nobody && leader_ == nobody)
              || (x.pre && from.term > vote_.term);
  bool up_to_date = x.last >= log_.last();
  bool granted =
    (free || !holds(rule::vote_once)) && (up_to_date || !holds(rule::vote_for_up_to_date));
  if (!granted)
    return send(from.from, vote_answer{x.pre, false});
  if (x.pre) {
    messages_.push_back({how_.self, from.from, from.term, vote_answer{true, true}});
    return;
  }
  vote_.vote = from.from;
  reset_election_timer(extra_vote_time());
  vote_answer yes{false, true};
  if (holds(rule::answer_after_vote_persists))
    send_when_persisted(from.from, yes);
  else
    send(from.from, yes);
}

void core::on(const message& from, const vote_answer& x) {
  bool asked = x.pre ? role_ == role::pre_candidate && (!x.granted || from.term == vote_.term + 1)
                     : role_ == role::candidate;
  if (!asked)
    return;
  votes_[from.from] = x.granted;
  count_votes();
}

void core::on(const message&, const transfer_order&) {
  if (!leads() && may_campaign())
    campaign(false, true);
}

} // namespace nacre::raft
