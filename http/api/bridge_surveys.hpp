#pragma once

#include "actors/node_context.hpp"

/// What operators ask about a Nacos cluster. These functions read it over HTTP, and complete the
/// ticket with JSON on any thread.
namespace nacre {

/// Calls `f` with each instance that this link has copied from Nacos, on any node.
void for_each_copy(const node_context& node, const bridge_link& link,
                   const std::function<void(const service_ref&, const instance&)>& f);

/// What a bridge would copy, and what is missing for it. Changes nothing.
void check_nacos(const node_context_ptr& node, const bridge_link& link, ticket_ptr answer);

/// The gRPC clients of Nacos, without bridges.
void list_nacos_clients(const node_context_ptr& node, const bridge_link& link, ticket_ptr answer);

/// Copies users with their passwords, roles and permissions.
/// @param link with the login of Nacos' administrator
/// @param by who requests it
void copy_nacos_users(const node_context_ptr& node, const bridge_link& link, std::string by,
                      ticket_ptr answer);

} // namespace nacre
