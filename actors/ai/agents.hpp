#pragma once

#include <expected>
#include <string>

#include "actors/ai/agent_card.hpp"
#include "actors/ai/release_plan.hpp"

/// The registry of A2A agents (Nacos `ai.service.a2a`). Any thread.
namespace nacre::ai {

struct agent_name {
  std::string namespace_id;
  std::string name;
};

struct agent_query {
  agent_name agent;
  /// Empty for the latest.
  std::string version = {};
  /// `URL` returns the card as it was released, and `SERVICE` the registered addresses. Empty: as
  /// the version was released.
  std::string registration_type = {};
  /// Chooses among several addresses, always the same one for a client.
  std::size_t choice = 0;
  bool for_sdk = false;
  patience waits = patience::disk;
};

/// The card of a version as JSON, or why there is none.
std::expected<std::string, error> describe_agent(node_context& node, const agent_query& x);

struct agent_release {
  enum class kind : std::uint8_t { release, create, update };

  kind what = kind::release;
  std::string namespace_id;
  /// JSON
  std::string card;
  /// `URL`, `SERVICE`, or empty for that of the replaced version or the latest one.
  std::string registration_type = {};
  /// Used for a new agent without a type.
  std::string usual_type = "SERVICE";
  bool becomes_latest = false;
  author by = {};
};
void store_agent(const node_context_ptr& node, agent_release x, release_done done);

/// Removes one version, or the whole agent if `version` is empty.
void remove_agent(const node_context_ptr& node, const agent_name& agent, const std::string& version,
                  const author& by, release_done done);

/// The service where the addresses of a version are registered.
service_ref service_of_agent(const node_context& node, const agent_name& agent,
                             std::string_view version);

std::expected<page, error> list_agents(node_context& node, const page_query& x);

/// JSON array of an agent's versions, or why there are none.
std::expected<std::string, error> versions_of_agent(node_context& node, const agent_name& agent);

} // namespace nacre::ai
