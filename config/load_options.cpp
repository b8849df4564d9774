#include "config/load_options.hpp"

#include "config/base64.hpp"
#include "config/command_line.hpp"
#include "config/company_logins.hpp"
#include "config/ignored_keys.hpp"
#include "config/java_options.hpp"
#include "config/join_list.hpp"
#include "config/key_names.hpp"
#include "config/mistyped_settings.hpp"
#include "config/nacos_database.hpp"
#include "config/option_table.hpp"
#include "config/pasted_line.hpp"
#include "config/placeholders.hpp"
#include "config/properties.hpp"
#include "config/version.hpp"
#include "config/visible_text.hpp"

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <optional>
#include <set>
#include <system_error>
#include <utility>

#include <unistd.h>

namespace nacre {

namespace {

constexpr std::string_view lookup_key = "nacos.core.member.lookup.type";

/// The start script of the container image.
constexpr auto image_start_script = "/home/nacos/bin/docker-startup.sh";

/// A `key = value` from a file or --set.
struct entry {
  std::string key;
  std::string canonical;
  std::string value;
  /// Where it comes from, for error messages.
  std::string source;
};

std::string read_text(const std::filesystem::path& file) {
  std::string text(properties_bytes_max + 1, '\0'); // the parser rejects longer texts
  errno = 0;
  std::ifstream in(file, std::ios::binary);
  in.read(text.data(), static_cast<std::streamsize>(text.size()));
  if (in.bad() || (in.fail() && !in.eof()))
    throw config_error(file.string() + ": " + std::generic_category().message(errno)
                       + ", expected a properties file");
  text.resize(static_cast<std::size_t>(in.gcount()));
  if (is_utf16(text))
    throw config_error(file.string() + ": encoded as UTF-16, expected UTF-8");
  return text;
}

const std::map<std::string, const option_row*>& rows_by_key() {
  static const auto rows = [] {
    std::map<std::string, const option_row*> result;
    for (const auto& row : option_table())
      for (const auto& key : row.keys)
        result.emplace(canonical_key(key), &row);
    return result;
  }();
  return rows;
}

/// Each with its source.
using joined_switches = std::vector<std::pair<std::string, joined_switch>>;

/// @param warnings receives the lines that Java's rules make ineffective
std::vector<entry> read_file(const std::filesystem::path& file, std::vector<std::string>& warnings,
                             joined_switches& comments) {
  try {
    std::vector<entry> result;
    std::map<std::string, property> options;
    auto text = read_text(file);
    for (auto& x : switches_in_comments(text))
      comments.emplace_back(file.string() + ":" + std::to_string(x.line), std::move(x));
    for (const auto& x : parse_properties(text)) {
      std::string key(trimmed(x.key));
      auto source = file.string() + ":" + std::to_string(x.line);
      for (const auto& line : x.continuations)
        if (auto lost = key_in_continuation(line); !lost.empty())
          warnings.push_back(source
                             + ": the line ends with a backslash, so the following line with "
                             + lost + " is part of its value and has no effect");
      result.push_back({key, canonical_key(key), x.value, source});
      if (!rows_by_key().contains(result.back().canonical))
        continue;
      auto earlier = std::exchange(options[result.back().canonical], x);
      if (earlier.line != 0 && trimmed(earlier.value) != trimmed(x.value))
        warnings.push_back(source + ": " + key + " replaces another value in line "
                           + std::to_string(earlier.line));
    }
    return result;
  } catch (const properties_error& error) {
    throw config_error(file.string() + (error.line ? ":" + std::to_string(error.line) : "") + ": "
                       + error.what());
  }
}

const option_row& row_of(std::string_view key) { return *rows_by_key().at(canonical_key(key)); }

/// Kubernetes and Docker describe other services in the environment of every container. Without
/// these checks, a service called `server` would set the port, and one called `nacre` would cause
/// warnings.
bool is_link_url(std::string_view name, std::string_view value) {
  return name.ends_with("_PORT") && value.contains("://");
}

bool is_service_link(std::string_view name, std::string_view value) {
  auto port = name.find("_PORT_");
  bool is_port = port != name.npos && name.find_first_of("0123456789", port) == port + 6;
  bool is_docker_link =
    name.contains("_ENV_") || (name.ends_with("_NAME") && value.starts_with('/'));
  return is_link_url(name, value) || is_port || is_docker_link || name.ends_with("_SERVICE_HOST")
         || name.contains("_SERVICE_PORT");
}

bool is_empty(std::string_view value) { return without_quotes(trimmed(value)).empty(); }

/// Also true for a symbolic link without a target, and if the folder is hidden from this user.
/// Reading the file then gives an error.
bool may_exist(const std::filesystem::path& file) {
  std::error_code hidden;
  return exists(file, hidden) || hidden || is_symlink(file, hidden);
}

/// Nacos accepts short identity values, which can be guessed. Together with the key for tokens,
/// which all nodes share too, the value is long enough. It only signs messages, so it reveals
/// neither.
void extend_identity(options& values) {
  auto& key = values.access.token_key;
  auto& previous = values.cluster.previous_identity_value;
  auto& own = values.cluster.identity_value;
  // While the key is being changed, other nodes may have extended the value with the other one.
  if (previous.empty() && !own.empty() && own.size() < identity_chars_min
      && decode_token_key(values.access.previous_token_key))
    previous = own + ':' + values.access.previous_token_key;
  for (auto* value : {&own, &previous})
    if (!value->empty() && value->size() < identity_chars_min && decode_token_key(key))
      value->append(":").append(key);
  if (previous.size() < identity_chars_min)
    previous.clear(); // no member can have started with it
}

/// Empty if the key for tokens can be used, or is not set.
std::string_view token_key_flaw(std::string_view key) {
  if (is_public_token_key(key))
    return "is an example that everyone knows";
  return key.empty() || decode_token_key(key) ? "" : "is not a Base64 string of at least 32 bytes";
}

/// Files of Nacos contain example keys even if authentication is off. They must not stop such a
/// node, nor let anybody sign an administrator's token.
void drop_unusable_token_keys(access_options& access, std::vector<std::string>& warnings) {
  for (auto* key : {&access.token_key, &access.previous_token_key})
    if (auto flaw = token_key_flaw(*key); !flaw.empty()) {
      warnings.push_back("a key for tokens is ignored, because it " + std::string(flaw));
      key->clear();
    }
}

void complete_access(options& values, std::vector<std::string>& warnings) {
  auto& access = values.access;
  // The image of Nacos 3 needs these three secrets, and protects both APIs by default.
  bool has_secrets = !access.token_key.empty() && !values.cluster.identity_key.empty()
                     && !values.cluster.identity_value.empty();
  if (!access.is_enabled())
    drop_unusable_token_keys(access, warnings);
  for (auto* x : {&access.admin_enabled, &access.console_enabled})
    if (has_secrets && !x->has_value())
      *x = true;
}

/// Each line is a reason not to start.
using error_list = std::vector<std::string>;

void add_contradictions(error_list& errors, const options& values);

/// @param name a key or a variable
void check_token_key(error_list& errors, std::string_view key, const std::string& name) {
  if (auto flaw = token_key_flaw(key); !flaw.empty())
    errors.push_back(name + ' ' + std::string(flaw) + ", expected the output of "
                     + "openssl rand -base64 32. Without a key, the cluster creates one"
                     + pasted_secret("-e " + spaced_variable(name), "nacre-token.key"));
}

void stop_at(const error_list& errors) {
  if (auto lines = join_list(errors, "\n"); !lines.empty())
    throw config_error(lines);
}

class loader {
public:
  loader(const command_line& line, const environment& variables, std::filesystem::path folder = {},
         options preset = {})
    : line_(line), variables_(variables), folder_(std::move(folder)), values_(std::move(preset)) {
    for (const auto& [key, value] : line.settings)
      settings_.push_back({key, canonical_key(key), value, "command line option --set"});
  }

