#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "http/server/http_call.hpp"
#include "protocol/text/json_reader.hpp"

namespace nacre {

/// The JSON with which another node has answered.
struct peer_answer {
  std::string node;
  json_value json;
};

struct peer_answers {
  struct missing_answer {
    std::string node;
    std::string why;
  };

  std::vector<peer_answer> answered;
  /// Without the members whose release can't answer.
  std::vector<missing_answer> missing;
};

/// Returns the JSON for the caller. Any thread, after the handler has returned.
using answer_merger = std::function<std::string(const peer_answers&)>;

/// For reads that speak for the whole cluster: also asks the other running nodes, without
/// parameters. Asks none if the caller has named a node.
std::optional<reply> merge_with_peers(const http_call& c, answer_merger merge);

} // namespace nacre
