#include "actors/tables/change_ranking.hpp"

#include <algorithm>

namespace nacre {

void change_ranking::add(const std::string& name, std::uint64_t changes) {
  auto by_changes = [](auto& a, auto& b) { return a.second < b.second; };
  std::lock_guard guard(lock_);
  names_[name] = changes;
  if (names_.size() > size_max)
    names_.erase(std::ranges::min_element(names_, by_changes));
  if (names_.size() == size_max)
    lowest_ = std::ranges::min_element(names_, by_changes)->second;
}

std::map<std::string, std::uint64_t> change_ranking::all() const {
  std::lock_guard guard(lock_);
  return names_;
}

} // namespace nacre