  loaded_options run(start_check check) {
    read();
    check_protections();
    check_client_auth(values_.connections, "nacos.remote.server.rpc.tls.");
    check_client_auth(values_.xds, "nacre.xds.tls.");
    check_client_auth(values_.cluster, "nacos.remote.peer.rpc.tls.");
    values_.access.oidc.lacks_admin_roles =
      !assigned_.contains("nacos.plugin.auth.oidc.admin-role");
    add_contradictions(errors_, values_);
    values_.access.is_unset = !assigned_.contains("nacos.core.auth.enabled");
    values_.database_settings = database_settings(
      [this](std::string_view name) { return find_placeholder(name); }, is_set_to_standalone());
    if (check)
      check(errors_, values_, mode_is_set());
    if (!errors_.empty() && values_.access.is_unset && values_.access.token_key.empty())
      check_token_key(errors_, given_key_,
                      values_.access.token_key_name); // the choice may be `true`
    stop_at(errors_);
    validate(values_);
    return {std::move(values_), warnings(), {}, mode_is_set()};
  }

  options run_unchecked() {
    read();
    if (!errors_.empty())
      throw config_error(errors_.front());
    return std::move(values_);
  }

  std::filesystem::path file() { return find_file(); }

private:
  void read() {
    if (auto file = find_file(); !file.empty()) {
      properties_ = read_file(file, warnings_, comments_);
      warn_of_other_files(file);
    }
    read_more_files();
    check_names(properties_);
    find_unknown_variables();
    check_names(settings_);
    const auto& table = option_table();
    auto each_row = [&](auto apply) {
      for (const auto& row : table) {
        try {
          (this->*apply)(row);
        } catch (const config_error& invalid) {
          invalid_.emplace_back(row.part, invalid.what());
        }
      }
    };
    each_row(&loader::apply_properties);
    each_row(&loader::apply_variables);
    each_row(&loader::apply_settings);
    each_row(&loader::apply_flag);
    given_key_ = values_.access.token_key;
    if (!given_key_.empty())
      values_.access.token_key_name = names_in_effect_[&row_of(values_.access.token_key_name)].key;
    extend_identity(values_);
    complete_access(values_, warnings_);
    report_invalid_values();
    keep_silent_clients();
    for (auto& line : company_login_warnings(values_.access))
      warnings_.push_back(std::move(line));
    if (!values_.http.tls.bundle.empty())
      ignored_.insert("server.ssl.bundle");
    if (values_.connections.tls_client_auth)
      find_unchecked_certificates(values_.connections, "nacos.remote.server.rpc.tls.");
    if (values_.xds.tls_client_auth)
      find_unchecked_certificates(values_.xds, "nacre.xds.tls.");
    find_unchecked_certificates(values_.cluster, "nacos.remote.peer.rpc.tls.");
  }

