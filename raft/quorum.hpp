#pragma once

#include <algorithm>
#include <cstddef>

#include "raft/core.hpp"
#include "raft/rules.hpp"

namespace nacre::raft {

template <class Predicate>
bool core::is_quorum(Predicate holds_for) const {
  auto& members = log_.members();
  auto count = std::ranges::count_if(members.voters, holds_for);
  if (!holds(rule::count_voters_only))
    count += std::ranges::count_if(members.learners, holds_for);
  return static_cast<std::size_t>(count) > members.voters.size() / 2;
}

} // namespace nacre::raft
