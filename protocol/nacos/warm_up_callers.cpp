#include "protocol/nacos/warm_up_callers.hpp"

namespace nacre {

namespace {

constexpr list_caller over_http(std::string_view agent) { return {false, agent}; }
constexpr list_caller over_grpc(std::string_view agent) { return {true, agent}; }

/// These callers also get no push of a withheld list. Add a row only if the restart test shows that
/// the caller then keeps its list, starts, and finds a later provider.
constexpr warm_up_caller warm_up_callers[] = {
  {over_http("Nacos-Java-Client:v1."), substitute::error}, // also Node's SDK
  {over_http("Nacos-C-Client:v2.0.0 nacre-client/"), substitute::outdated_list},
  {over_grpc("Nacos-Java-Client"), substitute::unnamed_list, true},
  {over_grpc("Nacos-Go-Client"), substitute::outdated_list},
  {over_grpc("Nacos-Python-Client"), substitute::outdated_list},
  {over_grpc("Nacos-Rust-Client"), substitute::outdated_list},
  {over_grpc("Nacre-CPP-Client"), substitute::outdated_list},
};

} // namespace

const warm_up_caller* find_warm_up_caller(const list_caller& x) {
  for (auto& row : warm_up_callers)
    if (row.is.uses_grpc == x.uses_grpc && x.agent.starts_with(row.is.agent))
      return &row;
  return nullptr;
}

} // namespace nacre
