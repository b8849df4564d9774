#pragma once

namespace nacre {

/// The result codes of v2 and v3 that this node uses (Nacos `ErrorCode`).
enum class result_code : int {
  success = 0,
  parameter_missing = 10000,
  access_denied = 10001,
  parameter_validate_error = 20002,
  resource_not_found = 20004,
  resource_conflict = 20005,
  weight_error = 21001,
  metadata_illegal = 21002,
  instance_not_found = 21003,
  instance_error = 21004,
  selector_error = 21006,
  service_already_exists = 21007,
  service_not_exist = 21008,
  service_delete_failure = 21009,
  illegal_namespace = 22000,
  namespace_not_exist = 22001,
  namespace_already_exist = 22002,
  illegal_state = 23000,
  server_error = 30000,
  mcp_server_not_found = 50000,
  mcp_version_not_found = 50001,
  mcp_version_exists = 50002,
  mcp_endpoint_service_not_found = 50003,
  agent_not_found = 50100,
  agent_version_not_found = 50101,
  unreadable_data = 100004,
};

} // namespace nacre
