#pragma once

#include <string_view>

/// Queries that must not fail, because a Dubbo application would not start. Pure, any thread.
namespace nacre {

/// Dubbo tests each connection with a query for a service that never exists.
inline bool is_connection_test_of_dubbo(std::string_view service) {
  return service == "Dubbo-Nacos-Test";
}

/// It also queries its providers before it subscribes to them.
inline bool is_query_of_starting_dubbo(std::string_view service) {
  return is_connection_test_of_dubbo(service) || service.starts_with("providers:");
}

} // namespace nacre