  /// The file may be in the data folder, so this reads that option from the other sources first.
  std::filesystem::path find_file() {
    if (!line_.config_file.empty())
      return folder_ / line_.config_file;
    if (auto given = variable("NACRE_CONFIG"); given && !given->empty())
      return folder_ / *given;
    const auto& row = row_of("nacre.data-dir");
    auto preset = values_;
    apply_variables(row);
    apply_settings(row);
    apply_flag(row);
    auto data = std::exchange(values_, std::move(preset)).data_dir;
    warnings_.clear(); // the sources will be read again
    for (const auto& place : {data / "conf", std::filesystem::path("conf")}) {
      auto file = folder_ / place / "application.properties";
      if (may_exist(file))
        return file;
    }
    return {};
  }

  /// Why the node doesn't use the options of this part. Empty if it does.
  std::string_view why_unused(option_part part) const {
    switch (part) {
      case option_part::ldap:
        return values_.access.uses_ldap() ? "" : "logins with ldap are off";
      case option_part::oidc:
        return values_.access.uses_oidc() ? "" : "logins with oidc are off";
      case option_part::dns:
        return values_.dns.enabled ? "" : "DNS is off";
      case option_part::xds:
        return values_.xds.enabled ? "" : "xDS is off";
      case option_part::dns_and_xds:
        return values_.dns.enabled || values_.xds.enabled ? "" : "DNS and xDS are off";
      case option_part::cluster:
        return is_set_to_standalone() ? "the mode is standalone" : "";
      case option_part::node:
        break;
    }
    return "";
  }

  bool mode_is_set() const {
    return assigned_.contains("nacre.mode") || assigned_.contains("nacos.standalone");
  }

  bool is_set_to_standalone() const {
    return mode_is_set() && values_.mode == node_mode::standalone;
  }

  /// Files of Nacos also contain the options of parts that are off.
  void report_invalid_values() {
    for (const auto& [part, error] : invalid_) {
      if (auto why = why_unused(part); why.empty())
        errors_.push_back(error);
      else
        warnings_.push_back(error + ". Ignored, because " + std::string(why));
    }
  }

