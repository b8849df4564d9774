#pragma once

#include <filesystem>
#include <string_view>

#include "actors/node_context.hpp"

namespace nacre {

/// Whether `code` proves that the caller can read this node's data folder, and so may create the
/// first administrator. The local credential proves it too, even while authentication is off. Takes
/// the same time for each wrong code. Any thread.
bool first_admin_code_matches(const node_context& node, std::string_view code);

/// The file with that code. It exists while authentication is on and there is no administrator. One
/// thread at a time.
class first_admin_file {
public:
  first_admin_file(node_context_ptr node, std::filesystem::path file)
    : node_(std::move(node)), file_(std::move(file)) {}

  /// Creates or removes the file if necessary. Call this repeatedly: any node may create the
  /// administrator.
  void update();

  /// Whether the file exists if it has to, or can't be written.
  bool is_settled() const { return is_settled_; }

private:
  void create();
  void remove();

  const node_context_ptr node_;
  const std::filesystem::path file_;
  /// Also at the start, because an earlier run may have left a file.
  bool may_exist_ = true;
  bool can_write_ = true;
  bool is_settled_ = false;
};

} // namespace nacre
