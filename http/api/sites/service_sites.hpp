#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "actors/node_context.hpp"
#include "protocol/text/json_writer.hpp"

/// Shows operators a service's instances at other sites.
namespace nacre {

/// Writes the field `sites`: which sites callers get, and why. It is null if no other site has the
/// service.
/// @param address only this foreign instance, as `ip` or `ip:port`. Empty: all
void write_sites(json_writer& out, const node_context& node, const service_view& service,
                 std::string_view address = {});

/// The sites that are followed for this service, but whose lists this node has never loaded.
std::vector<std::string> unloaded_sites(const node_context& node, const service_key_view& service);

/// The first followed site that has this instance of the service. Empty if there is none.
std::string site_with_instance(const service_view& service, std::string_view address);

} // namespace nacre