  /// Whether a value in the file refers to this key.
  bool is_in_placeholder(const std::string& canonical) const {
    return std::ranges::any_of(properties_, [&](const entry& x) {
      auto value = !x.value.contains("${") ? std::string() : canonical_key(x.value);
      return value.contains("${" + canonical + '}') || value.contains("${" + canonical + ':');
    });
  }

  /// Files of Nacos also contain keys of Spring, of plug-ins, and those that only placeholders use.
  /// So an unknown key stops the start only if it was probably meant as an option of this node.
  void check_names(const std::vector<entry>& entries) {
    for (const auto& x : entries) {
      if (rows_by_key().contains(x.canonical))
        continue;
      if (auto mistake = mistake_in(x); !mistake.empty())
        errors_.push_back(x.source + ": " + mistake);
      (is_ignored_key(x.key) ? ignored_ : unknown_).insert(x.key);
    }
  }

  /// @param x an entry whose key is no option
  std::string mistake_in(const entry& x) const {
    bool is_own = x.canonical.starts_with("nacre.");
    auto similar = is_ignored_key(x.key) ? "" : similar_key(x.key);
    auto mistake = is_own || !similar.empty() ? "unknown key " + in_quotes(x.key)
                                                  + (similar.empty() ? ", see --help" : similar)
                                              : mistake_in_line(x.key, x.value);
    return mistake.empty() || (!is_own && is_in_placeholder(x.canonical)) ? "" : mistake;
  }

  static std::string similar_key(std::string_view key) {
    std::vector<std::string> known;
    for (const auto& row : option_table())
      known.append_range(row.keys);
    return suggestion(key, known);
  }

  /// Finds whatever has no effect, and asks for a protection that is off.
  void check_protections() {
    for (const auto* entries : {&properties_, &settings_})
      for (const auto& x : *entries) {
        bool is_option = rows_by_key().contains(x.canonical);
        auto missing = missing_protection(is_option ? "" : x.key, x.value, values_);
        if (!missing.empty()
            && (is_option || (mistake_in(x).empty() && !is_in_placeholder(x.canonical))))
          errors_.push_back(x.source + ": the line with " + in_quotes(x.key) + " can't switch on "
                            + std::string(missing)
                            + ", expected an option of --help on a line of its own");
      }
    for (const auto& [source, x] : comments_)
      if (!missing_protection(x.key, "true", values_).empty())
        (x.may_be_prose ? warnings_ : errors_)
          .push_back(source + ": " + printable(x.key)
                     + "=true is part of a comment. As a setting, it needs a line of its own");
    auto known = known_variables();
    for (const auto& [name, value] : variables_) {
      if (std::ranges::contains(known, name))
        continue;
      auto missing = missing_protection_in_variable(name, value, values_);
      if (!missing.empty() && !used_.contains(canonical_key(name))
          && !is_in_placeholder(canonical_key(name)))
        errors_.push_back("environment variable " + in_quotes(name) + " has no effect, so "
                          + std::string(missing) + " would be off" + suggestion(name, known));
    }
  }

  /// Client certificates need TLS. Sites switch it off with `enableTls=false` and keep the other
  /// lines, so that is only a warning.
  void check_client_auth(const grpc_tls_options& port, const std::string& prefix) {
    auto tls = prefix + "enableTls";
    if (!port.tls_client_auth || port.tls_enabled || !why_unused(row_of(tls).part).empty())
      return;
    (assigned_.contains(tls) ? warnings_ : errors_)
      .push_back(prefix + "mutualAuthEnable = true needs " + tls
                 + " = true. Without TLS, the port asks for no certificates");
  }

  static std::vector<std::string> known_variables() {
    std::vector<std::string> all{"NACRE_CONFIG", "NACRE_SERVER", "NACRE_USER", "NACRE_PASSWORD",
                                 "NACRE_PASSWORD_FILE"};
    for (const auto& row : option_table())
      for (const auto& name : environment_names(row))
        all.push_back(name);
    return all;
  }

  /// Spring reads further files next to this one.
  void warn_of_other_files(const std::filesystem::path& file) {
    std::error_code unreadable;
    if (file.filename() == "application.properties")
      for (const auto& x : std::filesystem::directory_iterator(file.parent_path(), unreadable))
        if (auto name = x.path().filename().string();
            (name.starts_with("application-") && name.ends_with(".properties"))
            || name == "application.yml" || name == "application.yaml")
          warnings_.push_back(printable(x.path().string()) + " is not read, only " + file.string());
  }

