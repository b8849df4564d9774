#pragma once

#include <functional>

#include "actors/node_context.hpp"
#include "protocol/wire/cluster_message.hpp"

namespace nacre {

/// Maximum number of rows per node. If there are more, the answer says that it is incomplete.
inline constexpr std::size_t subscriber_rows_max = 10'000;

/// Subscribers of this node only. Any thread.
subscriber_rows subscribers_here(const node_context& context, const subscriber_filter& wanted);

/// Writes the response. @param rows sorted @param incomplete nodes with missing rows
using render_subscribers = std::function<std::string(const std::vector<subscriber_row>& rows,
                                                     const std::vector<std::string>& incomplete)>;

/// Finds the subscribers of all nodes (Nacos `SubscribeManager`, aggregation). `answer` receives
/// the output of `render`. Must not be called in a standalone node.
void survey_subscribers(const node_context& context, subscriber_filter wanted,
                        render_subscribers render, ticket_ptr answer);

} // namespace nacre
