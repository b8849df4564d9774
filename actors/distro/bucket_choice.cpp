#include "actors/distro/bucket_choice.hpp"

#include <utility>

namespace nacre {

bucket_choice::result bucket_choice::next(const std::vector<std::uint64_t>& mine,
                                          const std::vector<std::uint64_t>& theirs,
                                          std::size_t others_max) {
  last_differences_.resize(mine.size());
  result chosen;
  for (std::size_t first = next_turn_, step = 0; step < mine.size(); ++step) {
    auto i = (first + step) % mine.size();
    auto difference = mine[i] ^ theirs[i];
    bool is_lasting = std::exchange(last_differences_[i], difference) == difference;
    if (difference == 0)
      continue;
    ++chosen.differing;
    chosen.has_lasted |= is_lasting;
    if (!is_lasting) {
      if (others_max == 0)
        continue;
      if (--others_max == 0)
        next_turn_ = i + 1;
    }
    chosen.to_list.push_back(static_cast<std::uint32_t>(i));
  }
  return chosen;
}

} // namespace nacre
