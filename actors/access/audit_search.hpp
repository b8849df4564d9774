#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <limits>
#include <string>
#include <vector>

namespace nacre {

/// Which entries of the audit log to return. Empty texts match all.
struct audit_search {
  std::string user{};
  /// The peer, or the address that a proxy reported.
  std::string address{};
  /// A part of the action, for example a path.
  std::string action{};
  std::string result{};
  /// One of these must be a part of a value, in any case.
  std::vector<std::string> texts{};
  std::int64_t from_ms = 0;
  std::int64_t to_ms = std::numeric_limits<std::int64_t>::max();
  std::size_t limit = 100;
};

/// Reads the files of `audit_log` from the end. Stops after 32 MiB, so this takes less than a
/// second.
/// @param files the newest first
/// @param more_files a second sequence, whose entries are merged with those of the first
/// @returns `{"entries":[…],"continueTo":…}`, the newest entry first. Entries with the same time
/// stay together. If older ones were not searched, `continueTo` is the `to_ms` to find them with,
/// otherwise null
std::string search_audit(const std::vector<std::filesystem::path>& files,
                         const audit_search& wanted,
                         const std::vector<std::filesystem::path>& more_files = {});

} // namespace nacre
