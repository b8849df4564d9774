#pragma once

#include <functional>
#include <string>
#include <vector>

#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"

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

/// Writes the fields of the conclusion from the answers of all nodes. Any thread.
using answer_joiner = std::function<void(json_writer&, const peer_answers&)>;

} // namespace nacre
