#include "cli/completion.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "cli/help.hpp"
#include "cli/shell_word.hpp"
#include "config/join_list.hpp"

namespace nacre::cli {

namespace {

/// The words that can come next, with their meanings.
using candidates = std::map<std::string, std::string>;

void add_options(candidates& to, const std::vector<option>& options) {
  for (auto& x : options)
    to[x.long_name()] = gist_of(x.help);
}

/// By the words of commands typed so far, as in `context`.
std::map<std::string, candidates> all_candidates(const command_table& table) {
  std::map<std::string, candidates> result;
  for (auto& x : table) {
    auto blank = x.name.find(' ');
    auto first = x.name.substr(0, blank);
    if (blank != x.name.npos)
      result[first][x.name.substr(blank + 1)] = gist_of(x.help);
    result[""].emplace(first, blank == x.name.npos ? gist_of(x.help) : "Commands: " + first);
    add_options(result[x.name], x.options);
    if (x.on != machine::this_one)
      add_options(result[x.name], common_options());
  }
  return result;
}

std::vector<option> all_options(const command_table& table) {
  auto result = common_options();
  for (auto& x : table)
    result.append_range(x.options);
  return result;
}

/// The patterns of a `case` for the options that have a value, as in `-o|--output`.
std::string options_with_value(const command_table& table) {
  std::set<std::string> names;
  for (auto& x : all_options(table))
    if (!x.value.empty()) {
      names.insert(x.long_name());
      names.insert(x.short_name());
    }
  names.erase("");
  return join_list(names, "|");
}

/// One `case` for each option that has only certain values. `before` and `after` surround them.
std::string cases_of_choices(const command_table& table, const std::string& before,
                             const std::string& after) {
  std::map<std::string, std::string> cases;
  for (auto& x : all_options(table))
    if (!x.choices.empty()) {
      auto values = join_list(x.choices, " ");
      cases[x.short_name() + (x.short_name().empty() ? "" : "|") + x.long_name()] = values;
    }
  std::string result;
  for (auto& [names, values] : cases)
    result += "    " + names + ") " + before + values + after + " ;;\n";
  return result;
}

/// The commands whose next argument is a file, as patterns of a `case`.
std::string commands_with_file(const command_table& table) {
  std::string result;
  for (auto& x : table)
    if (std::ranges::any_of(x.arguments, [](auto& one) { return one.name.contains("FILE"); }))
      result += (result.empty() ? "" : "|") + quoted(x.name) + "*";
  return result;
}

/// Both shells find the words of the command in the same way.
std::string find_words(const command_table& table, const std::string& typed) {
  return "  local command= skip= word\n"
         "  for word in "
         + typed
         + "; do\n"
           "    if [[ -n $skip ]]; then skip=; continue; fi\n"
           "    case $word in\n"
           "      "
         + options_with_value(table)
         + ") skip=1 ;;\n"
           "      -*) ;;\n"
           "      *) command+=${command:+ }$word ;;\n"
           "    esac\n"
           "  done\n";
}

/// Longer commands first, as each pattern also matches the arguments that follow.
std::vector<std::pair<std::string, candidates>> sorted_candidates(const command_table& table) {
  auto all = all_candidates(table);
  return {all.rbegin(), all.rend()};
}

std::string pattern_of(const std::string& command) {
  return command.empty() ? "''" : quoted(command) + "|" + quoted(command + " ") + "*";
}

} // namespace

std::string bash_completion(const command_table& table) {
  std::string cases;
  for (auto& [command, words] : sorted_candidates(table)) {
    cases += "    " + pattern_of(command) + ") candidates='";
    for (auto& [word, help] : words)
      cases += word + ' ';
    cases.back() = '\'';
    cases += " ;;\n";
  }
  return "# Completes the commands of nacre in bash.\n"
         "_nacre() {\n"
         "  local current=${COMP_WORDS[COMP_CWORD]} candidates=\n"
         "  COMPREPLY=()\n"
         "  case ${COMP_WORDS[COMP_CWORD-1]} in\n"
         + cases_of_choices(table, "candidates='", "'") + "    " + options_with_value(table)
         + ") compopt -o default; return ;;\n"
           "  esac\n"
         + find_words(table, "\"${COMP_WORDS[@]:1:COMP_CWORD-1}\"")
         + "  if [[ -z $candidates && $current != -* ]]; then\n"
           "    case $command in "
         + commands_with_file(table)
         + ") compopt -o default; return ;; esac\n"
           "  fi\n"
           "  [[ -n $candidates ]] || case $command in\n"
         + cases
         + "  esac\n"
           "  COMPREPLY=($(compgen -W \"$candidates\" -- \"$current\"))\n"
           "}\n"
           "complete -F _nacre nacre\n";
}

std::string zsh_completion(const command_table& table) {
  std::string cases;
  for (auto& [command, words] : sorted_candidates(table)) {
    cases += "    " + pattern_of(command) + ") candidates=(\n";
    for (auto& [word, help] : words)
      cases += "      " + quoted(word + ':' + help) + '\n';
    cases += "    ) ;;\n";
  }
  return "#compdef nacre\n"
         "# Completes the commands of nacre in zsh.\n"
         "_nacre() {\n"
         "  local -a candidates\n"
         "  case ${words[CURRENT-1]} in\n"
         + cases_of_choices(table, "compadd -- ", "; return") + "    " + options_with_value(table)
         + ") _files; return ;;\n"
           "  esac\n"
         + find_words(table, "\"${(@)words[2,CURRENT-1]}\"")
         + "  if [[ ${words[CURRENT]} != -* ]]; then\n"
           "    case $command in "
         + commands_with_file(table)
         + ") _files; return ;; esac\n"
           "  fi\n"
           "  case $command in\n"
         + cases
         + "  esac\n"
           "  _describe nacre candidates\n"
           "}\n"
           "if [[ $funcstack[1] == _nacre ]]; then _nacre \"$@\"; else compdef _nacre nacre; fi\n";
}

} // namespace nacre::cli
