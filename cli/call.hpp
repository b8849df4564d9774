#pragma once

#include <chrono>
#include <memory>
#include <ostream>
#include <string>

#include "cli/failure.hpp"
#include "cli/node_client.hpp"
#include "cli/parse.hpp"
#include "cli/text_table.hpp"
#include "config/local_options.hpp"

namespace nacre::cli {

/// One run of a command: what the user typed, the node it talks to, and its output.
class call {
public:
  call(const command_table& table, parsed typed, std::ostream& output)
    : commands(table), out(output), typed_(std::move(typed)) {}

  /// The value of an argument such as `SERVICE` or an option such as `--reason`. Empty if missing.
  const std::string& operator[](const std::string& name) const;

  bool has(const std::string& name) const { return typed_.values.contains(name); }

  /// The node that the options name. Connects when a request is sent.
  node_client& node();

  /// For commands about one node. Fails if the options name several.
  void require_one_node();

  /// The node on this machine, for commands that have the options of a node. Fails if the user may
  /// mean the context in use.
  local_settings node_here() const;

  /// Whether `NACRE_SERVER` names the node, and no option names one on this machine.
  bool means_environment() const;

  std::string namespace_id() const;

  /// Fails if the user named a namespace that doesn't exist. Call this if nothing was found in it,
  /// or before something is created there.
  void require_namespace();

  /// The namespace and the node, for questions: `the namespace public on 127.0.0.1:8848`.
  std::string place();

  /// How long to wait for the server. @param default_s without `--timeout`
  std::chrono::milliseconds timeout(double default_s = 30) const;

  struct group_and_name {
    std::string group;
    std::string name;
  };

  /// The group and name in an argument, which can be written as `group@@name`.
  group_and_name grouped(const std::string& argument) const;

  /// `namespaceId`, `groupName` and `serviceName` for the argument `SERVICE`.
  fields service() const;

  /// `namespaceId` and `service`, as paths under /nacre/admin expect them.
  fields admin_service(const std::string& argument = "SERVICE") const;

  /// Prints the rows, the server's JSON or the first column, as `--output` says.
  void show(const std::string& json, const text_table& rows);

  /// The same for text of any length, such as the content of a file.
  void show(const std::string& json, std::string_view text);

  /// All commands of the program.
  const command_table& commands;
  std::ostream& out;
  /// Set this if the command worked, but has something bad to report.
  exit_status status = exit_status::success;

private:
  parsed typed_;
  std::unique_ptr<node_client> node_;
};

} // namespace nacre::cli
