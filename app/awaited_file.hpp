#pragma once

#include <filesystem>

#include "actors/node_context.hpp"

namespace nacre {

/// Keeps `store_view::awaited` over restarts, in the file `members-with-data` of the data folder.
/// The file exists only while the node waits for a member.
class awaited_file {
public:
  /// Restores the members of the last run. Call it before the actors start.
  explicit awaited_file(node_context_ptr node);
  ~awaited_file() { save(); }
  awaited_file(const awaited_file&) = delete;
  awaited_file& operator=(const awaited_file&) = delete;

  /// Waits for the disk if the members have changed. One thread at a time.
  void save();

private:
  const node_context_ptr node_;
  const std::filesystem::path file_;
  data_holders saved_;
  bool fails_ = false;
};

} // namespace nacre
