#include "actors/store/config_writes.hpp"

#include <algorithm>
#include <utility>

namespace nacre {

void config_writes::add(configs::effect x) {
  waiting_bytes_ += x.content ? x.content->size() : 0;
  waiting_.push_back(std::move(x));
}

write_configs config_writes::take() {
  if (waiting_.empty())
    return {};
  waiting_bytes_ = 0;
  auto changes = std::make_shared<const std::vector<configs::effect>>(std::exchange(waiting_, {}));
  return unconfirmed_.emplace_back(write_configs{++last_batch_, std::move(changes)});
}

config_changes_ptr config_writes::confirm(std::uint64_t batch) {
  auto found = std::ranges::find_if(unconfirmed_, [&](auto& x) { return x.batch == batch; });
  if (found == unconfirmed_.end())
    return nullptr;
  auto changes = std::move(found->changes);
  unconfirmed_.erase(found);
  return changes;
}

} // namespace nacre
