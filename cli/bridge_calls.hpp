#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "cli/bridge_sum.hpp"
#include "cli/call.hpp"
#include "cli/command.hpp"

/// Shared helpers of the `nacre bridge` commands.
namespace nacre::cli {

inline constexpr auto bridges_path = "/nacre/admin/bridges";

/// The bridge that the command line names.
std::string bridge_name(const call& c);

bridge_sum state_of_bridge(call& c, const std::string& name);

/// Gets the state of a bridge, and the time before its request.
using bridge_condition =
  std::function<bool(const bridge_sum&, std::chrono::steady_clock::time_point)>;

/// Reads the state of a bridge until it is the wanted one, or the time is over.
/// @returns the last state, and whether it is the wanted one
std::pair<bridge_sum, bool> await_state(call& c, const std::string& name, const std::string& what,
                                        std::chrono::milliseconds timeout,
                                        const bridge_condition& is_wanted);

/// A request can only change one node.
void post_to_each_node(call& c, const std::string& action, const fields& more = {});

/// The optional name of a bridge.
argument bridge_argument();

/// The bridge, and the login of `administrator_option()`. Asks for the password.
fields nacos_administrator(const call& c);
option administrator_option();

/// A line for each text in an array.
std::string lines_of_texts(const json_value& all, const std::string& start);

void add_bridge_command(command_table& table, const std::string& name, std::string help,
                        std::vector<argument> arguments, std::vector<option> options,
                        void (*run)(call&));

} // namespace nacre::cli
