#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <vector>

namespace nacre {

/// Chooses the buckets whose records two nodes compare. Most buckets differ only because a change
/// is on its way. With many records and changes, listing all of them would overload both nodes,
/// and delay the changes further.
class bucket_choice {
public:
  struct result {
    std::size_t differing = 0;
    /// Whether a bucket differs in the same way as last time.
    bool has_lasted = false;
    std::deque<std::uint32_t> to_list;
  };

  /// Chooses all buckets that differ in the same way as last time, and up to `others_max` other
  /// ones that differ. These take turns.
  /// @param mine, theirs the digests of all buckets
  result next(const std::vector<std::uint64_t>& mine, const std::vector<std::uint64_t>& theirs,
              std::size_t others_max);

private:
  /// For each bucket. A change that both nodes have leaves it as it is.
  std::vector<std::uint64_t> last_differences_;
  std::size_t next_turn_ = 0;
};

} // namespace nacre
