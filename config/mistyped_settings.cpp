#include "config/mistyped_settings.hpp"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <utility>

#include "config/config_error.hpp"
#include "config/ignored_keys.hpp"
#include "config/java_options.hpp"
#include "config/key_names.hpp"
#include "config/option_table.hpp"
#include "config/parse_boolean.hpp"
#include "config/properties.hpp"
#include "config/visible_text.hpp"

namespace nacre {

namespace {

/// The start of `text`, as far as it consists of the characters of keys.
std::string_view leading_key(std::string_view text) {
  auto end = std::ranges::find_if(text, [](unsigned char c) {
    return c >= 0x80 || !(std::isalnum(c) || c == '.' || c == '-' || c == '_');
  });
  return text.substr(0, static_cast<std::size_t>(end - text.begin()));
}

bool is_option_key(std::string_view key) {
  auto wanted = canonical_key(key);
  return std::ranges::any_of(option_table(), [&](const option_row& row) {
    return std::ranges::any_of(row.keys,
                               [&](const std::string& x) { return canonical_key(x) == wanted; });
  });
}

/// The key of the option that this variable sets, allowing for `typos`. Empty if there is none.
std::string key_of_variable(std::string_view name, std::size_t typos = 0) {
  for (const auto& row : option_table())
    for (const auto& known : environment_names(row))
      if (name.size() <= known.size() + typos && edit_distance(name, known) <= typos)
        return row.keys[0];
  return {};
}

/// Flags for the meaning of each word in a switch's name.
enum word_meaning : std::uint8_t {
  says_nothing = 0,
  names_logins = 1,
  names_tls = 2,
  of_admin = 4,
  of_console = 8,
  of_grpc = 16,
  of_http = 32,
  of_peers = 64,
  of_clients = 128,
};

/// A name with any other word, such as `db` or `cache`, is about something else. Each word precedes
/// its own prefixes.
constexpr std::pair<std::string_view, unsigned> switch_words[] = {
  {"authentication", names_logins},
  {"authorization", names_logins},
  {"auth", names_logins},
  {"security", names_logins},
  {"ssl", names_tls},
  {"tls", names_tls},
  {"tsl", names_tls},
  {"mtls", names_tls | names_logins},
  {"https", names_tls | of_http},
  {"http", of_http},
  {"admin", of_admin},
  {"console", of_console},
  {"grpc", of_grpc},
  {"rpc", of_grpc},
  {"sdk", of_grpc},
  {"peer", of_peers},
  {"cluster", of_peers},
  {"client", of_clients},
  {"mutual", names_logins},
  {"nacos", says_nothing},
  {"nacre", says_nothing},
  {"server", says_nothing},
  {"core", says_nothing},
  {"plugin", says_nothing},
  {"remote", says_nothing},
  {"config", says_nothing},
  {"naming", says_nothing},
  {"api", says_nothing},
  {"ai", says_nothing},
  {"system", says_nothing},
  {"login", says_nothing},
  {"token", says_nothing},
  {"switch", says_nothing},
  {"active", says_nothing},
  {"enabled", says_nothing},
  {"enable", says_nothing},
  {"required", says_nothing},
  {"require", says_nothing},
  {"user", says_nothing},
  {"use", says_nothing},
  {"web", of_http},
  {"need", says_nothing},
  {"force", says_nothing},
  {"flag", says_nothing},
  {"status", says_nothing},
  {"is", says_nothing},
  {"open", says_nothing},
  {"on", says_nothing},
};

/// The letters of a long word may be swapped.
bool starts_with_word(std::string_view text, std::string_view word) {
  constexpr std::size_t long_word = 6;
  auto start = text.substr(0, word.size());
  return word.size() < long_word ? start == word : std::ranges::is_permutation(start, word);
}

/// The meanings of the words at the start of `text`, if they lead up to "true". Otherwise 0.
unsigned read_switch(std::string_view text) {
  constexpr std::size_t switch_bytes_max = 200;
  text = text.substr(0, switch_bytes_max);
  text = text.substr(0, text.find_first_of("?&;/,$")); // these separate parts of URLs and lists
  for (unsigned said = 0;;) {
    while (!text.empty() && std::isalnum(static_cast<unsigned char>(text[0])) == 0)
      text.remove_prefix(1);
    if (text.starts_with("true"))
      return said;
    auto word = std::ranges::find_if(
      switch_words, [&](const auto& x) { return starts_with_word(text, x.first); });
    if (word == std::end(switch_words))
      return 0;
    said |= word->second;
    text.remove_prefix(word->first.size());
  }
}

std::string_view missing_in(const options& values, unsigned said) {
  auto says = [said](unsigned x) { return (said & x) != 0; };
  const auto& access = values.access;
  if (!says(names_tls)) {
    bool is_on = says(of_admin)     ? access.admin_enabled.value_or(access.enabled)
                 : says(of_console) ? access.console_enabled.value_or(access.enabled)
                                    : access.enabled;
    return is_on || !says(names_logins) ? "" : "authentication";
  }
  if (says(of_clients) && !says(names_logins)) // the TLS of an SDK
    return "";
  const auto& https = values.http.tls;
  const auto& grpc =
    says(of_peers) ? static_cast<const grpc_tls_options&>(values.cluster) : values.connections;
  bool has_https = https.is_enabled() && (!says(names_logins) || https.client_auth != "none");
  bool has_grpc = grpc.tls_enabled && (!says(names_logins) || grpc.tls_client_auth);
  bool is_on = says(of_grpc | of_peers) ? has_grpc : has_https || (has_grpc && !says(of_http));
  return is_on ? "" : says(names_logins) ? "TLS with client certificates" : "TLS";
}

/// Also removes the null bytes of a line in UTF-16, which Windows PowerShell appends.
std::string in_lower_case(std::string text) {
  std::erase(text, '\0');
  for (char& c : text)
    c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return text;
}

/// Not the settings of Spring's clients, and not a database with this name.
bool starts_key_of_server(std::string_view text, std::size_t at) {
  auto rest = text.substr(at);
  bool is_for_client =
    text.substr(0, at).ends_with("spring.cloud.")
    && (rest.starts_with("nacos.config.") || rest.starts_with("nacos.discovery."));
  return rest.starts_with("nacos") && !rest.starts_with("nacos ") && !is_for_client;
}

bool is_protection_word(std::string_view word) {
  return word == "auth" || word == "authentication" || word == "authorization" || word == "ssl"
         || word.starts_with("tls") || word.ends_with("tls");
}

/// Whether a name belongs to the node, and has a word for authentication or TLS.
bool is_about_protection(std::string_view name) {
  for (std::size_t begin = 0; begin <= name.size();) {
    auto end = std::min(name.find_first_of("._-", begin), name.size());
    auto word = canonical_key(name.substr(begin, end - begin));
    if (is_protection_word(word))
      return true;
    if (begin == 0 && !word.empty() && word != "nacos" && word != "nacre" && word != "server"
        && word != "core")
      return false;
    begin = end + 1;
  }
  return false;
}

/// A plug-in has no effect unless nacos.core.auth.system.type names it, which stops the start. And
/// a login that is ignored lets nobody in, because there is no default user.
bool is_safe_to_ignore(std::string_view key) {
  if (key.starts_with("nacos.core.auth.plugin."))
    return !key.starts_with("nacos.core.auth.plugin.nacos.");
  return key.starts_with("nacos.core.auth.")
         && (key.ends_with(".user") || key.ends_with(".username") || key.ends_with(".password"));
}

bool is_own_variable(std::string_view name) {
  auto letters = canonical_key(name);
  return letters.starts_with("nacos") || letters.starts_with("nacre")
         || letters.starts_with("serverssl");
}

/// Keys of logins are ignored by their prefix, because Nacos has more of them than nacre.
std::string mistake_in_ignored_key(std::string_view key) {
  auto name = canonical_key(key);
  if (name.starts_with("nacos.") && name.contains(".auth."))
    for (const auto& row : option_table())
      for (const auto& known : row.keys)
        if (name.size() <= known.size() + 2 && edit_distance(name, canonical_key(known)) == 1)
          return "unknown key " + in_quotes(key) + ", did you mean " + in_quotes(known) + '?';
  return {};
}

} // namespace

std::string mistake_in_line(std::string_view key, std::string_view value) {
  value = trimmed(value);
  // In a line of a shell script, the parser takes the command for the key.
  bool is_command = key == "export" || key == "set";
  auto name = leading_key(is_command ? value : key);
  if (auto meant = key_of_variable(name); !meant.empty())
    return in_quotes(name) + " is an environment variable, expected the key " + in_quotes(meant);
  if (name != key && is_option_key(name))
    return "expected " + in_quotes(std::string(name) + "=VALUE")
           + ", with an ordinary = right after the key and nothing before it";
  if (is_ignored_key(key))
    return mistake_in_ignored_key(name);
  if (is_about_protection(name) && parse_boolean(value) != false && !is_safe_to_ignore(name))
    return "unknown key " + in_quotes(name) + (value.empty() ? " (this file is not YAML)" : "")
           + ". The line looks like a setting for authentication or TLS, so it is not ignored: "
             "correct or remove it";
  return {};
}

std::string key_in_continuation(std::string_view continuation) {
  auto key = leading_key(continuation);
  return is_option_key(key) ? std::string(key) : std::string();
}

std::string_view missing_protection(std::string_view name, std::string_view value,
                                    const options& values) {
  if (parse_boolean(without_quotes(trimmed(value))) == true)
    value = "true";
  const auto whole = in_lower_case(std::string(name).append(" ").append(value));
  std::string_view text = whole;
  auto first = name.substr(0, name.find('.'));
  auto after_typo = edit_distance(first, "nacos") <= 2 ? first.size() : text.npos;
  for (std::size_t at = 0; at < text.size(); ++at) {
    auto rest = text.substr(at);
    if (rest.starts_with("${")) // the default of a placeholder is no setting
      at = std::min(text.find('}', at), text.size());
    else if ((at == 0 && !name.empty()) || starts_key_of_server(text, at) || at == after_typo)
      if (auto missing = missing_in(values, read_switch(rest)); !missing.empty())
        return missing;
  }
  return {};
}

std::string_view missing_protection_in_variable(std::string_view name, std::string_view value,
                                                const options& values) {
  if (name == "JAVA_OPT" || name == "JAVA_OPT_EXT")
    return missing_protection("", unread_java_words(value), values);
  if (name.starts_with("JAVA_") || name == "SPRING_APPLICATION_JSON")
    return missing_protection("", value, values);
  // `docker --link` passes on the variables of another container.
  if (!is_own_variable(name) || name.contains("_ENV_")
      || parse_boolean(without_quotes(trimmed(value))) != true)
    return {};
  auto meant = is_ignored_variable(name) ? "" : key_of_variable(name, 2);
  return missing_protection(meant.empty() ? name : meant, value, values);
}

bool mentions_protection(std::string_view name, std::string_view value) {
  return is_own_variable(name) && is_about_protection(name)
         && parse_boolean(trimmed(value)) == true;
}

std::vector<joined_switch> switches_in_comments(std::string_view text) {
  constexpr std::string_view on = "=true";
  std::vector<joined_switch> all;
  for (std::size_t number = 1; !text.empty(); ++number) {
    auto line = trimmed(take_line(text));
    auto at = line.rfind("nacos.");
    if (!line.starts_with('#') || !line.ends_with(on) || at == line.npos
        || !starts_key_of_server(line, at))
      continue;
    auto before = line.substr(0, at);
    bool is_quoted = before.find_last_of(" \t#!`'\"([{<") == at - 1 || before.ends_with("-D")
                     || before.ends_with(" --");
    if (!is_quoted)
      all.push_back({number, std::string(line.substr(at, line.size() - on.size() - at)),
                     before.back() == ':' || static_cast<unsigned char>(before.back()) >= 0x80});
  }
  return all;
}

} // namespace nacre
