#pragma once

#include <functional>
#include <string>

#include "actors/ai/ai_store.hpp"

namespace nacre::ai {

/// One attempt to change an MCP server or an agent: what it has read, and what it changes if all of
/// that is still the same. One thread at a time.
class release_plan {
public:
  release_plan(node_context& context, const author& changed_by) : node(context), by(changed_by) {}

  /// Null if the configuration doesn't exist, or is no JSON object.
  /// @throws missing_content
  stored_object_ptr read(const config_key& key);
  /// The same without the content. Null if the configuration doesn't exist.
  config_entry_ptr find(const config_key& key);

  /// @param name of the server or the agent
  configs::publish& publish(config_key key, std::string json, const std::string& name,
                            std::string tags);
  void remove(config_key key);

  node_context& node;
  const author& by;
  replicated::change_release change;
  /// A text for the caller, such as the id of the server.
  std::string id;
  /// An SDK releases a version that exists, as it does at each start. This changes nothing, and is
  /// answered immediately: without a majority, the SDK would time out before the node does.
  bool is_repeated = false;
  /// Otherwise, only those with the status 404 or 409 do.
  bool refusals_depend_on_state = false;
  /// The change is checked, but not made.
  bool is_trial = false;
  /// The change has passed the review of its resource, so its parts need no drafts.
  bool is_reviewed = false;
  /// The answer after the change, if that only records a request.
  error postponed;
};

/// Fills the plan, or returns or throws a refusal. Runs again if another change gets in between.
using planner = std::function<error(release_plan&)>;
using release_done = std::function<void(const error&, const std::string& id)>;

/// @param done is called once, on any thread
void carry_out(const node_context_ptr& node, author by, planner plan, release_done done);

} // namespace nacre::ai
