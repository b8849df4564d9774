// The commands for configurations.
#include <chrono>
#include <iostream>
#include <optional>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/configs/config_arguments.hpp"
#include "cli/configs/encrypted_config.hpp"
#include "cli/configs/missing_configs.hpp"
#include "cli/confirm.hpp"
#include "cli/pages.hpp"
#include "cli/read_content.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/configs/content_format.hpp"
#include "protocol/text/text.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre::cli {

namespace {

/// The answer about a configuration. @throws failure if there is none
std::string find_config(call& c, fields more = {}) {
  auto key = config_of(c);
  more.insert(more.begin(), key.begin(), key.end());
  try {
    return c.node().get("/v3/admin/cs/config", more);
  } catch (const failure& x) {
    if (x.status() != exit_status::not_found)
      throw;
    // Nacos' own text asks to publish it first, whatever the command.
    throw failure("there is no configuration " + in_quotes(c["CONFIG"]), x.status());
  }
}

/// For reads that decide about a write: an isolated node doesn't know the latest changes.
std::string require_current_config(call& c) {
  return find_config(c, {{"consistency", "linearizable"}});
}

/// Adds the condition that the configuration and its gray versions are still as they are now.
/// @throws failure if there is none
void pin_config(call& c, fields& parameters) {
  require_current_config(c);
  auto [group, name] = c.grouped("CONFIG");
  json_answer now(c.node().get("/nacre/admin/configs",
                               {{"namespaceId", c.namespace_id()}, {"key", group + "@@" + name}}));
  std::string versions(now.root()["version"].string().value_or(no_version));
  for (auto& x : now.root()["grayVersions"].elements())
    versions += ',' + cell(x["version"]);
  parameters.emplace_back("ifVersion", std::move(versions));
}

void list_configs(call& c) {
  text_table rows({"CONFIG", "TYPE", "CHANGED", "MD5"});
  auto text = c["TEXT"].empty() ? "" : '*' + c["TEXT"] + '*';
  auto json = read_pages(c.node(), "/v3/admin/cs/config/list",
                         {{"namespaceId", c.namespace_id()},
                          {"groupName", c["--group"]},
                          {"dataId", text},
                          {"search", "blur"}},
                         [&](const json_value& x) {
                           rows.add({grouped_name(x["groupName"], x["dataId"]), cell(x["type"]),
                                     time_text(x["modifyTime"].integer()), cell(x["md5"])});
                         });
  if (rows.size() == 0)
    c.require_namespace();
  c.show(json, rows);
  bool is_whole_namespace = text.empty() && !c.has("--group");
  if (is_whole_namespace && (c["--output"].empty() || c["--output"] == "table"))
    warn_of_missing_configs(c, rows.size() == 0);
}

/// Prints the content without any change, so that it can be written to a file.
void get_config(call& c) {
  auto json = find_config(c);
  json_answer answer(json);
  c.show(json, answer.root()["data"]["content"].string().value_or(""));
}

/// Nothing if a publish must name the type. Empty if the stored one is unknown.
/// @param seen set to `no_version` if there is no configuration
std::optional<std::string> type_to_keep(call& c, std::string& seen) {
  try {
    json_answer stored(require_current_config(c));
    return stored.root()["data"]["type"].text();
  } catch (const not_permitted&) {
    // This user may only write. A new configuration still needs the type of its extension.
    return type_by_name(c["CONFIG"]) == "text" ? std::optional<std::string>("") : std::nullopt;
  } catch (const server_failure& x) {
    throw failure("nothing was published, as the present type can't be read (see --type): "
                  + std::string(x.what()));
  } catch (const failure& x) {
    if (x.status() != exit_status::not_found)
      throw;
    seen = no_version;
    return std::nullopt;
  }
}

/// Nacos' API accepts broken contents, so the command checks them itself. The node reports a
/// content on which the check gives up.
void refuse_broken_content(const call& c, const std::string& content, std::string_view type) {
  auto data_id = c.grouped("CONFIG").name;
  auto format = format_of(data_id, type, "");
  if (!format || c.has("--force"))
    return;
  using clock = std::chrono::steady_clock;
  auto end = clock::now() + syntax_timeout;
  auto found = syntax::check(format->what, content, [end] { return clock::now() >= end; });
  if (found.what == syntax::verdict::kind::broken)
    throw failure(with_visible_characters(syntax_message(data_id, *format, found))
                  + ". To publish it anyway, add --force");
}

/// Clients don't find a configuration in a misspelled namespace. Scripts may publish before anybody
/// creates the namespace, so they only get a warning.
void warn_of_missing_namespace(call& c) {
  try {
    c.require_namespace();
  } catch (const failure& missing) {
    std::cerr << "nacre: " << missing.what() << std::endl;
    confirm_on_terminal("Publish there anyway?");
  }
}

void send_content(call& c, const std::string& content) {
  auto parameters = config_of(c);
  auto seen = refuse_to_replace_encrypted(c);
  add_publish_options(c, parameters);
  auto type = c.has("--type") ? std::optional(c["--type"]) : type_to_keep(c, seen);
  if (!type)
    parameters.emplace_back("type", type_by_name(c["CONFIG"]));
  refuse_broken_content(c, content, type.value_or(""));
  if (!seen.empty())
    parameters.emplace_back("ifVersion", seen);
  parameters.emplace_back("content", content);
  // In later versions of the API, a request also replaces the details that it doesn't contain.
  c.node().send("POST", "/v1/cs/configs", parameters);
}

void publish_config(call& c) {
  warn_of_missing_namespace(c);
  auto content = read_text(c["FILE"]);
  if (is_blank(content))
    throw failure("the content is empty, so nothing was published");
  try {
    send_content(c, content);
  } catch (const state_conflict&) {
    send_content(c, content); // the user has seen no version, so only the checks are repeated
  }
  c.out << "published: " << printable(c["CONFIG"]) << '\n';
}

void remove_config(call& c) {
  auto parameters = config_of(c);
  pin_config(c, parameters); // fails if there is none, as removing doesn't
  if (!c.has("--yes"))
    confirm_on_terminal("Delete " + printable(c["CONFIG"]) + " from " + c.place() + '?');
  c.node().send("DELETE", "/v3/admin/cs/config", parameters);
  c.out << "removed: " << printable(c["CONFIG"]) << '\n';
}

std::string operation_of(const json_value& event) {
  auto type = cell(event["opType"]);
  return type.starts_with('I') ? "created" : type.starts_with('D') ? "removed" : "changed";
}

void show_history(call& c) {
  text_table rows({"CHANGE", "TIME", "WHAT", "USER", "ADDRESS", "VERSION", "MESSAGE"});
  auto json =
    read_pages(c.node(), "/v3/admin/cs/history/list", config_of(c), [&](const json_value& x) {
      auto gray = x["grayName"].string().value_or("");
      auto approval = x["approvedBy"] ? ", approved by " + cell(x["approvedBy"]) : "";
      rows.add({cell(x["id"]), time_text(x["modifyTime"].integer()), operation_of(x),
                cell(x["srcUser"]) + approval, cell(x["srcIp"]),
                std::string(gray.empty() ? "formal" : gray), cell(x["message"])});
    });
  if (rows.size() == 0)
    find_config(c); // fails if there is none
  c.show(json, rows);
}

/// A change in the history of a configuration.
struct past_change {
  /// As in the list: `created`, `changed` or `removed`.
  std::string what;
  /// The version for certain clients that was changed. Empty: the one for all.
  std::string gray;
};

/// The change that the user names. @throws failure if the configuration has no such change
past_change find_change(call& c) {
  std::optional<past_change> found;
  read_pages(c.node(), "/v3/admin/cs/history/list", config_of(c), [&](const json_value& x) {
    if (cell(x["id"]) == c["CHANGE"])
      found = {operation_of(x), x["grayName"].text()};
  });
  if (!found)
    throw failure(printable(c["CONFIG"]) + " has no change " + in_quotes(c["CHANGE"])
                    + ", see nacre configs history",
                  exit_status::not_found);
  if (found->gray == rollout_name)
    throw failure(std::string(no_rollback_of_rollouts));
  return *found;
}

fields change_of(const call& c) {
  auto [group, name] = c.grouped("CONFIG");
  return {
    {"namespaceId", c.namespace_id()}, {"group", group}, {"dataId", name}, {"nid", c["CHANGE"]}};
}

/// Restores the content from before a change. If there was none, this removes the configuration.
void undo_change(call& c) {
  auto change = find_change(c);
  auto number = printable(c["CHANGE"]);
  bool removes = change.what == "created";
  auto parameters = change_of(c);
  if (removes && change.gray.empty())
    pin_config(c, parameters); // fails if it is removed already
  auto name = printable(c["CONFIG"]);
  if (!change.gray.empty())
    name = "the version " + printable(change.gray) + " of " + name;
  if (removes && !c.has("--yes")) {
    auto text = name + " was created by change " + number + ", so this deletes it";
    confirm(text + " from " + c.place() + ".\nContinue?",
            text + "; use --yes if you want this, or nacre configs restore for the content of this "
              + "change");
  }
  c.node().send("POST", "/nacre/admin/configs/rollback", parameters);
  if (removes)
    c.out << "removed: " << name << '\n';
  else
    c.out << "rolled back to the content before change " << number << '\n';
}

/// Rolls back to the content that a change published.
void restore_change(call& c) {
  auto change = find_change(c);
  auto number = printable(c["CHANGE"]);
  if (change.what == "removed")
    throw failure("change " + number + " deleted the configuration. To restore it, use "
                  + "nacre configs undo");
  c.node().send("POST", "/nacre/admin/configs/restore", change_of(c));
  c.out << "rolled back to the content of change " << number << '\n';
}

} // namespace

