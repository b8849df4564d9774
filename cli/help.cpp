#include "cli/help.hpp"

#include <algorithm>
#include <string_view>

#include "config/join_list.hpp"
#include "config/version.hpp"

namespace nacre::cli {

namespace {

/// `text` in lines that fit on a terminal, each after this many blanks. The first line is already
/// started.
std::string paragraph(std::string_view text, std::size_t indent) {
  constexpr std::size_t width = 100;
  std::string result;
  while (text.size() > width - indent) {
    auto end = text.rfind(' ', width - indent);
    end = end == text.npos ? std::min(text.find(' '), text.size()) : end;
    result.append(text.substr(0, end)).append("\n").append(indent, ' ');
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return result.append(text).append("\n");
}

/// Two columns.
std::string entry(const std::string& name, const std::string& help) {
  constexpr std::size_t column = 28;
  auto result = "  " + name;
  if (result.size() + 2 > column)
    result += '\n';
  auto used = result.ends_with('\n') ? 0 : result.size();
  return result.append(column - used, ' ') + paragraph(help, column);
}

} // namespace

std::string gist_of(const std::string& help) {
  auto end = help.find(". ");
  auto first = help.substr(0, end);
  if (first.ends_with('.'))
    first.pop_back();
  return first;
}

std::string short_usage_of(const command& what) {
  auto result = what.name;
  for (auto& x : what.arguments)
    result += x.optional ? " [" + x.name + ']' : ' ' + x.name;
  return result;
}

std::string usage_of(const command& what) {
  return "nacre " + short_usage_of(what) + " [OPTION]...";
}

std::string title_of(const option& x) {
  auto comma = x.names.find(',');
  auto names = x.names;
  if (comma != names.npos)
    names.insert(comma + 1, " ");
  return x.value.empty() ? names : names + ' ' + x.value;
}

std::string help_of(const option& x) {
  return x.choices.empty() ? x.help : x.help + " One of " + join_list(x.choices, ", ") + '.';
}

const std::vector<status_row>& exit_statuses() {
  static const std::vector<status_row> all = {
    {0, "success"},
    {1, "failed, or the server can't be reached"},
    {2, "wrong usage"},
    {3, "the service, configuration or other object doesn't exist"},
    {10, "the command found a problem, such as an unhealthy node, a broken file or a difference"},
  };
  return all;
}

std::string help_text(const command_table& table) {
  std::string result =
    "nacre " NACRE_VERSION ", a service registry and configuration store that replaces Nacos\n"
    "usage: nacre [OPTION]...             starts a node, see nacre --help\n"
    "       nacre COMMAND [OPTION]...     manages a running one\n";
  std::string_view subject;
  for (auto& x : table) {
    if (x.subject != subject)
      result += "\n" + x.subject + "\n";
    subject = x.subject;
    result += entry(x.name, gist_of(x.help));
  }
  return result + "\nnacre COMMAND --help describes a command with its options.\n";
}

std::string help_text(const command& what) {
  auto result = "usage: " + usage_of(what) + "\n\n" + paragraph(what.help, 0);
  if (!what.arguments.empty())
    result += "\narguments\n";
  for (auto& x : what.arguments)
    result += entry(x.name, x.help);
  if (!what.options.empty())
    result += "\noptions\n";
  for (auto& x : what.options)
    result += entry(title_of(x), help_of(x));
  if (what.on == machine::this_one)
    return result;
  result += "\noptions of all commands\n";
  for (auto& x : common_options())
    result += entry(title_of(x), help_of(x));
  return result;
}

} // namespace nacre::cli
