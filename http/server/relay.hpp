#pragma once

#include <optional>

#include "actors/surveys/read_survey.hpp"
#include "http/server/http_call.hpp"
#include "http/server/peer_answer.hpp"

/// Calls of the admin API that another node answers, or all nodes.
namespace nacre {

/// Whether the parameter `node` of a call names another node, or `all`.
bool names_other_node(const http_call& c);

/// Asks these nodes. The caller must have passed the access check.
std::optional<reply> relay(http_call& c);

/// The same for a node that the handler chooses.
std::optional<reply> relay(http_call& c, std::string_view node);

/// Sends the request to all nodes, also to this one.
/// @param at_end receives their answers, on any thread
void ask_all_nodes(http_call& c, std::function<void(std::vector<node_answer>)> at_end);

/// The same for an `at_end` that reads the answers. It runs in a queue, because the last answer may
/// arrive in the actor of a peer.
/// @param path another read to send, without parameters. Empty for the request itself
/// @param answer gets the error if the queue is full
void ask_all_in_queue(http_call& c, std::string_view path, const ticket_ptr& answer,
                      std::function<void(const std::vector<node_answer>&)> at_end);

/// Writes the fields of `join`, and `missingNodes`.
void join_answers(json_writer& out, const std::vector<node_answer>& nodes,
                  const answer_joiner& join);

/// Lets a node answer the calls that others relay to it. `routes` must exist until the node's
/// actors have stopped.
void answer_other_nodes(node_context& node, const router& routes);

} // namespace nacre