  /// Most unknown variables only cause a warning, because container platforms set some of their
  /// own.
  void find_unknown_variables() {
    auto ours = known_variables();
    for (const auto& [name, value] : variables_) {
      if (std::ranges::contains(ours, name))
        continue;
      if (is_ignored_variable(name))
        ignored_.insert(name);
      else if ((name.starts_with("NACRE_") || name.starts_with("SERVER_SSL_")
                || mentions_protection(name, value))
               && !is_service_link(name, value))
        warnings_.push_back("environment variable " + in_quotes(name) + " is unknown and ignored"
                            + suggestion(name, ours));
    }
    for (const auto& key : unused_java_options(variables_))
      warnings_.push_back("JAVA_OPT sets " + printable(key)
                          + ", which only has an effect in nacre's container image");
  }

  /// Nacos' container image has these files in its working folder. Commands in a container don't
  /// know the variables of its start script, so they have to find the files too.
  void read_more_files() {
    if (!line_.config_file.empty() || !variable("NACRE_CONFIG").value_or("").empty())
      return;
    for (auto* name : {"application.properties", "custom.properties"}) {
      auto file = folder_ / "init.d" / name;
      if (may_exist(file))
        for (auto& entry : read_file(file, warnings_, comments_))
          properties_.push_back(std::move(entry));
    }
  }

  void apply_properties(const option_row& row) { apply_entries(row, properties_); }
  void apply_settings(const option_row& row) { apply_entries(row, settings_); }

  void apply_entries(const option_row& row, const std::vector<entry>& entries) {
    for (auto key = row.keys.rbegin(); key != row.keys.rend(); ++key) {
      auto wanted = canonical_key(*key);
      for (const auto& entry : entries)
        if (entry.canonical == wanted)
          apply(row, entry);
    }
  }

  void apply_variables(const option_row& row) {
    auto names = environment_names(row);
    for (auto name = names.rbegin(); name != names.rend(); ++name)
      if (auto value = variable(*name); value && (!is_empty(*value) || row.empty_counts))
        assign_named(row, *name, "environment variable " + *name, row.keys[0], *value, *value);
  }

  void apply_flag(const option_row& row) {
    if (auto given = line_.flags.find(row.flag); given != line_.flags.end())
      assign(row, "command line option " + row.flag, row.keys[0], given->second, given->second);
  }

  void apply(const option_row& row, const entry& entry) {
    try {
      auto look_up = [this](std::string_view name) {
        used_.insert(canonical_key(name));
        return find_placeholder(name);
      };
      auto value = resolve_placeholders(entry.value, look_up);
      // As in Spring, a key without a value is not set, unless an empty value has a meaning.
      if (options scratch; is_empty(value) && !row.set(scratch, ""))
        return;
      // An error shows the value as it was written: a placeholder may stand for a secret.
      assign_named(row, entry.key, entry.source, entry.key, value, entry.value);
    } catch (const placeholder_error& error) {
      throw config_error(entry.source + ": " + entry.key + ": " + error.what());
    }
  }

  /// Like `assign`, with the rules of `option_row::is_renamed`. @param name a key or a variable
  void assign_named(const option_row& row, const std::string& name, const std::string& source,
                    const std::string& key, std::string_view value, std::string_view shown) {
    if (!row.is_renamed)
      return assign(row, source, key, value, shown);
    auto& earlier = names_in_effect_[&row];
    bool is_other = !earlier.value.empty() && earlier.canonical != canonical_key(name);
    if (is_other && is_empty(value))
      return;
    auto before = row.get(values_);
    assign(row, source, key, value, shown);
    if (is_other && row.get(values_) != before)
      warnings_.push_back(source + ": " + key + " replaces another value from " + earlier.source);
    earlier = {name, canonical_key(name), is_empty(value) ? "" : std::string(value), source};
  }

