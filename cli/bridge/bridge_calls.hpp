#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "cli/all_nodes.hpp"
#include "cli/call.hpp"
#include "cli/command.hpp"

/// Shared helpers of the `nacre bridge` commands.
namespace nacre::cli {

inline constexpr auto bridges_path = "/nacre/admin/bridges";

/// The bridge that the command line names.
std::string bridge_name(const call& c);

/// The reports of all nodes about one bridge, and the conclusion of the node that was asked.
class bridge_reports {
public:
  /// @throws failure if that node gives no verdict
  bridge_reports(call& c, const std::string& name);

  /// Null if there is no such bridge.
  json_value joined;
  /// One for each node that has answered.
  std::vector<json_value> parts;
  std::vector<node_answer> nodes;
  /// The whole answer.
  std::string json;

  /// Whether there is an obstacle that waiting won't remove.
  bool has_problem() const {
    return has("paused") || has("services-problem") || has("configs-problem");
  }
  /// Whether it has the obstacle with this code.
  bool has(std::string_view code) const;

private:
  std::shared_ptr<json_answer> document_;
};

/// Whether Nacos can be stopped, as JSON.
std::string verdict_of(call& c, const std::string& name);

/// Gets the state of a bridge, and the time before its request.
using bridge_condition =
  std::function<bool(const bridge_reports&, std::chrono::steady_clock::time_point)>;

/// Reads the state of a bridge until it is the wanted one, or the time is over.
/// @returns the last state, and whether it is the wanted one
std::pair<bridge_reports, bool> await_state(call& c, const std::string& name,
                                            const std::string& what,
                                            std::chrono::milliseconds timeout,
                                            const bridge_condition& is_wanted);

/// Something that a bridge has done with an instance.
struct bridge_note {
  json_value about;
  std::string what;
};

/// The overrides that the bridge has made, and the values that it has dropped.
/// @param unlisted gets the number of further overrides
std::vector<bridge_note> notes_in(const bridge_reports& x, std::int64_t& unlisted);

/// One line for each of the first `count` notes, and one for the rest.
std::string notes_text(const bridge_reports& x, std::size_t count, const std::string& indent);

/// With its code, by which it can be waived.
std::string obstacle_text(const json_value& x);

/// The texts in a JSON list, separated by commas.
std::string text_list(const json_value& all);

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
