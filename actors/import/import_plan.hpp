#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/node_context.hpp"
#include "protocol/import/import_set.hpp"

/// Compares an import with the data of this node, and checks it like single requests. Any thread.
namespace nacre {

struct import_terms {
  /// Replace configurations and namespaces that differ.
  bool overwrites = false;
  /// Accepts what a publish only accepts with `force`.
  bool is_forced = false;
  /// Also refuses a broken content that replaces no valid one.
  bool refuses_broken = false;
  bool may_add_namespaces = true;
  bool may_add_users = true;
  std::function<bool(const config_key&)> may_write = [](const config_key&) { return true; };
  /// Otherwise, the step reveals nothing about the present content.
  std::function<bool(const config_key&)> may_read = [](const config_key&) { return true; };
  /// The author, their address, and both as in `propose`.
  std::string user{};
  std::string ip{};
  std::string by{};
  /// The command that makes a change of a configuration.
  std::function<replicated::command(proposal)> command_for = [](proposal x) {
    return replicated::change_config{as_config_change(std::move(x))};
  };
};

struct import_step {
  enum class action : std::uint8_t {
    add,
    replace,
    /// The node has the same.
    keep,
    /// The node has something else, which stays.
    skip,
    refuse,
    /// One of its changes was tried without success. Never in a plan.
    fail,
    /// Only for a folder.
    remove,
  };

  /// `namespace`, `configuration`, `draft`, `user`, `role` or `permission`.
  std::string_view kind;
  std::string name;
  /// The namespace of a configuration, the user of a role, or the role of a permission.
  std::string of{};
  action what = action::keep;
  /// For `skip`, `refuse` and `fail`, or a warning.
  std::string reason{};
  /// For `add`, `replace` and `remove`, in the order in which they are needed.
  std::vector<replicated::command> changes{};
  /// For configurations.
  config_key key{};
  /// The md5 of the version that the node has, or its number if the caller may not read it.
  std::string replaced_version{};
};

/// Checks a change like a request, and adds it to the step, or refuses that.
void add_checked(node_context& node, const import_terms& terms, import_step& step,
                 import_step::action what, replicated::command change);

/// An estimate of the memory for the steps of `set` and for their JSON, without the contents.
std::size_t bytes_of_plan(const import_set& set);

/// In the order in which the changes must be proposed. Each publish only replaces the version that
/// exists now.
std::vector<import_step> plan_import(node_context& node, import_set set, const import_terms& terms);

} // namespace nacre
