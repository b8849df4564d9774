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

/// Compares a group with the new home, or with the present one if the home moves here.
void preview_home(const node_context_ptr& node, const config_group& group, const std::string& home,
                  ticket_ptr answer);

} // namespace nacre
