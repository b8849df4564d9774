#pragma once

#include <expected>
#include <string>

#include "actors/ai/release_plan.hpp"
#include "http/server/api_call.hpp"

/// Parameters and answers that calls about MCP servers and agents have in common.
namespace nacre {

std::string ai_namespace(const http_call& c);

/// A parameter that contains a JSON object, with its fields in their order. Empty if it is missing.
/// Refuses other values.
std::string ai_json(const http_call& c, std::string_view name);

ai::author ai_author(const http_call& c);

/// Whether the name in a search may be only a part of the names.
bool is_partial_search(const http_call& c);

/// Answers with the page that the request asks for.
/// @param name_key the parameter with the name to search for
reply ai_page_reply(const http_call& c, std::string_view name_key,
                    std::expected<ai::page, ai::error> (*list)(node_context&,
                                                               const ai::page_query&));

/// The same for any items. @param read gets the offset and the limit
reply ai_page_reply(
  const http_call& c,
  const std::function<std::expected<ai::page, ai::error>(std::size_t, std::size_t)>& read);

reply ai_reply(const http_call& c, const std::expected<std::string, ai::error>& x);

/// The reply to a change: `ok`, or the result of its plan, as a string (`id`) or as raw JSON.
enum class ai_answer : std::uint8_t { ok, id, json };

/// Returns a function that answers the request later.
ai::release_done later_ai(const http_call& c, ai_answer form = ai_answer::ok);

} // namespace nacre
