#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "http/server/http_request.hpp"
#include "http/server/reply.hpp"

/// Rules for requests that browsers send for web pages. A browser can reach ports that are closed
/// to the author of the page, so a page from elsewhere may not change anything. Other programs send
/// none of the headers that these functions read.
namespace nacre {

/// The entry of `allowed`, a list with commas, that is the origin of the page. Empty if there is
/// none.
std::string_view allowed_origin_of(const http_request& x, std::string_view allowed);

/// Whether a request may come from another machine, although this one has sent it: through a proxy,
/// or from a page whose domain leads here (DNS rebinding).
bool may_be_from_elsewhere(const http_request& x, std::string_view allowed);

/// Refuses a change by a page from another origin. Call this for every request that changes
/// something.
std::optional<reply> refuse_foreign_page(const http_request& x, std::string_view allowed);

/// Answers the question whether a page on an allowed origin may send a request (CORS preflight).
std::optional<reply> answer_preflight(const http_request& x, std::string_view allowed);

/// The header lines that let a page on `origin` read a response.
std::string readable_by(std::string_view origin);

} // namespace nacre
