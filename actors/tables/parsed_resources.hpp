#pragma once

#include <memory>
#include <mutex>
#include <string>
#include <unordered_map>

#include "protocol/ai/resource.hpp"

namespace nacre {

/// Prompts, skills and AgentSpecs without their contents, by the md5 of their configuration. Each
/// poll of a client would otherwise parse one. Any thread.
class parsed_resources {
public:
  /// Null if there is none.
  std::shared_ptr<const ai::resource> find(const std::string& md5) const {
    std::lock_guard guard(lock_);
    auto found = all_.find(md5);
    return found == all_.end() ? nullptr : found->second;
  }

  /// Drops all others if they take too much memory.
  void keep(const config_version& of, std::shared_ptr<const ai::resource> x) {
    std::lock_guard guard(lock_);
    if (bytes_ > bytes_max) {
      all_.clear();
      bytes_ = 0;
    }
    if (all_.emplace(of.md5, std::move(x)).second)
      bytes_ += of.bytes + sizeof(ai::resource);
  }

private:
  static constexpr std::size_t bytes_max = std::size_t{16} << 20;

  mutable std::mutex lock_;
  std::unordered_map<std::string, std::shared_ptr<const ai::resource>> all_;
  std::size_t bytes_ = 0;
};

} // namespace nacre
