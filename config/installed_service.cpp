#include "config/installed_service.hpp"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <map>
#include <utility>
#include <vector>

#include "config/config_error.hpp"
#include "config/properties.hpp"

namespace nacre {

namespace fs = std::filesystem;

namespace {

constexpr auto unit_name = "nacre.service";

/// Where systemd looks for units. Earlier folders take precedence.
constexpr const char* unit_folders[] = {"etc/systemd/system", "run/systemd/system",
                                        "usr/local/lib/systemd/system", "usr/lib/systemd/system"};

/// The format of units and environment files is close enough to that of properties.
std::vector<property> entries_of(const fs::path& file) {
  std::ifstream in(file, std::ios::binary);
  try {
    return parse_properties(std::string(std::istreambuf_iterator<char>(in), {}));
  } catch (const properties_error& bad) {
    throw config_error(file.string() + ": " + bad.what());
  }
}

/// The unit and the files that change it, in the order in which systemd applies them.
std::vector<fs::path> unit_files(const fs::path& root) {
  std::vector<fs::path> result;
  std::map<fs::path, fs::path> changes;
  std::error_code missing;
  for (auto* place : unit_folders) {
    auto unit = root / place / unit_name;
    if (result.empty() && fs::exists(unit, missing))
      result.push_back(unit);
    for (fs::directory_iterator file(unit.string() + ".d", missing), end; file != end;
         file.increment(missing))
      if (file->path().extension() == ".conf")
        changes.emplace(file->path().filename(), file->path());
  }
  if (!result.empty())
    std::ranges::transform(changes, std::back_inserter(result), [](auto& x) { return x.second; });
  return result;
}

/// The last value of each setting, or all of those that may be repeated. An empty value removes the
/// earlier ones.
std::multimap<std::string, std::string> unit_settings(const std::vector<fs::path>& files) {
  std::multimap<std::string, std::string> result;
  for (auto& file : files)
    for (auto& [key, value, line, continuations] : entries_of(file)) {
      if (value.empty() || !key.starts_with("Environment"))
        result.erase(key);
      if (!value.empty())
        result.emplace(key, value);
    }
  return result;
}

/// Splits at spaces outside quotes, and removes the quotes.
std::vector<std::string> words_of(const std::string& text) {
  std::vector<std::string> result;
  bool is_in_word = false;
  char quote = 0;
  for (char x : text) {
    if (!quote && (x == ' ' || x == '\t')) {
      is_in_word = false;
      continue;
    }
    if (!std::exchange(is_in_word, true))
      result.emplace_back();
    if (x == quote)
      quote = 0;
    else if (!quote && (x == '"' || x == '\''))
      quote = x;
    else
      result.back() += x;
  }
  return result;
}

void add_variable(environment& to, const std::string& text) {
  if (auto equals = text.find('='); equals != text.npos)
    to.insert_or_assign(text.substr(0, equals), text.substr(equals + 1));
}

/// The variables for the service. Files that this user can't read are left out.
environment variables_of(const std::multimap<std::string, std::string>& settings) {
  environment result;
  for (auto [x, end] = settings.equal_range("Environment"); x != end; ++x)
    for (auto& word : words_of(x->second))
      add_variable(result, word);
  for (auto [x, end] = settings.equal_range("EnvironmentFile"); x != end; ++x)
    for (auto& [key, value, line, continuations] :
         entries_of(x->second.substr(x->second.starts_with('-') ? 1 : 0)))
      if (auto words = words_of(value); !words.empty())
        result.insert_or_assign(key, value.find_first_of("\"'") == 0 ? words[0] : value);
  return result;
}

/// Replaces `${NAME}`, and `$NAME` if it is the whole word, which can become several words.
std::vector<std::string> expanded(const std::string& word, const environment& variables) {
  auto value_of = [&](const std::string& name) {
    auto found = variables.find(name);
    return found == variables.end() ? "" : found->second;
  };
  if (word.starts_with('$') && !word.starts_with("${"))
    return words_of(value_of(word.substr(1)));
  auto result = word;
  for (auto begin = result.find("${"); begin != result.npos; begin = result.find("${", begin)) {
    auto end = result.find('}', begin);
    if (end == result.npos)
      break;
    auto value = value_of(result.substr(begin + 2, end - begin - 2));
    result.replace(begin, end + 1 - begin, value);
    begin += value.size();
  }
  return {result};
}

/// The arguments of the program in `ExecStart`.
command_line line_of(const std::string& start, const environment& variables) {
  std::vector<std::string> arguments;
  for (auto& word : words_of(start))
    for (auto& x : expanded(word, variables))
      arguments.push_back(x);
  auto program =
    std::ranges::find_if(arguments, [](auto& x) { return fs::path(x).filename() == "nacre"; });
  std::vector<const char*> argv;
  std::transform(program, arguments.end(), std::back_inserter(argv),
                 [](auto& x) { return x.c_str(); });
  return parse_command_line(static_cast<int>(argv.size()), argv.data());
}

installed_service read_unit(const std::vector<fs::path>& files) {
  auto settings = unit_settings(files);
  auto value_of = [&](const std::string& name, const std::string& preset) {
    auto found = settings.find(name);
    return found == settings.end() ? preset : found->second;
  };
  auto variables = variables_of(settings);
  auto line = line_of(value_of("ExecStart", ""), variables);
  auto has_specifier = [](auto& x) {
    return x.first == "EnvironmentFile" && x.second.contains('%');
  };
  return {.start = {std::move(line), std::move(variables), value_of("WorkingDirectory", "/")},
          .user = value_of("User", "root"),
          .lacks_variables = std::ranges::any_of(settings, has_specifier)};
}

} // namespace

std::optional<installed_service> find_installed_service(const fs::path& root) {
  installed_service usual{{}, "nacre"};
  usual.start.line.config_file = root / "etc/nacre/application.properties";
  usual.start.line.flags["--data-dir"] = root / "var/lib/nacre";
  auto files = unit_files(root);
  std::error_code missing;
  if (files.empty())
    return fs::exists(usual.start.line.config_file, missing) ? std::optional(usual) : std::nullopt;
  try {
    return read_unit(files);
  } catch (const config_error& failed) {
    usual.problem = files[0].string() + ": " + failed.what();
    return usual;
  }
}

} // namespace nacre
