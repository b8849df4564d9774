#pragma once

#include <cstdint>

namespace nacre {

/// The rules that keep living instances listed, and remove dead ones. A test breaks them one at a
/// time, and checks that the simulation notices.
enum class distro_rule : std::uint8_t {
  none,
  /// The common time ignores a single wall clock that is ahead.
  follow_most_clocks,
  /// A service keeps a record that it can't list yet.
  keep_unlisted_records,
  /// A verdict on a client also counts if another node passes it on.
  accept_relayed_verdicts,
  /// Only nodes that can write run health checks.
  move_health_checks,
  /// A later registration replaces that of a node which is down, also if it was known first.
  replace_after_loss,
  /// Every node removes a client that has exceeded its `silence_limit`.
  limit_silence,
  /// A node reports the real time of the last message from a member.
  report_only_evidence,
  /// A registration gets a new version even if this node already has the same.
  version_each_registration,
  /// A restarted node doesn't vouch for the connections of its earlier run.
  tell_runs_apart,
  /// A node pushes nothing while it loads the cluster's data, or catches up after a pause.
  hold_pushes_while_behind,
  /// The loss of a list's last usable instance is only pushed if it lasts.
  delay_last_loss,
  /// Other nodes learn immediately that an instance is usable again.
  sync_recovery_immediately,
  /// The warm-up of a service lasts until a usable instance is back.
  await_usable_instance,
  /// Instances stay for a while if a proxy has closed their connections.
  outlast_proxies,
  /// A node that doesn't know which services it had waits for all.
  await_unknown_services,
  /// A deregistration also ends what the client has registered over an earlier connection.
  end_left_behind,
  /// A request to move names no node to a client that would try it for ever.
  leave_choice_of_node,
  /// A node with old data asks its clients to move.
  hand_over_clients,
};

/// Always true. Only the program with the tests replaces this function.
bool holds(distro_rule x);

} // namespace nacre
