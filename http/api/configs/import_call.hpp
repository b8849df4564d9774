#pragma once

#include <functional>

#include "actors/import/import_plan.hpp"
#include "http/server/http_call.hpp"

/// What the calls that carry out a plan of steps have in common.
namespace nacre {

inline constexpr auto use_the_command =
  ". Use the command nacre import, which reads the file itself";

/// Valid as long as the request.
import_terms terms_of(http_call& c);

/// Answers with the plan for a preview. Otherwise, carries it out, unless it has changed since
/// then.
std::optional<reply> answer_import(http_call& c, import_set set,
                                   const std::function<std::vector<import_step>(import_set)>& plan);

} // namespace nacre