  void assign(const option_row& row, const std::string& source, const std::string& key,
              std::string_view value, std::string_view shown) {
    // Docker keeps the quotes of an --env-file. They are removed only where they are invalid.
    auto text = trimmed(value);
    bool is_valid = row.set(values_, text);
    if (is_valid && without_quotes(text) != text && row.get(values_) == text)
      warnings_.push_back(source + ": " + key + ": the quotes around the value are part of it");
    if (!is_valid && !row.set(values_, without_quotes(text))) {
      auto problem = source + ": " + key + " = " + (row.secret ? "(hidden)" : in_quotes(shown))
                     + (shown == value ? "" : " with its placeholders replaced") + ", expected "
                     + row.wanted;
      auto nearest = nearest_value(row, key, without_quotes(text));
      if (nearest.empty() || !row.set(values_, nearest))
        throw config_error(problem);
      warnings_.push_back(problem + ". Using " + nearest);
    }
    assigned_.insert(row.keys[0]);
    if (row.keys[0] == lookup_key)
      lookup_warning_ = values_.cluster.lookup.empty() && !value.empty()
                          ? source + ": " + key + " = " + in_quotes(shown)
                              + " is unknown and ignored, expected " + row.wanted
                          : "";
  }

  /// Nacos accepts numbers that this node can't use. With them, a file that works there has to
  /// start the node, too. Returns an empty text if there is none.
  static std::string nearest_value(const option_row& row, std::string_view key,
                                   std::string_view text) {
    bool is_own = canonical_key(key).starts_with("nacre.");
    return row.nearest && !is_own ? row.nearest(text) : "";
  }

  /// Lengthens a time that this node can use alone, but not together with another one. Nacos
  /// accepts it, so the node has to start.
  void keep_silent_clients() {
    auto& cluster = values_.cluster;
    if (cluster.silent_clients_after > cluster.verify_interval)
      return;
    cluster.silent_clients_after = cluster.verify_interval + milliseconds(1);
    warnings_.push_back("nacos.naming.client.expired.time is not longer than "
                        "nacos.core.protocol.distro.data.verify.intervalMs. Using "
                        + std::to_string(cluster.silent_clients_after.count()));
  }

  void find_unchecked_certificates(const grpc_tls_options& port, const std::string& prefix) {
    if (port.tls_enabled && port.tls_trust_all && port.tls_trust_file.empty())
      warnings_.push_back(prefix + "trustAll = true: any certificate is accepted. To check them, "
                          + "set " + prefix + "trustCollectionCertFile");
  }

  std::optional<std::string_view> variable(std::string_view name) const {
    auto found = variables_.find(name);
    if (found == variables_.end() || is_link_url(name, found->second))
      return std::nullopt;
    return found->second;
  }

  /// Searches in Spring's order: command line, environment, file.
  std::optional<placeholder_value> find_placeholder(std::string_view name) const {
    if (const auto* value = find_last(settings_, name))
      return placeholder_value{*value, true};
    for (const auto& spelled : {std::string(name), spaced_variable(name), compact_variable(name)})
      if (auto value = variable(spelled))
        return placeholder_value{std::string(*value), false};
    if (const auto* value = find_last(properties_, name))
      return placeholder_value{*value, true};
    return std::nullopt;
  }

  static const std::string* find_last(const std::vector<entry>& entries, std::string_view name) {
    auto found = std::find_if(
      entries.rbegin(), entries.rend(),
      [wanted = canonical_key(name)](const entry& x) { return x.canonical == wanted; });
    return found == entries.rend() ? nullptr : &found->value;
  }

  std::vector<std::string> warnings() const {
    auto lines = warnings_;
    if (!lookup_warning_.empty())
      lines.push_back(lookup_warning_);
    if (auto names = without_effect(ignored_); !names.empty())
      lines.push_back("these settings of Nacos have no effect here: " + names);
    if (auto names = without_effect(unknown_); !names.empty())
      lines.push_back("these settings are unknown and have no effect: " + names);
    return lines;
  }

  /// The names, separated by commas, except for those that a placeholder uses.
  std::string without_effect(const std::set<std::string>& names) const {
    std::string result;
    for (const auto& name : names)
      if (!used_.contains(canonical_key(name)))
        result += (result.empty() ? "" : ", ") + printable(name);
    return result;
  }

