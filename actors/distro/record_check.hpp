#pragma once

#include <cstddef>

#include "actors/node_context.hpp"

namespace nacre {

/// Walks through all records of this node, again and again. It finds those that callers don't get
/// as they should, and those whose time is up although no node has ended them. It only reads: the
/// owner of a record decides, as a change may just be on its way. It looks up a list only if the
/// `publication_sums` of records and lists differ.
class record_check {
public:
  /// Checks the records that are due in this time. A pass takes `verify_interval`, or longer if
  /// there are many.
  void step(const node_context& node, milliseconds elapsed);

private:
  std::size_t bucket_ = 0;
};

} // namespace nacre
