#pragma once

#include <filesystem>
#include <string_view>

#include "actors/node_context.hpp"

namespace nacre {

/// Whether `code` proves that the caller can read this node's data folder, and so may create the
/// first administrator. The local credential proves it too, even while authentication is off. Takes
/// the same time for each wrong code. Any thread.
bool first_admin_code_matches(const node_context& node, std::string_view code);

/// The password that the options give the first administrator. Empty if there is none.
/// @throws config_error if it is invalid, or its file can't be read
std::string first_admin_password(const access_options& options);

/// Whether this node is about to create the administrator with that password. Any thread.
bool awaits_first_admin(const node_context& node);

/// Acts while there is no administrator. Creates one if the options have a password. Otherwise,
/// keeps the file with that code, if authentication is on. One thread at a time.
class first_admin {
public:
  first_admin(node_context_ptr node, std::filesystem::path file)
    : node_(std::move(node)),
      file_(std::move(file)),
      password_(first_admin_password(node_->options.access)) {}

  const std::string& password() const { return password_; }

  /// Call this repeatedly: any node may create the administrator.
  void update();

  /// Whether the administrator or the file exists if it has to, or can't be created at present.
  bool is_settled() const { return is_settled_; }

private:
  void propose();
  void create_file();
  void remove_file();

  const node_context_ptr node_;
  const std::filesystem::path file_;
  const std::string password_;
  const steady_time started_ = node_->clock.steady();
  steady_time proposed_ = never;
  /// When this node first served without the administrator that it has to create.
  steady_time missed_ = never;
  /// Also at the start, because an earlier run may have left a file.
  bool may_exist_ = true;
  bool can_write_ = true;
  bool is_settled_ = false;
};

} // namespace nacre
