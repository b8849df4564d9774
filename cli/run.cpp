#include "cli/run.hpp"

#include <algorithm>
#include <iostream>
#include <utility>

#include "cli/call.hpp"
#include "cli/help.hpp"
#include "config/config_error.hpp"

namespace nacre::cli {

namespace {

bool asks_for_help(const words& line) {
  return std::ranges::any_of(line, [](auto& word) { return word == "--help" || word == "-h"; });
}

exit_status run(const command_table& table, const command& what, const words& line) {
  call one(table, parse(what, line), std::cout);
  try {
    what.run(one);
  } catch (const failure& x) {
    if (x.status() == exit_status::not_found)
      one.require_namespace(); // if this is missing, it explains the failure
    throw;
  }
  if (!std::cout.flush())
    throw failure("the output can't be written");
  return one.status;
}

} // namespace

std::optional<int> run(int argc, const char* const* argv, void (*add_more)(command_table&)) {
  auto end = [](const std::exception& error, exit_status status) {
    std::cerr << "nacre: " << error.what() << std::endl;
    return std::to_underlying(status);
  };
  try {
    words typed(argv + std::min(argc, 1), argv + argc);
    // A node doesn't build the table, which would keep the code of all commands resident.
    if (has_only_options(typed))
      return std::nullopt;
    auto table = all_commands(add_more);
    auto line = with_list(table, typed);
    auto* what = find_command(table, line);
    if (!what)
      return std::nullopt;
    if (asks_for_help(line)) {
      std::cout << help_text(*what) << std::flush;
      return 0;
    }
    return static_cast<int>(run(table, *what, line));
  } catch (const failure& x) {
    return end(x, x.status());
  } catch (const config_error& x) {
    return end(x, exit_status::wrong_usage);
  } catch (const std::exception& x) {
    return end(x, exit_status::failed);
  }
}

} // namespace nacre::cli
