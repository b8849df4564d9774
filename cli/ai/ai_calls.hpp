#pragma once

#include <string>

#include "cli/call.hpp"
#include "cli/command.hpp"
#include "protocol/ai/resource.hpp"

/// Shared helpers of the `nacre ai` commands.
namespace nacre::cli {

/// The prompt, skill or AgentSpec that the argument `RESOURCE` names. All functions throw
/// `failure`.
class named_resource {
public:
  explicit named_resource(call& c);

  /// @param action such as `/submit`
  std::string path(std::string_view action) const;
  /// Adds the parameters that name the resource.
  fields with(fields more) const;
  std::string get(std::string_view action, fields more = {}) const;
  void send(const std::string& method, std::string_view action, fields more = {}) const;

  /// The node's answer about it, with all that was acknowledged before.
  std::string details() const;
  ai::resource in(const std::string& details) const;
  ai::resource read() const { return in(details()); }

  struct shown_draft {
    std::string text;
    std::string digest;
  };
  /// How its draft differs from its latest version.
  shown_draft compare_draft(const ai::resource& x) const;

  /// Prints what has happened, and what clients get now.
  void report(const std::string& what) const;

  const ai::resource_name name;

private:
  call& call_;
};

/// The version with this label, as `ifVersion` names it.
std::string version_at(const ai::resource& x, const std::string& label);

std::string served_text(const ai::resource& x);

argument resource_argument();

void add_ai_command(command_table& table, const std::string& name, std::string help,
                    std::vector<argument> arguments, std::vector<option> options,
                    void (*run)(call&));

} // namespace nacre::cli
