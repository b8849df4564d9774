#include "config/java_options.hpp"

#include "config/key_names.hpp"
#include "config/visible_text.hpp"

#include <algorithm>
#include <iterator>
#include <sstream>

namespace nacre {

namespace {

constexpr std::string_view server_prefixes[] = {"nacos.", "nacre.", "server.", "address.server.",
                                                "spring."};

bool is_for_server(std::string_view key) {
  return std::ranges::any_of(server_prefixes,
                             [key](std::string_view prefix) { return key.starts_with(prefix); });
}

/// Any program with Spring has these keys, such as its port. Those that protect a port are left
/// out.
bool may_be_for_another_program(std::string_view key) {
  return key.starts_with("spring.")
         || (key.starts_with("server.") && key != "server.address"
             && !key.starts_with("server.ssl."));
}

std::vector<std::string> words_in(std::string_view options) {
  // Docker keeps the quotes of an --env-file.
  std::istringstream words{std::string(without_quotes(options))};
  return {std::istream_iterator<std::string>(words), {}};
}

/// Empty if the word is no option of the server.
std::string key_of_java_word(const std::string& word) {
  auto equals = word.find('=');
  if (equals == word.npos || !(word.starts_with("-D") || word.starts_with("--")))
    return {};
  auto key = word.substr(2, equals - 2);
  return is_for_server(key) ? key : "";
}

/// The options of the server, with their values.
std::map<std::string, std::string> java_options_in(const environment& variables) {
  std::map<std::string, std::string> all;
  for (auto* name : {"JAVA_OPT", "JAVA_OPT_EXT"}) // Java uses the last value of an option
    if (auto found = variables.find(name); found != variables.end())
      for (const auto& word : words_in(found->second))
        if (auto key = key_of_java_word(word); !key.empty())
          all[key] = word.substr(word.find('=') + 1);
  return all;
}

} // namespace

void add_java_options(environment& variables, bool is_in_image) {
  for (const auto& [key, value] : java_options_in(variables))
    if (is_in_image || !may_be_for_another_program(key))
      variables.insert_or_assign(compact_variable(key), value);
}

std::vector<std::string> unused_java_options(const environment& variables) {
  std::vector<std::string> keys;
  for (const auto& [key, value] : java_options_in(variables))
    if (auto set = variables.find(compact_variable(key));
        set == variables.end() || set->second != value)
      keys.push_back(key);
  return keys;
}

std::string unread_java_words(std::string_view value) {
  std::string rest;
  for (const auto& word : words_in(value))
    if (key_of_java_word(word).empty() || word.ends_with('='))
      rest.append(word).append(" ");
  return rest;
}

} // namespace nacre
