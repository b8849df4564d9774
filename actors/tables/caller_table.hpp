#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <list>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "actors/tables/connection_login.hpp"
#include "protocol/access/caller_needs.hpp"
#include "protocol/time.hpp"

/// Records the callers of this node, with their logins and missing permissions. No decision about a
/// request depends on it.
namespace nacre {

enum class login_state : std::uint8_t { valid, none, invalid, unchecked };

/// The login of a request.
struct seen_login {
  login_state state = login_state::none;
  /// Null unless it is valid.
  const access_view::user* user = nullptr;
};

/// How a caller describes itself, in any bytes.
struct caller_names {
  std::string_view address;
  std::string_view app;
  std::string_view version;
};

/// Is called only if a record changes.
using name_source = std::function<caller_names()>;

struct caller_facts {
  // Short, and valid UTF-8:
  std::string address;
  std::string app;
  std::string version;
  login_state login = login_state::none;
  /// Only if the login is valid.
  login_facts user;
  caller_needs needs;
};

/// One caller. Copies are cheap, and don't change with it.
struct caller_record {
  /// Null before its first request.
  std::shared_ptr<const caller_facts> facts;
  /// The end of its latest request, which is in the future during a long poll.
  steady_time last = never;
  /// The same for requests with a need. Those of a connection last until it closes.
  steady_time last_need = never;

  /// Set `last` before.
  /// @param lacking what the login doesn't allow, or null
  /// @returns whether the facts have changed
  bool note(const seen_login& login, const access_request* lacking, const name_source& names);
  /// A further need of a request that was noted.
  bool note_need(const access_request& x);

  std::size_t bytes() const;
};

/// The record of an open gRPC connection. Thread-safe.
class connected_caller {
public:
  void note(const seen_login& login, const access_request* lacking, const name_source& names,
            steady_time now);
  void note_need(const access_request& x);

  caller_record get() const;
  void clear();

  /// The connection opened before the node recorded, or before its user lost a permission. So it
  /// may have needs that it won't repeat.
  std::atomic<bool> is_earlier{false};

private:
  mutable std::mutex lock_;
  caller_record record_;
};

/// The callers over HTTP, and connections that have closed. Thread-safe.
class caller_table {
public:
  static constexpr std::size_t callers_max = 20'000;
  static constexpr std::size_t bytes_max = 16 * 1024 * 1024;

  /// Over HTTP, a caller is an address with a login.
  static std::uint64_t key_of(std::string_view address, const seen_login& login);

  /// A node records while it has an administrator.
  void set_recording(bool x, steady_time now);
  bool is_recording() const { return complete_since_.load(std::memory_order_relaxed) != never; }
  /// No later request is missing. `never` while the node doesn't record.
  steady_time complete_since() const { return complete_since_; }

  /// @param until when the request ends at the latest
  void note(std::uint64_t key, const seen_login& login, const access_request* lacking,
            const name_source& names, steady_time until);
  /// A further permission that a noted request looks for, whether or not its login has it.
  /// @param any_suffices whether any permission in the namespace of `x` is enough
  void note_request(std::uint64_t key, const access_table& access, const access_request& x,
                    bool any_suffices = false);

  /// Takes over the record of a connection that ends.
  void adopt(connected_caller& x, std::string_view connection_id, steady_time now);

  /// These users have lost permissions, so their earlier requests may have unrecorded needs.
  void doubt(const std::set<std::string>& users);

  /// Those that have called since then.
  std::vector<caller_record> all(steady_time since) const;

private:
  struct row {
    std::uint64_t key = 0;
    caller_record record;
    std::size_t bytes = 0;
  };

  // The callers of these have locked the table.
  /// Adds the row if it is missing, and makes it the newest.
  row& renew(std::uint64_t key);
  /// The requests of this caller no longer count as recorded.
  void leave_out(const caller_record& x);
  /// Call this after its facts have changed. It may remove any row.
  void make_room_for(row& x);

  mutable std::mutex lock_;
  /// The oldest first.
  std::list<row> rows_;
  std::unordered_map<std::uint64_t, std::list<row>::iterator> by_key_;
  std::size_t bytes_ = 0;
  /// Is written with the lock.
  std::atomic<steady_time> complete_since_{never};
};

} // namespace nacre
