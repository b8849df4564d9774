#pragma once

#include <optional>
#include <string>

#include "actors/ai/mcp_storage.hpp"

namespace nacre::ai {

/// The specification of one version of an MCP server: its released fields and its stored JSON.
class mcp_specification {
public:
  /// @param x must outlive this object
  explicit mcp_specification(const mcp_release& x);

  /// Why the release is incomplete or invalid.
  error check(const node_context& node) const;

  /// The address that the release itself contains.
  std::optional<instance> direct_address() const;
  /// The service that the release names for its addresses. Null if it leaves that to the registry.
  service_ref named_service(const std::string& space) const;
  bool is_stdio() const { return has_type(server()["protocol"], "stdio"); }
  bool asks_to_be_latest() const;

  /// @param service that of the addresses. Null for `stdio`
  /// @param kept the `serviceRef` of the replaced version, if the release names no endpoint
  std::string server_json(const server_record& of, const service_ref& service,
                          const json_value& kept, const std::string& now) const;
  /// Empty if the version has no tools.
  std::string tools_json() const;

  std::string name;
  std::string version;
  /// Empty if the release has none.
  std::string id;

private:
  json_value server() const { return server_.root(); }
  json_value endpoint_type() const { return endpoint_.root()["type"]; }
  json_value endpoint_data() const { return endpoint_.root()["data"]; }
  error check_endpoint(const node_context& node) const;
  std::string remote_json(const service_ref& service, const json_value& kept) const;

  const mcp_release& release_;
  const typed_json typed_server_, typed_tools_;
  const json_document server_;
  const json_document endpoint_;
};

} // namespace nacre::ai
