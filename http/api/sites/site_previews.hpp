#pragma once

#include <string>
#include <string_view>

#include "actors/node_context.hpp"

/// JSON previews of changes to the joined sites. Changes nothing. Any thread.
namespace nacre {

/// Reads all followed services of a site, and checks its user's permissions.
void preview_site(const node_context_ptr& node, followed_site site, ticket_ptr answer);

/// Visits all services. @param site may be `this_site`
std::string preview_evacuation(const node_context& node, std::string_view site);

} // namespace nacre
