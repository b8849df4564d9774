#pragma once

#include <deque>
#include <string>
#include <vector>

#include "actors/access/login_queue.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"

namespace nacre {

/// State of `access_keeper`: checks and hashes passwords.
struct access_keeper_state : actor_state {
  static constexpr const char* name = "access-keeper";
  /// Hashing a password takes long on purpose.
  static constexpr bool has_own_thread = true;

  explicit access_keeper_state(access_keeper_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(check_login& msg);
  void on(set_password& msg);
  void on(const users_changed& msg);
  void on(const check_passwords& msg);
  void on(const caf::tick_atom& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  /// Makes sure that `check_passwords` arrives. Only one is sent at a time, so that new requests
  /// are sorted in before the next check.
  void check_soon();
  void change_next_password();
  /// Removes the logins to check now.
  std::vector<check_login> take_logins(steady_time now);
  /// Empty for an unknown user.
  std::string hash_of(const std::string& user) const;
  /// @returns whether the login is answered, with the result of an earlier check
  bool answer_if_known(const check_login& x);
  /// Checks each on a thread of its own, and waits for all.
  void check(const std::vector<check_login>& all);
  /// @param hash that the password was compared with
  void finish_check(const check_login& x, const std::string& hash, bool is_right);
  void propose_token_key();

  access_keeper_actor::pointer self;
  node_context_ptr context;
  login_queue logins;
  /// New passwords to be hashed.
  std::deque<set_password> changes;
  bool is_checking = false;
  /// Until then, only one password is checked at a time.
  steady_time single_until{};
};

access_keeper_actor::behavior_type
access_keeper(access_keeper_actor::stateful_pointer<access_keeper_state> self,
              node_context_ptr context, start_info_ptr origin);

} // namespace nacre
