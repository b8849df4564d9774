#include "actors/cluster/record_merge.hpp"

#include "actors/cluster/distro_rules.hpp"

namespace nacre {

namespace {

using content = merge_result::content;

merge_result keep(const merge_side& mine, bool notify_sender) {
  return {content::mine, mine.state, notify_sender};
}

merge_result merge_newer(const merge_side& mine, const merge_side& theirs,
                         const merge_facts& facts) {
  // Without a later heartbeat, the client has registered as unhealthy.
  if (facts.fresh && theirs.state == record_state::unhealthy
      && facts.later == later_heartbeat::mine)
    return {content::theirs, record_state::healthy, true};
  if (facts.fresh && theirs.state == record_state::lapsed && is_alive(mine.state)
      && !facts.is_connection)
    return {content::mine_renewed, mine.state, true};
  return {content::theirs, theirs.state, false};
}

/// The states differ, and are ordered from healthy to lapsed.
bool is_mine_right(const merge_side& mine, const merge_side& theirs, const merge_facts& facts) {
  if (mine.state > theirs.state)
    return !facts.fresh && (facts.later != later_heartbeat::theirs || facts.is_responsible);
  bool is_doubted =
    facts.later == later_heartbeat::mine || !holds(distro_rule::accept_relayed_verdicts);
  return facts.fresh || (is_doubted && !facts.sender_is_responsible);
}

merge_result merge_same_version(const merge_side& mine, const merge_side& theirs,
                                const merge_facts& facts) {
  // A removal has a version of its own.
  if (mine.state == theirs.state || theirs.state == record_state::removed)
    return keep(mine, false);
  if (mine.state == record_state::removed)
    return keep(mine, is_alive(theirs.state));
  if (is_mine_right(mine, theirs, facts))
    return keep(mine, true);
  bool has_content = is_alive(mine.state) && is_alive(theirs.state);
  return {has_content ? content::mine : content::theirs, theirs.state, false};
}

} // namespace

merge_result merge_record(const merge_side& mine, const merge_side& theirs,
                          const merge_facts& facts) {
  if (theirs.version < mine.version)
    return keep(mine, is_alive(mine.state) || theirs.state != record_state::lapsed);
  if (facts.owner_lost && is_alive(theirs.state))
    return keep(mine, mine.state == record_state::lapsed && theirs.version == mine.version);
  return theirs.version > mine.version ? merge_newer(mine, theirs, facts)
                                       : merge_same_version(mine, theirs, facts);
}

} // namespace nacre
