#pragma once

#include <optional>
#include <string>

#include "actors/import/first_importer.hpp"

namespace nacre {

/// The import at the first start: its files, and the mark in the data folder. Main thread only.
class first_start {
public:
  /// Call this before the actors start.
  /// @param is_new whether the store has never belonged to a group
  /// @param admin_password of the first administrator, or empty
  first_start(node_context_ptr node, bool is_new, const std::string& admin_password);

  /// Call this repeatedly. @throws std::runtime_error if the import has failed
  void update();

  /// Whether this node is about to import, or to find out that it doesn't have to.
  bool is_working() const { return importer_ && node_->store.awaits_import(); }

private:
  const node_context_ptr node_;
  /// Says that the store was created by a start that had something to import. It is written before
  /// the group exists, so the import is not forgotten if all nodes fail before it has recorded it.
  const std::filesystem::path mark_;
  bool has_mark_ = false;
  std::optional<first_importer> importer_;
};

} // namespace nacre
