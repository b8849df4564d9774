#pragma once

#include <string_view>

#include "actors/node_context.hpp"

/// Whether this node still waits for clients to register again after its start. Any thread.
namespace nacre {

/// The longest time that the node may still wait. 0 if it no longer does.
milliseconds warm_up_left(const node_context& node);

inline bool is_warming_up(const node_context& node) { return warm_up_left(node) > milliseconds(0); }

/// Whether the lists that callers have from before the start are better than this one, as long as
/// providers are returning. An instance that is offline or has weight 0 may be the first one back.
bool may_lack_instances(const service_view& x, std::string_view clusters = {});

/// Whether the node waits for the instances of this service in these clusters, because it remembers
/// the service, or doesn't know which ones it had.
/// @param service null if it doesn't exist
bool is_awaited(const node_context& node, const service_key_view& key, const service_view* service,
                std::string_view clusters = {});

/// The same for any service of a namespace, or with a name. Empty texts match all.
bool awaits_any(const node_context& node, std::string_view namespace_id, std::string_view name);

/// Whether the node doesn't know yet which services exist, as after a start with a new disk.
bool awaits_all(const node_context& node);

/// Whether clients from before this start may still return.
inline bool may_have_had_clients(const node_context& node) {
  return node.warm_up.is_restart || awaits_all(node);
}

/// Whether its data folder shows that there may be services from before this start.
bool awaits_earlier_run(const node_context& node);

} // namespace nacre
