#include "cli/parse.hpp"

#include <algorithm>

#include <CLI/CLI.hpp>

#include "cli/failure.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"

namespace nacre::cli {

namespace {

[[noreturn]] void refuse(const command& what, const std::string& why) {
  throw failure(why + ", see nacre " + what.name + " --help", exit_status::wrong_usage);
}

/// The position after the common options at the start of the line.
std::size_t first_word(const words& line) {
  std::size_t at = 0;
  while (at < line.size() && line[at].starts_with('-')) {
    auto name = line[at].substr(0, line[at].find('='));
    auto& all = common_options();
    auto found = std::ranges::find_if(all, [&](auto& x) {
      return !x.value.empty() && (x.long_name() == name || x.short_name() == name);
    });
    if (found == all.end())
      return line.size();
    at += name == line[at] ? 2 : 1;
  }
  return std::min(at, line.size());
}

std::size_t words_in(const std::string& name) {
  return static_cast<std::size_t>(std::ranges::count(name, ' ')) + 1;
}

bool starts_with(const words& line, std::size_t at, const std::string& name) {
  auto size = words_in(name);
  if (line.size() - at < size)
    return false;
  return name == (size == 1 ? line[at] : line[at] + ' ' + line[at + 1]);
}

[[noreturn]] void refuse_command(const command_table& table, const std::string& word) {
  std::string next_words;
  std::vector<std::string> known;
  for (auto& x : table) {
    known.push_back(x.name.substr(0, x.name.find(' ')));
    if (x.name.starts_with(word + ' '))
      next_words += (next_words.empty() ? "" : ", ") + x.name.substr(word.size() + 1);
  }
  auto hint = suggestion(word, known);
  throw failure(next_words.empty() ? "there is no command " + in_quotes(word)
                                       + (hint.empty() ? ", see nacre help" : hint)
                                   : "nacre " + word + " needs one of these words: " + next_words,
                exit_status::wrong_usage);
}

/// @returns no words if the line asks for help or the version, or is wrong: the node answers that
words after_node_options(words line) {
  try {
    auto node = take_node_options(line);
    std::erase_if(line, [](auto& word) { return word.starts_with('-'); });
    return node.help || node.version ? words{} : line;
  } catch (const config_error&) {
    return {};
  }
}

/// Finds a command about this machine, such as `--data-dir x backup FILE`.
const command* find_after_node_options(const command_table& table, const words& line) {
  auto rest = after_node_options(line);
  auto found = std::ranges::find_if(
    table, [&](auto& x) { return x.on != machine::any && starts_with(rest, 0, x.name); });
  return found == table.end() ? nullptr : &*found;
}

/// Whether the command asks a running node. Otherwise, it works on this machine.
bool asks_node(const command& what, const words& line) {
  if (what.on != machine::either)
    return what.on == machine::any;
  auto has = [&](std::string_view name) {
    return std::ranges::any_of(line, [&](auto& x) { return x.substr(0, x.find('=')) == name; });
  };
  bool names_local = std::ranges::contains(line, "--context=local")
                     || std::ranges::contains_subrange(line, words{"--context", "local"});
  return has("--server") || (has("--context") && !names_local);
}

void check_choice(const command& what, const option& x, const std::string& value) {
  if (x.choices.empty() || std::ranges::contains(x.choices, value))
    return;
  auto known = join_list(x.choices, ", ");
  refuse(what, x.long_name() + " can't be " + in_quotes(value) + ", expected one of " + known);
}

/// @param rest what remains after all known options. Words after `--` are never options
void read_arguments(const command& what, const words& rest, parsed& result) {
  std::size_t at = 0;
  bool allows_options = true;
  for (auto& word : rest) {
    if (allows_options && word == "--") {
      allows_options = false;
      continue;
    }
    if (allows_options && word.starts_with('-') && word != "-")
      refuse(what, "unknown option " + in_quotes(word));
    if (at == what.arguments.size())
      refuse(what,
             what.name.ends_with("password") // then it is probably the password
               ? "the password can't be an argument: it is read from the terminal or standard input"
               : "unexpected argument " + in_quotes(word));
    result.values[what.arguments[at++].name] = word;
  }
  if (at < what.arguments.size() && !what.arguments[at].optional)
    refuse(what, "missing " + what.arguments[at].name);
}

} // namespace

bool has_only_options(const words& line) {
  return first_word(line) == line.size() && after_node_options(line).empty();
}

words with_list(const command_table& table, words line) {
  auto at = first_word(line);
  bool is_alone = at < line.size() && (at + 1 == line.size() || line[at + 1].starts_with('-'));
  auto is = [&](const std::string& name) {
    return std::ranges::any_of(table, [&](auto& x) { return x.name == name; });
  };
  if (is_alone && !is(line[at]) && is(line[at] + " list"))
    line.insert(line.begin() + static_cast<std::ptrdiff_t>(at) + 1, "list");
  return line;
}

const command* find_command(const command_table& table, const words& line) {
  auto at = first_word(line);
  const command* best = nullptr;
  for (auto& x : table)
    if (starts_with(line, at, x.name) && (!best || words_in(x.name) > words_in(best->name)))
      best = &x;
  if (!best && at < line.size())
    refuse_command(table, line[at]);
  return best ? best : find_after_node_options(table, line);
}

parsed parse(const command& what, const words& line) {
  parsed result{&what};
  auto rest = line;
  auto all = what.options;
  if (asks_node(what, line)) {
    all.append_range(common_options());
  } else {
    result.node = take_node_options(rest);
    if (what.on == machine::either)
      all.push_back(local_context_option());
  }
  for (auto& x : all)
    x.is_list = x.is_list || (what.takes_groups && x.long_name() == "--group");
  if (result.node.version)
    refuse(what, "unknown option '--version'");
  CLI::App app;
  app.set_help_flag();
  app.allow_extras();
  auto add = [&](const option& x) {
    auto name = x.long_name();
    if (x.value.empty())
      app.add_flag_function(x.names, [&result, name](auto) { result.values[name] = "true"; });
    else
      app
        .add_option_function<std::string>(
          x.names, [&result, name](auto& value) { result.values[name] = value; })
        ->multi_option_policy(x.is_list ? CLI::MultiOptionPolicy::Join
                                        : CLI::MultiOptionPolicy::TakeLast)
        ->delimiter(x.is_list ? ',' : '\0');
  };
  std::ranges::for_each(all, add);
  std::ranges::reverse(rest); // CLI11 expects them in this order
  try {
    app.parse(rest);
  } catch (const CLI::ArgumentMismatch& error) {
    std::string text = error.what(); // starts with the name of the option
    refuse(what, text.substr(0, text.find(':')) + " needs a value");
  } catch (const CLI::ParseError& error) {
    refuse(what, printable(error.what()));
  }
  for (auto& x : all)
    if (auto found = result.values.find(x.long_name()); found != result.values.end())
      check_choice(what, x, found->second);
  rest = app.remaining();
  auto name = std::ranges::find(rest, what.name.substr(0, what.name.find(' ')));
  rest.erase(name, name + static_cast<std::ptrdiff_t>(words_in(what.name)));
  read_arguments(what, rest, result);
  return result;
}

} // namespace nacre::cli
