#pragma once

#include <string>

#include "actors/access/login_queue.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/runtime/alarm.hpp"

namespace nacre {

/// State of `ldap_keeper`: asks LDAP servers about passwords. Its queue is not that of local users,
/// so these never wait for a server.
struct ldap_keeper_state : actor_state {
  static constexpr const char* name = "ldap-keeper";

  explicit ldap_keeper_state(ldap_keeper_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(check_login& msg);
  void on(ldap_answered& msg);
  void on(const ldap_checked& msg);
  void on(const timer_fired& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  /// Sends as many waiting logins as the servers may get at a time, or a check if one is due.
  void ask_servers();
  void check_servers();
  /// Reports whether the servers work, and plans the next check.
  void note_state(const ldap_answer& answer);
  void note_ambiguous_groups(const ldap_answer& answer);
  /// @returns the identity of the user, or an empty text if the login is refused
  std::string identity_of(const check_login& login, const ldap_answer& answer) const;

  ldap_keeper_actor::pointer self;
  node_context_ptr context;
  login_queue logins;
  std::size_t running = 0;
  alarm retry;
  steady_time next_check = never;
  /// Why the last request failed, or empty.
  std::string problem;
};

ldap_keeper_actor::behavior_type
ldap_keeper(ldap_keeper_actor::stateful_pointer<ldap_keeper_state> self, node_context_ptr context,
            start_info_ptr origin);

} // namespace nacre
