#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace nacre::cli {

class call;

/// A word that a command expects after its name.
struct argument {
  /// As in `SERVICE`. The shell completes arguments called `FILE`.
  std::string name;
  std::string help;
  bool optional = false;
};

struct option {
  /// As in `--reason`, or `-o,--output` with a short form.
  std::string names;
  /// The name of its value in the help, such as `TIME`. Empty: a flag without a value.
  std::string value = {};
  std::string help = {};
  /// The only valid values, if any.
  std::vector<std::string> choices = {};
  /// If it is given more than once, its values are joined with commas. Otherwise, the last counts.
  bool is_list = false;

  std::string long_name() const { return names.substr(names.find("--")); }
  /// Empty if it has none.
  std::string short_name() const { return names.substr(0, names.find("--") == 0 ? 0 : 2); }
};

/// Which machine a command works on. This decides which options it has besides its own.
enum class machine : std::uint8_t {
  /// Any machine with a running node: the command has `common_options()`.
  any,
  /// This machine: the command has all options of a node. Its help lists only the useful ones.
  this_one,
  /// Any machine if the line has --server or --context, otherwise this one.
  either,
};

/// Everything that the parser, the help, the man page, the shell completion and the documentation
/// need to know of a command.
struct command {
  /// The heading in the overview under which the command is listed.
  std::string subject;
  /// One or two words, as in `context add`.
  std::string name;
  /// Starts with a verb, as in "Lists the services of a namespace." Further sentences appear only
  /// in the details of the command.
  std::string help;
  std::vector<argument> arguments = {};
  std::vector<option> options = {};
  machine on = machine::any;
  /// `--group` can be given several times, see `option::is_list`.
  bool takes_groups = false;
  void (*run)(call&);
};

using command_table = std::vector<command>;

/// All commands of the program, in the order of the overview.
/// @param add_more adds the commands that need parts of a node, which this folder can't use
command_table all_commands(void (*add_more)(command_table&));

/// The options of every command that can ask a running node.
const std::vector<option>& common_options();

/// The options of a node that say where its files are, for the help of commands about this machine.
std::vector<option> folder_options();

/// Lets a command about this machine run while another context is in use.
option local_context_option();

/// `folder_options()` and the port.
std::vector<option> node_options();

} // namespace nacre::cli
