#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "actors/messages/access.hpp"
#include "protocol/time.hpp"

namespace nacre {

/// Decides whose password is checked next. A check takes long on purpose, and anybody can ask for
/// one. So client addresses take turns, as do the users of one address, and a user whose password
/// is wrong again and again has to wait. Logins with the same user and password count as one, whose
/// answer goes to all. One thread at a time.
class login_queue {
public:
  /// Adds a login. If there are too many, the last one of the address with the most is removed.
  /// @returns the removed login, which may be the new one
  std::optional<check_login> add(check_login x, steady_time now);

  /// Removes the login to check now. Nothing if there is none, or if all of them have to wait.
  /// @param beside are checked at the same time. Their users get no second attempt meanwhile
  std::optional<check_login> take(steady_time now, std::span<const check_login> beside = {});

  /// Removes the logins that have waited for so long that their clients give up.
  /// @returns their answers
  std::vector<ticket_ptr> take_expired(steady_time now);

  /// Remembers the result of a check.
  void note_result(const check_login& x, bool is_right, steady_time now);

  std::size_t size() const { return size_; }

private:
  class shared_answer;

  struct entry {
    /// Its answer is `all`.
    check_login what;
    std::shared_ptr<shared_answer> all;
    /// When the latest of them arrived.
    steady_time since;
    /// Users take turns: in each round, every user has one login.
    std::size_t round;
  };

  /// The logins from one address, ordered by `round`.
  struct lane {
    std::string address;
    std::deque<entry> entries;
  };

  struct failures {
    unsigned count = 0;
    steady_time last{};
  };

  std::list<lane>::iterator lane_of(const std::string& address);
  /// Adds `x` to an equal login. @returns false if none is waiting
  bool share(check_login& x, steady_time now);
  void insert(entry x);
  bool has_to_wait(const check_login& x, steady_time now) const;
  /// Addresses take turns.
  std::optional<check_login> take_first(const std::function<bool(const entry&)>& fits);
  /// Removes a check for which nobody waits. @returns false if there is none
  bool drop_abandoned();
  check_login remove_last_of_longest();

  /// The first one is next.
  std::list<lane> lanes_;
  std::size_t size_ = 0;
  /// By address and user. Unknown users count like others, so that nobody can find out who exists.
  std::map<std::pair<std::string, std::string>, failures> failures_;
};

} // namespace nacre
