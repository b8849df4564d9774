#pragma once

#include <filesystem>

#include "actors/node/remembered_services.hpp"

namespace nacre {

/// Keeps the `remembered_services` over restarts, in the file `services` of the data folder.
class services_file {
public:
  /// Restores the services of the last run. Call it before the actors start.
  explicit services_file(node_context_ptr node);
  ~services_file() { save(); }
  services_file(const services_file&) = delete;
  services_file& operator=(const services_file&) = delete;

  /// After a restore, it means nothing that the folder's earlier node had no services.
  static void remove_if_empty(const std::filesystem::path& folder);

  /// Waits for the disk. One thread at a time.
  void save_if_due();

private:
  void save();

  const node_context_ptr node_;
  const std::filesystem::path file_;
  remembered_services services_;
  steady_time due_{};
  bool is_outdated_ = false;
  bool fails_ = false;
};

} // namespace nacre
