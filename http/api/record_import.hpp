#pragma once

#include <string>
#include <vector>

#include "actors/import/import_plan.hpp"

namespace nacre {

/// The request for an import. The fields are those of `audit_text`.
struct import_origin {
  std::string user;
  std::string address;
  /// The client's address as proxies report it, otherwise `address`.
  std::string client;
  std::string action;
};

/// Writes the result of an import to the audit log, and new rights also to the node's log. Records
/// nothing if all steps were kept or skipped. Any thread.
void record_import(const node_context& node, const import_origin& origin,
                   const std::vector<import_step>& steps);

} // namespace nacre
