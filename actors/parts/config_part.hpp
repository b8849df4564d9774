#pragma once

#include <atomic>
#include <memory>

#include "actors/base/gauge.hpp"
#include "actors/base/refusal_counter.hpp"
#include "actors/interfaces.hpp"
#include "actors/runtime/cell.hpp"
#include "actors/tables/change_ranking.hpp"
#include "actors/tables/config_contents.hpp"
#include "actors/tables/config_table.hpp"
#include "actors/tables/poll_answer.hpp"
#include "containers/bounded_cache.hpp"
#include "protocol/ai/resource.hpp"
#include "protocol/log_limiter.hpp"

namespace nacre {

/// Configurations, and the clients that listen to them.
struct config_part {
  explicit config_part(std::size_t cache_bytes_max) : contents(cache_bytes_max) {}

  config_table table;
  config_contents contents;
  change_ranking changes;

  static constexpr std::size_t ai_cache_bytes_max = std::size_t{16} << 20;
  /// Details of MCP servers that SDKs poll, keyed by the query. Check that an entry is still valid
  /// before you use it.
  bounded_cache<poll_answer> mcp_answers{ai_cache_bytes_max};
  /// Names of imported MCP servers and agents, keyed by the md5 of their list of versions.
  bounded_cache<std::string> ai_names{ai_cache_bytes_max};
  /// Prompts, skills and AgentSpecs without their contents, by the md5 of their configuration.
  bounded_cache<ai::resource> ai_resources{ai_cache_bytes_max};
  /// Their outlines for lists, with the same keys. See `listed_resource`.
  bounded_cache<ai::resource> ai_outlines{ai_cache_bytes_max};

  /// Drafts, and the namespaces that require them. Never null. `state_publisher` replaces it.
  cell<std::shared_ptr<const review_state>> reviews{std::make_shared<const review_state>()};

  cell<config_listeners_actor> listeners;
  cell<draft_scheduler_actor> draft_scheduler;

  /// Clients that wait for a change over HTTP.
  gauge polls;
  /// Failed long polls whose error response is being delayed. `polls` includes them.
  std::atomic<std::size_t> delayed_errors{0};
  /// gRPC clients that listen.
  std::atomic<std::int64_t> clients{0};
  /// Notifications that clients have not confirmed yet.
  std::atomic<std::int64_t> pending_pushes{0};
  std::atomic<std::uint64_t> searches{0};
  /// See `config_archive::counted_bytes`.
  std::atomic<std::uint64_t> history_bytes{0};
  /// The most that the file system leaves for the history. Set before the actors start.
  std::uint64_t history_room = UINT64_MAX;
  /// The highest `config_state::last_number` that `store` has applied.
  std::atomic<std::uint64_t> last_change{0};

  /// Publishes whose content was broken, or could not be checked.
  struct {
    std::atomic<std::uint64_t> accepted{0};
    std::atomic<std::uint64_t> refused{0};
    std::atomic<std::uint64_t> unchecked{0};
    log_limiter logged;
  } syntax;

  struct {
    refusal_counter configs;
    refusal_counter polls;
    refusal_counter drafts;
    refusal_counter draft_bytes;
  } refused;
};

} // namespace nacre
