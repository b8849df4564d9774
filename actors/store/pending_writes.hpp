#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "actors/base/ticket.hpp"
#include "protocol/time.hpp"
#include "protocol/wire/replicated_command.hpp"

namespace nacre {

/// Writes that were requested on this node and are not committed yet. Their requests go to the
/// leader, repeatedly if necessary: each takes effect only once.
class pending_writes {
public:
  /// Identifies a request in the whole cluster: its session and its number.
  using request_id = std::pair<std::uint64_t, std::uint64_t>;

  /// @param session a number that no other `store` uses, in this process run or another
  explicit pending_writes(std::uint64_t session = 0) : session_(session) {}

  bool is_full() const;
  std::size_t size() const { return writes_.size(); }
  std::size_t bytes() const { return bytes_; }

  /// A request with the next number. Only `add` uses this number up.
  replicated::request next_request() const;
  /// @param request what `next_request` returned, completed and encoded
  /// @param names_versions see `propose::names_versions`
  void add(std::string request, ticket_ptr answer, steady_time until, bool names_versions = false);
  /// Whether `x` is one of these writes, and was added with `names_versions`.
  bool names_versions(const replicated::request& x) const;

  /// Returns the requests that no leader has been sent yet.
  std::vector<std::string> take_new(steady_time now, std::uint64_t term);
  /// Whether the leader has missed a request that was sent at that time.
  using loss_test = std::function<bool(const std::string& request, steady_time sent)>;
  /// Returns the requests that the leader has missed, or that only an earlier leader has.
  std::vector<std::string> take_unconfirmed(steady_time now, std::uint64_t term,
                                            const loss_test& is_lost);

  /// Removes a committed write. @returns null if it was requested elsewhere or has expired
  ticket_ptr take_committed(const replicated::request& x);

  struct expired {
    ticket_ptr answer;
    /// A leader may have the request, so it can still take effect.
    bool was_sent;
  };
  std::vector<expired> take_expired(steady_time now);

  /// On the leader: requests of all nodes that are in its log but not applied yet, so that a
  /// repeated request isn't added twice.
  std::set<request_id> in_log;

private:
  struct write {
    ticket_ptr answer;
    steady_time until;
    /// As it will be stored in the log.
    std::string request;
    bool names_versions = false;
    steady_time sent = never;
    /// The term of the leader that it was sent to.
    std::uint64_t sent_in_term = 0;
  };

  std::uint64_t session_;
  std::uint64_t last_number_ = 0;
  /// By number.
  std::map<std::uint64_t, write> writes_;
  /// The total size of their requests.
  std::size_t bytes_ = 0;
  /// All writes up to this number have been sent at least once.
  std::uint64_t last_sent_ = 0;
};

} // namespace nacre