  const command_line& line_;
  const environment& variables_;
  /// Where relative paths of the properties file start.
  const std::filesystem::path folder_;
  std::vector<entry> properties_;
  std::vector<entry> settings_;
  /// Names of settings that have no effect, as they were written.
  std::set<std::string> ignored_;
  std::set<std::string> unknown_;
  joined_switches comments_;
  /// Canonical keys that placeholders use.
  std::set<std::string> used_;
  options values_;
  /// The key for tokens, even if it is ignored.
  std::string given_key_;
  /// The first key of each option that a source has set.
  std::set<std::string> assigned_;
  /// The key or variable that has given each renamed option its value.
  std::map<const option_row*, entry> names_in_effect_;
  std::vector<std::string> warnings_;
  error_list errors_;
  /// The errors of invalid values, each with the part that its option belongs to.
  std::vector<std::pair<option_part, std::string>> invalid_;
  /// A warning if the lookup type that was set last is unknown.
  std::string lookup_warning_;
};

/// Spring accepts more than paths here.
void check_path(error_list& errors, std::string_view key, std::string_view path) {
  if (path.starts_with("classpath:"))
    errors.push_back(std::string(key) + " = " + in_quotes(path)
                     + ": only Java has a classpath, expected the path of a file");
  else if (path.contains("-----BEGIN"))
    errors.push_back(std::string(key) + " contains a key or certificate, expected its path");
}

/// TLS needs its files.
void check_tls(error_list& errors, const grpc_tls_options& port, const std::string& prefix) {
  if (!port.tls_enabled)
    return;
  std::pair<std::string, const std::string*> files[] = {
    {prefix + "certPrivateKey", &port.tls_key_file},
    {prefix + "certChainFile", &port.tls_certificate_file},
    {prefix + "trustCollectionCertFile", &port.tls_trust_file},
  };
  for (const auto& [key, file] : files) {
    check_path(errors, key, *file);
    if (file->empty() && file != &port.tls_trust_file)
      errors.push_back(prefix + "enableTls = true needs " + key + ", the path of a PEM file");
  }
  // Nacos accepts any certificate by default, so that a client proves nothing with it.
  if (port.tls_client_auth && port.tls_trust_file.empty() && !port.tls_trust_all)
    errors.push_back(prefix + "mutualAuthEnable = true needs " + prefix
                     + "trustCollectionCertFile, the path of a PEM file. To accept any "
                       "certificate, as Nacos does by default, set "
                     + prefix + "trustAll = true");
}

/// HTTPS needs its files.
void check_https(error_list& errors, const https_options& tls) {
  if (!tls.is_enabled())
    return;
  check_path(errors, "server.ssl.certificate", tls.certificate_file);
  check_path(errors, "server.ssl.certificate-private-key", tls.key_file);
  check_path(errors, "server.ssl.trust-certificate", tls.trust_file);
  check_path(errors, "server.ssl.key-store", tls.key_store);
  check_path(errors, "server.ssl.trust-store", tls.trust_store);
  bool has_pem_files = !tls.certificate_file.empty() && !tls.key_file.empty();
  if (!has_pem_files && (tls.key_store.empty() || !tls.certificate_file.empty()))
    errors.push_back("TLS on the main port needs server.ssl.certificate and "
                     "server.ssl.certificate-private-key, or server.ssl.key-store. To use plain "
                     "HTTP, set server.ssl.enabled=false");
  if (tls.client_auth != "none" && tls.trust_file.empty() && tls.trust_store.empty())
    errors.push_back("server.ssl.client-auth = " + tls.client_auth
                     + " needs server.ssl.trust-certificate or server.ssl.trust-store");
}

/// Files of Nacos contain these settings even if authentication is off, so they are checked only if
/// it is on.
void check_access(error_list& errors, const access_options& access) {
  if (!access.is_enabled())
    return;
  check_token_key(errors, access.token_key, access.token_key_name);
  check_token_key(errors, access.previous_token_key, "nacre.auth.previous-token-secret-key");
  check_path(errors, "nacre.auth.trust-file", access.trust_file);
  check_company_logins(errors, access);
}

/// Two logs in one file would remove each other's lines.
void check_log_files(error_list& errors, const log_options& log) {
  if (!log.file.empty() && log.file.lexically_normal() == log.access_file.lexically_normal())
    errors.push_back("nacre.log.file and nacre.log.access-file name the same file");
}

/// A time must be longer than another one that it depends on.
void check_order(error_list& errors, const cluster_options& cluster) {
  struct {
    std::string_view shorter_key;
    milliseconds shorter;
    std::string_view longer_key;
    milliseconds longer;
  } pairs[] = {
    {"nacre.cluster.heartbeat-interval-ms", cluster.heartbeat_interval,
     "nacre.cluster.suspicious-after-ms", cluster.suspicious_after},
    {"nacre.cluster.suspicious-after-ms", cluster.suspicious_after, "nacre.cluster.down-after-ms",
     cluster.down_after},
    {"nacos.core.protocol.distro.data.verify.intervalMs", cluster.verify_interval,
     "nacos.naming.client.expired.time", cluster.silent_clients_after},
  };
  for (const auto& x : pairs)
    if (x.longer <= x.shorter)
      errors.push_back(std::string(x.longer_key) + " = " + std::to_string(x.longer.count())
                       + ", expected more than " + std::string(x.shorter_key) + " = "
                       + std::to_string(x.shorter.count()));
}

/// Checks the values that are only invalid together with others.
void add_contradictions(error_list& errors, const options& values) {
  check_access(errors, values.access);
  check_log_files(errors, values.log);
  check_https(errors, values.http.tls);
  check_tls(errors, values.connections, "nacos.remote.server.rpc.tls.");
  if (values.xds.enabled)
    check_tls(errors, values.xds, "nacre.xds.tls.");
  if (values.mode == node_mode::cluster) {
    check_tls(errors, values.cluster, "nacos.remote.peer.rpc.tls.");
    auto new_secret = pasted_secret(
      "-e NACOS_AUTH_IDENTITY_KEY=x-nacre-node -e NACOS_AUTH_IDENTITY_VALUE", "nacre-cluster.key");
    if (auto missing = missing_identity(values.cluster); !missing.empty())
      errors.push_back("cluster mode needs a secret that all nodes share: set " + missing
                       + new_secret);
    if (has_public_identity(values.cluster))
      errors.push_back(
        "anyone could join this cluster, because its secret or its previous secret relies on an "
        "example key from Nacos' documentation. Set nacos.core.auth.server.identity.value or "
        "NACOS_AUTH_IDENTITY_VALUE to the output of openssl rand -hex 24, the same on all nodes"
        + new_secret);
    check_order(errors, values.cluster);
  }
}

} // namespace

std::string missing_identity(const cluster_options& cluster) {
  std::string missing;
  if (cluster.identity_key.empty())
    missing = "nacos.core.auth.server.identity.key or NACOS_AUTH_IDENTITY_KEY (a header's name, "
              "e.g. x-nacre-node)";
  if (cluster.identity_value.size() < identity_chars_min)
    missing += std::string(missing.empty() ? "" : " and ")
               + "nacos.core.auth.server.identity.value or NACOS_AUTH_IDENTITY_VALUE (at least "
               + std::to_string(identity_chars_min)
               + " characters, e.g. the output of openssl rand -hex 24)";
  return missing;
}

bool has_public_identity(const cluster_options& cluster) {
  auto is_public = [](std::string_view x) {
    return is_public_token_key(x.substr(x.rfind(':') + 1));
  };
  return is_public(cluster.identity_value) || is_public(cluster.previous_identity_value);
}

bool runs_in_image() {
  std::error_code unreadable;
  return std::filesystem::exists(image_start_script, unreadable);
}

environment process_environment() {
  environment result;
  for (char** variable = environ; variable && *variable; ++variable) {
    std::string_view text = *variable;
    if (auto equals = text.find('='); equals != text.npos)
      result.emplace(text.substr(0, equals), text.substr(equals + 1));
  }
  add_java_options(result, runs_in_image());
  return result;
}

loaded_options load_options(int argc, const char* const* argv, const environment& variables,
                            start_check check) {
  auto line = parse_command_line(argc, argv);
  if (line.help)
    return {{}, {}, line.help_topic.empty() ? help_text() : help_text(line.help_topic), false};
  if (line.version) {
    auto commit = own_build().commit;
    auto text = "nacre " NACRE_VERSION + (commit.empty() ? "" : " (" + commit + ")") + "\n";
    return {{}, {}, std::move(text), false};
  }
  return loader(line, variables).run(check);
}

std::filesystem::path find_properties(const node_start& node) {
  return loader(node.line, node.variables, node.folder).file();
}

options read_options(const node_start& node, const options& preset) {
  return loader(node.line, node.variables, node.folder, preset).run_unchecked();
}

void validate(const options& values) {
  error_list errors;
  options copy;
  for (const auto& row : option_table())
    if (auto text = row.get(values); !row.set(copy, text) || row.get(copy) != text)
      errors.push_back(row.keys[0] + " = " + (row.secret ? "(hidden)" : in_quotes(text))
                       + ", expected " + row.wanted);
  add_contradictions(errors, values);
  stop_at(errors);
}

} // namespace nacre
