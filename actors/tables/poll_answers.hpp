#pragma once

#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/runtime/clocks.hpp"
#include "actors/tables/service_view.hpp"

namespace nacre {

/// The details of an MCP server, and the data that they were rendered from.
struct poll_answer {
  std::string json;
  /// See `config_table::version`.
  std::uint64_t configs_version = 0;
  /// The view is null if the service didn't exist.
  std::vector<std::pair<service_ref, service_view_ptr>> services;
  steady_time expires{};
};

/// Answers that clients ask for again and again. Readers check whether they still apply. Any
/// thread.
class poll_answers {
public:
  /// Null if there is none.
  std::shared_ptr<const poll_answer> find(const std::string& query) const {
    std::lock_guard guard(lock_);
    auto found = answers_.find(query);
    return found == answers_.end() ? nullptr : found->second;
  }

  /// Drops all others if they take too much memory.
  void keep(const std::string& query, poll_answer x) {
    std::lock_guard guard(lock_);
    if (bytes_ > bytes_max) {
      answers_.clear();
      bytes_ = 0;
    }
    bytes_ += x.json.size();
    auto& known = answers_[query];
    if (known)
      bytes_ -= known->json.size();
    known = std::make_shared<const poll_answer>(std::move(x));
  }

private:
  static constexpr std::size_t bytes_max = std::size_t{16} << 20;

  mutable std::mutex lock_;
  std::unordered_map<std::string, std::shared_ptr<const poll_answer>> answers_;
  std::size_t bytes_ = 0;
};

} // namespace nacre
