#include "config/command_line.hpp"

#include "config/config_error.hpp"
#include "config/key_names.hpp"
#include "config/option_table.hpp"
#include "config/version.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <span>

#include "config/join_list.hpp"

namespace nacre {

namespace {

constexpr auto help_head =
  "nacre " NACRE_VERSION R"(, a service registry and configuration store that replaces Nacos
usage: nacre [OPTION]...                   starts a node
       nacre COMMAND [OPTION]...           manages a running node; nacre help lists the commands
       nacre backup FILE [OPTION]...       writes a backup of a running or stopped node
       nacre restore FILE [--replace] ...  creates a data folder from a backup
       nacre store check|show DIR|FILE     checks a data folder or a backup, or prints it as JSON
       nacre password USER [OPTION]...     sets a password, from the terminal or standard input

  --config FILE      The properties file; environment: NACRE_CONFIG. Default:
                     <data-dir>/conf/application.properties, conf/application.properties.
  --set KEY=VALUE    Sets any key below; may be repeated.
  --help [NAME]      This text, or details of the options and keys with this name or prefix.
  --version          The version.

Settings come from the file, the environment (with underscores for dots) and the command line. Later
ones take precedence. Keys of Nacos that have no effect here are accepted with a warning.
)";

/// Indents `text` and breaks it into lines.
std::string paragraph(std::string_view text) {
  constexpr std::size_t width = 90;
  std::string result;
  while (!text.empty()) {
    auto end = text.size() <= width ? text.npos : text.rfind(' ', width);
    end = std::min(end == text.npos ? text.find(' ', width) : end, text.size());
    result.append("      ").append(text.substr(0, end)).append("\n");
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return result;
}

/// The detailed help of one option.
std::string help_entry(const option_row& row) {
  bool has_flag = !row.flag.empty();
  auto preset = row.has_default ? row.get(options{}) : "";
  auto result = "  " + (has_flag ? row.flag + " VALUE" : row.keys[0]) + "\n";
  result += paragraph(row.help);
  result +=
    paragraph("Value: " + row.wanted + ". Default: " + (preset.empty() ? "none" : preset) + ".");
  if (has_flag)
    result += paragraph("Property: " + join_list(row.keys, ", "));
  else if (row.keys.size() > 1)
    result += paragraph("Also: " + join_list(std::span(row.keys).subspan(1), ", "));
  return result + paragraph("Environment: " + join_list(environment_names(row), ", "));
}

/// The first sentence or clause of a help text, shortened if it doesn't fit.
std::string gist(std::string_view help, std::size_t size_max) {
  constexpr std::string_view rest = "...";
  auto end = std::min(help.find("; "), std::min(help.find(": "), help.find('.')));
  help = help.substr(0, end);
  if (help.size() <= size_max)
    return std::string(help);
  return std::string(help.substr(0, help.rfind(' ', size_max - rest.size()))).append(rest);
}

/// The line of an option in the overview: names, default and, if there is room, its meaning.
std::string help_line(const option_row& row) {
  constexpr std::size_t width = 100;
  auto preset = row.has_default ? row.get(options{}) : "";
  auto result = "  " + row.keys[0];
  if (!row.flag.empty())
    result += " (" + row.flag + ")";
  if (!preset.empty())
    result += (result.size() + preset.size() + 3 > width ? " =\n      " : " = ") + preset;
  auto column = std::max<std::size_t>(result.size() + 2, 50);
  if (column < width - 15)
    result.append(column - result.size(), ' ').append(gist(row.help, width - column));
  return result + "\n";
}

bool is_about(const option_row& row, std::string_view topic) {
  auto wanted = canonical_key(topic);
  auto begins_so = [&](const std::string& name) { return canonical_key(name).starts_with(wanted); };
  auto names = environment_names(row);
  return row.flag == topic || row.flag == "--" + std::string(topic)
         || std::ranges::any_of(row.keys, begins_so) || std::ranges::contains(names, topic);
}

/// Rejects an unknown argument. If it is not an option, it may be a misplaced secret, so the
/// message doesn't repeat it.
[[noreturn]] void refuse(const std::string& argument) {
  if (!argument.starts_with('-'))
    throw config_error("command line: unexpected argument, see --help");
  std::vector<std::string> known{"--config", "--set", "--help", "--version"};
  for (const auto& row : option_table())
    if (!row.flag.empty())
      known.push_back(row.flag);
  auto name = argument.substr(0, argument.find('='));
  auto hint = suggestion(name, known);
  throw config_error("command line: unknown option " + in_quotes(name)
                     + (hint.empty() ? ", see --help" : hint));
}

[[noreturn]] void refuse_without_value(std::string_view option) {
  throw config_error("command line: " + std::string(option) + " needs a value, see --help");
}

bool is_flag(const std::string& text) {
  return std::ranges::any_of(
    option_table(), [&](const option_row& row) { return !text.empty() && row.flag == text; });
}

void read_setting(command_line& result, const std::string& text) {
  auto equals = text.find('=');
  if (equals == text.npos || equals == 0)
    throw config_error("command line: --set needs KEY=VALUE");
  result.settings.emplace_back(text.substr(0, equals), text.substr(equals + 1));
}

} // namespace

command_line take_node_options(std::vector<std::string>& words) {
  command_line result;
  std::vector<std::string> settings;
  CLI::App app;
  app.set_help_flag();
  app.allow_extras();
  app.add_flag("--help,-h", result.help);
  app.add_flag("--version", result.version);
  app.add_option("--config", result.config_file)->take_last();
  app.add_option("--set", settings)->allow_extra_args(false);
  for (const auto& row : option_table())
    if (!row.flag.empty())
      app
        .add_option_function<std::string>(
          row.flag, [&](const std::string& value) { result.flags[row.flag] = value; })
        ->take_last();
  std::ranges::reverse(words); // CLI11 expects them in this order
  try {
    app.parse(words);
  } catch (const CLI::ArgumentMismatch& error) {
    std::string_view text = error.what(); // starts with the name of the option
    refuse_without_value(text.substr(0, text.find(':')));
  } catch (const CLI::ParseError&) {
    throw config_error("command line: --help and --version take no value");
  }
  words = app.remaining();
  if (result.help || result.version)
    return result;
  // CLI11 takes the next option as the value if the value is missing. No valid value starts like
  // this.
  if (result.config_file.starts_with("--"))
    refuse_without_value("--config");
  for (const auto& [flag, value] : result.flags)
    if (value.starts_with("--"))
      refuse_without_value(flag);
  for (const auto& setting : settings)
    read_setting(result, setting);
  return result;
}

command_line parse_command_line(int argc, const char* const* argv) {
  std::vector<std::string> words(argv + std::min(argc, 1), argv + argc);
  if (words.size() == 2 && (words[0] == "--help" || words[0] == "-h") && is_flag(words[1]))
    return {.help = true, .help_topic = words[1]}; // CLI11 would expect a value for the option
  auto result = take_node_options(words);
  if (result.help && words.size() == 1 && !words.front().starts_with("-"))
    result.help_topic = words.front();
  if (!result.help && !result.version && !words.empty())
    refuse(words.front());
  return result;
}

std::string help_text() {
  auto result = std::string(help_head) + '\n';
  std::string_view subject;
  for (const auto& row : option_table()) {
    if (row.subject != subject)
      result += row.subject + "\n";
    subject = row.subject;
    result += help_line(row);
  }
  return result;
}

std::string help_text(std::string_view topic) {
  std::string result;
  std::vector<std::string> known;
  for (const auto& row : option_table()) {
    known.append_range(row.keys);
    if (!row.flag.empty())
      known.push_back(row.flag.substr(2));
    if (is_about(row, topic))
      result += help_entry(row);
  }
  if (result.empty())
    throw config_error("command line: unknown option or key " + in_quotes(topic)
                       + suggestion(topic, known));
  return result;
}

} // namespace nacre
