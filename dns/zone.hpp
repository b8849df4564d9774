#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "actors/node_context.hpp"

namespace nacre {

/// The sender of a query, and its transport.
struct dns_client {
  ip_address address{};
  bool uses_tcp = false;
  /// Selects the first record of a list.
  std::uint32_t random = 0;
};

/// Answers a DNS query from the views of the services. Any thread.
/// @returns false if the message gets no response
bool answer_dns_query(node_context& node, std::string_view message, const dns_client& client,
                      std::string& response);

} // namespace nacre
