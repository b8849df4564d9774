#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/tables/address_budget.hpp"
#include "http/server/internal_read.hpp"

namespace nacre {

class router;

/// A read that a page repeats.
struct live_part {
  internal_request read;
  /// Callers with the same text get the same answer.
  std::string audience;
};

/// What a page knows: when it got its last answer, and the hash of each part.
struct live_revision {
  std::int64_t at_ms = 0;
  std::vector<std::string> hashes;

  /// Nothing if the text is not a revision of this many parts.
  static std::optional<live_revision> parse(std::string_view text, std::size_t parts);
  std::string text() const;
};

/// A request that waits until one of its parts changes.
struct live_request {
  std::vector<live_part> parts;
  /// Nothing: the page wants all parts.
  std::optional<live_revision> known;
  std::shared_ptr<reply_sink> sink;
  ticket_ptr answer;
};

/// Answers the requests of pages that follow a node. Reads each part once for all pages that show
/// the same, and so rarely that it costs little. No thread waits, and without pages, there is
/// nothing to do. Any thread.
class live_reads : public std::enable_shared_from_this<live_reads> {
public:
  /// Maximum number of requests that wait. Further ones are refused.
  static constexpr std::size_t waiting_max = 500;
  static constexpr std::size_t parts_per_request_max = 16;

  explicit live_reads(node_context_ptr node);
  ~live_reads();

  /// @param routes reads the parts. Always the same one, which must exist as long as this object
  void follow(const router& routes, live_request x);

private:
  struct part;
  struct page;
  struct page_answer;
  struct due_read;

  /// @returns false if too many requests are waiting
  bool add(const router& routes, live_request& x);
  /// Answers the pages that are ready, and reads the parts that are due.
  /// @param at_tick also answers without parts that are being read
  void advance(bool at_tick);
  std::list<page_answer> take_ready(bool at_tick);
  std::vector<due_read> take_due();
  bool is_ready(const page& x, steady_time now, bool at_tick) const;
  page_answer answer_for(page& x, steady_time now) const;
  void read(due_read x);
  /// @param x null if no page shows the part any more
  /// @param address of the client for whom it was read
  void take(const std::shared_ptr<part>& x, const read_answer& answer, milliseconds work,
            const std::string& address);
  /// Calls `on_tick` soon if there is something to do.
  void arm();
  void on_tick(const outcome& waited);

  const node_context_ptr node_;
  /// The memory of the answers.
  address_budget texts_;
  refusal_counter refused_;
  std::mutex lock_;
  // Protected by the lock:
  const router* routes_ = nullptr;
  /// By audience, path and query.
  std::map<std::string, std::shared_ptr<part>> parts_;
  std::list<page> pages_;
  /// Reads without an answer.
  std::size_t reading_ = 0;
  /// A thread is in `advance`, and whether it has to start again.
  bool is_advancing_ = false;
  bool has_more_ = false;
  bool is_armed_ = false;
};

} // namespace nacre
