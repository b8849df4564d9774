#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "actors/base/node_clock.hpp"
#include "actors/tables/repetition_filter.hpp"
#include "config/options.hpp"

namespace nacre {

class background_file;

/// The result of a call. It is `refused` if the caller may not do this or made a mistake, and
/// `failed` if the node could not do it.
enum class audit_result : std::uint8_t { ok, refused, failed };

std::string_view to_string(audit_result x);

/// Records changes with author, time and result, as one JSON object per line. The file `audit.log`
/// is in the data folder, with older files next to it. Anybody can cause refusals, so beyond their
/// share of it, they go to `audit.refused.log`, where they displace only each other. Any thread.
class audit_log {
public:
  /// The folder must exist when the first entry is added.
  audit_log(const std::filesystem::path& folder, const audit_options& opts,
            const node_clock& clock);
  /// Writes all entries.
  ~audit_log();

  /// Never waits for the disk. If entries can't be written, they get lost, and the node's log
  /// reports it. A call that fails repeatedly is written once.
  /// @param call from `audit_text`
  /// @param why the reason if the call was not done
  void add(std::string_view call, audit_result result, std::string_view why = {});

  /// Waits until all earlier entries are written, for at most a second per file.
  void flush() const;

  /// The newest first. Some may not exist yet.
  std::vector<std::filesystem::path> files() const;
  std::vector<std::filesystem::path> files_of_refusals() const;

private:
  /// The time of the next entry. Searches continue at a time, so two entries never have the same.
  std::int64_t next_ms() const;

  /// Counts the entry towards the share of refusals. Needs `lock_`.
  background_file& file_for(audit_result result, std::size_t bytes);

  const audit_options options_;
  const node_clock& clock_;
  const std::filesystem::path folder_;
  const std::unique_ptr<background_file> file_;
  /// Separate, so that strangers can't keep the failures of users out of the log.
  repetition_filter failures_of_users_{milliseconds(3'600'000)};
  repetition_filter failures_of_others_{milliseconds(3'600'000)};
  /// Keeps the entries in the order of their times.
  mutable std::mutex lock_;
  std::int64_t last_ms_ = 0;
  /// The bytes that refusals and failures may still add to `file_`.
  std::size_t share_left_;
  /// Null until it is needed, because it has a thread.
  std::unique_ptr<background_file> refusals_;
};

} // namespace nacre
