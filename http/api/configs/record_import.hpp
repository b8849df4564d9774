#pragma once

#include <string>
#include <vector>

#include "actors/access/audit_text.hpp"
#include "actors/import/import_plan.hpp"
#include "http/server/http_call.hpp"

namespace nacre {

/// The request for an import or a clone. The fields are those of `audit_text`.
struct import_origin {
  std::string user;
  std::string address;
  /// The client's address as proxies report it, otherwise `address`.
  std::string client;
  std::string action;
  audited_values parameters{};
};

/// Leaves the result of this call to `record_import`, because its status doesn't show it.
import_origin take_over_audit(http_call& c);

/// Writes the result of an import to the audit log, and new rights also to the node's log. Records
/// nothing if all steps were kept or skipped. Any thread.
void record_import(const node_context& node, const import_origin& origin,
                   const std::vector<import_step>& steps);

} // namespace nacre
