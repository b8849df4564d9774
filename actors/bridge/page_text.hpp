#pragma once

#include <string>

#include "actors/base/nacos_network.hpp"
#include "protocol/model/metadata.hpp"
#include "protocol/text/json_reader.hpp"

/// Texts in the answers of Nacos' HTTP API.
namespace nacre {

/// The metadata of a service, a cluster or an instance.
inline metadata_map metadata_in(const json_value& x) {
  return make_metadata(metadata_of(x["metadata"]).value_or(metadata_map()));
}

/// The result in an answer. Newer calls put it into `data`.
inline json_value result_in(const json_value& root) {
  return root["data"].is_object() ? root["data"] : root;
}

/// Why a request has failed, with its path, so that operators see which permission is missing.
/// Empty if it has succeeded.
inline std::string failure_of(const nacos_page& x) {
  if (!x.problem.empty())
    return x.problem;
  if (x.status == 401 || x.status == 403)
    return x.path + " is refused: the user lacks a permission in Nacos";
  return x.status == 200 ? "" : x.path + " returned status " + std::to_string(x.status);
}

/// For a page that a proxy or another program has sent with the status 200.
inline std::string unreadable_text(const nacos_page& x) {
  return x.path + " returned something else than Nacos does";
}

} // namespace nacre
