#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/node_context.hpp"
#include "protocol/text/json_reader.hpp"

namespace nacre {

/// Sends a request to all servers of a site at once. Any thread.
/// @param done gets for each server its JSON, or `ec::unavailable` with the problem
void ask_servers(const node_context_ptr& node, const followed_site& site, const std::string& target,
                 std::function<void(const std::vector<outcome>&)> done);

/// The first JSON among the results of `ask_servers`, or an error with all problems.
outcome first_answer(const std::vector<outcome>& all);

/// Asks one site, or proposes what it has read. Does one thing at a time, and chooses the server.
/// Part of an actor, which passes its messages on to `take`.
class site_client {
public:
  /// Uses an answer. @returns why it is invalid, or an empty text
  using reader = std::function<std::string(const json_value&)>;

  /// @param number distinguishes the clients of `owner`, also from those that it has destroyed
  site_client(node_context_ptr node, followed_site site, site_reader_actor::pointer owner,
              std::uint64_t number);

  /// When the next request may be sent. Nothing while one is under way.
  std::optional<steady_time> due() const;
  bool is_due(steady_time now) const { return due() && *due() <= now; }
  void pause(milliseconds span);

  void get(std::string target, reader use);
  void propose(std::vector<replicated::command> all, std::function<void(const outcome&)> done);
  /// Starts a request that doesn't go to the site.
  /// @returns the function that gets its response, on any thread
  std::function<void(server_response)> expect(std::function<void(const server_response&)> use);

  /// Messages for other clients are ignored.
  void take(const site_answered& msg);
  void take(const site_changes_finished& msg);

  const followed_site& site() const { return site_; }
  /// When the last request was sent.
  steady_time asked_at() const { return asked_at_; }
  /// The server that has answered last. Empty if none has.
  std::string server() const { return good_ ? site_.servers[*good_] : std::string(); }
  /// The requests that have failed since the last answer.
  std::size_t failures() const { return failures_; }
  /// Why the last of them has failed.
  const std::string& problem() const { return problem_; }
  std::uint64_t take_received_bytes() { return std::exchange(received_bytes_, 0); }

private:
  std::size_t next_server();
  void finish(std::size_t server, const server_response& x, const reader& use);

  const node_context_ptr node_;
  const followed_site site_;
  const site_reader_actor::pointer owner_;
  const std::uint64_t number_;
  const std::shared_ptr<site_link> link_;
  // One of these is set while something is under way:
  std::function<void(const server_response&)> on_response_;
  std::function<void(const outcome&)> on_result_;
  steady_time due_ = never;
  steady_time asked_at_ = never;
  std::optional<std::size_t> good_;
  /// The last server that was tried besides `good_`.
  std::size_t other_;
  std::size_t failures_ = 0;
  std::string problem_;
  std::uint64_t received_bytes_ = 0;
};

} // namespace nacre
