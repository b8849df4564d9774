#pragma once

#include <vector>

#include "actors/node_context.hpp"
#include "protocol/wire/cluster_message.hpp"

namespace nacre {

/// This node's records of a service. Any thread. Must not be called in a standalone node.
std::vector<instance_record> records_of_service(const node_context& context,
                                                const service_key_view& service, steady_time now);

/// Asks all other members for their records of the service. `answer` receives the differences as
/// JSON. Must not be called in a standalone node.
void survey_service(const node_context& context, const service_ref& service, ticket_ptr answer,
                    steady_time now);

} // namespace nacre
