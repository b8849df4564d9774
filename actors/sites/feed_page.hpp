#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/node_context.hpp"
#include "protocol/sites/service_feed.hpp"

/// The answers with lists of instances. A node keeps nothing about who asks. Any thread.
namespace nacre {

/// The id of this site's Raft group. Empty until the node has joined one.
std::string store_id(const node_context& node);

/// Whether no service has changed since the cursor, so that `feed_page` is fast.
bool is_up_to_date(const node_context& node, const std::optional<feed_cursor>& cursor);

/// The lists of this site that have changed since the cursor, for another site.
std::string feed_page(const node_context& node, const std::vector<watch_pattern>& patterns,
                      const std::optional<feed_cursor>& cursor);

inline constexpr std::string_view held_lists_path = "/nacre/admin/sites/lists";

/// The lists that this node has of a followed site, for a node of this site that can't reach it.
/// @param cursor that of the previous page, or empty
std::string held_page(const node_context& node, std::string_view site, std::string_view cursor);

} // namespace nacre