void add_config_commands(command_table& table) {
  constexpr auto subject = "Configurations";
  const auto config = config_argument();
  const argument change{"CHANGE", "Its number in the history."};
  const option yes{"--yes", "", "Don't ask before the configuration is deleted."};
  table.push_back({.subject = subject,
                   .name = "configs list",
                   .help = "Lists the configurations of a namespace.",
                   .arguments = {{"TEXT", "Only data IDs that contain this.", true}},
                   .run = list_configs});
  table.push_back({.subject = subject,
                   .name = "configs get",
                   .help = "Prints the content of a configuration.",
                   .arguments = {config},
                   .run = get_config});
  table.push_back({.subject = subject,
                   .name = "configs publish",
                   .help = "Creates a configuration, or replaces its content.",
                   .arguments = {config, content_argument()},
                   .options = {type_option(),
                               {"--message", "TEXT", "A change message for the history."},
                               force_option()},
                   .run = publish_config});
  table.push_back({.subject = subject,
                   .name = "configs remove",
                   .help = "Deletes a configuration. Its history is kept.",
                   .arguments = {config},
                   .options = {yes},
                   .run = remove_config});
  table.push_back({.subject = subject,
                   .name = "configs history",
                   .help = "Lists the history of a configuration, newest first.",
                   .arguments = {config},
                   .run = show_history});
  table.push_back({.subject = subject,
                   .name = "configs undo",
                   .help = "Rolls back to the content before a change, which undoes later ones "
                           "too. If the change created the configuration, this deletes it.",
                   .arguments = {config, change},
                   .options = {yes},
                   .run = undo_change});
  table.push_back({.subject = subject,
                   .name = "configs restore",
                   .help = "Rolls back to the content that a change published.",
                   .arguments = {config, change},
                   .run = restore_change});
}

} // namespace nacre::cli
