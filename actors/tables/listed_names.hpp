#pragma once

#include <mutex>
#include <optional>
#include <string>
#include <unordered_map>

namespace nacre {

/// The names of MCP servers and agents that only their list of versions contains, by the md5 of
/// that list. A search would otherwise parse all these lists. Any thread.
class listed_names {
public:
  std::optional<std::string> find(const std::string& md5) const {
    std::lock_guard guard(lock_);
    auto found = names_.find(md5);
    return found == names_.end() ? std::nullopt : std::optional(found->second);
  }

  /// Drops all others if there are too many.
  void keep(const std::string& md5, const std::string& name) {
    std::lock_guard guard(lock_);
    if (names_.size() >= names_max)
      names_.clear();
    names_.emplace(md5, name);
  }

private:
  static constexpr std::size_t names_max = 50'000;

  mutable std::mutex lock_;
  std::unordered_map<std::string, std::string> names_;
};

} // namespace nacre
