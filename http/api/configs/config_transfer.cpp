#include "http/api/configs/config_transfer.hpp"

#include <algorithm>
#include <ctime>
#include <map>
#include <memory>

#include "config/config_error.hpp"
#include "config/parse_boolean.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/configs/config_search.hpp"
#include "http/api/configs/record_import.hpp"
#include "http/api/spring_parameters.hpp"
#include "http/server/audit.hpp"
#include "http/server/multipart.hpp"
#include "import/config_zip.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/configs/content_format.hpp"
#include "protocol/phrases.hpp"
#include "protocol/text/file_text.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"
#include "protocol/wire/record_version.hpp"

#include <fmt/chrono.h>

namespace nacre {

namespace {

/// An archive is built in memory.
constexpr std::uint64_t export_bytes_max = 64 * 1024 * 1024;

/// The list of ignored files in an answer.
constexpr std::size_t ignored_bytes_max = 8 * 1024 * 1024;

/// Nacos' codes for archives that can't be imported. The status is 200.
constexpr int no_such_namespace = 100001;
constexpr int invalid_metadata = 100002;
constexpr int unreadable_archive = 100004;
constexpr int empty_archive = 100005;
constexpr int nothing_selected = 100006;

/// How a transfer treats configurations that exist already.
enum class existing { abort, skip, overwrite };

existing policy_of(const http_call& c) {
  auto text = c.optional("policy", "ABORT");
  if (equals_ignore_case(text, "SKIP"))
    return existing::skip;
  if (equals_ignore_case(text, "OVERWRITE"))
    return existing::overwrite;
  if (!equals_ignore_case(text, "ABORT"))
    refuse_value(c, "policy must be ABORT, SKIP or OVERWRITE");
  return existing::abort;
}

bool has_namespace(const http_call& c, const std::string& id) {
  return id == default_namespace || c.context().naming.metadata.find_namespace(id);
}

/// The planned changes of an import or a clone.
struct transfer_plan {
  /// With `add`, `replace`, or `keep` if the content and the details are the same.
  std::vector<std::pair<config_key, std::string_view>> steps;
  /// The version that each step replaces.
  std::vector<std::string> versions;
  /// Changes with each version that would be written or replaced.
  std::string digest;
};

/// The result of an import or a clone, with the configurations that were not written.
struct transfer_report {
  std::vector<config_key> written;
  /// Only with `ifVersion`: those that have changed, with what an undo needs.
  std::vector<std::pair<config_key, outcome>> changed;
  /// With the reasons.
  std::vector<std::pair<config_key, std::string>> failed;
  std::vector<config_key> skipped;
  std::vector<ignored_file> ignored;
  /// Configurations that are broken, or not taken exactly as the archive describes them.
  std::vector<std::pair<config_key, std::string>> warnings;
  /// Only in a preview.
  std::optional<transfer_plan> plan;

  std::string json() const {
    json_writer out;
    out.begin_object().field("succCount", written.size()).field("skipCount", skipped.size());
    auto write_key = [&](const config_key& x) {
      out.begin_object().field("dataId", x.data_id).field("group", x.group);
    };
    for (auto [name, all] : {std::pair("failData", &failed), std::pair("warningData", &warnings)}) {
      if (all->empty())
        continue;
      out.key(name).begin_array();
      for (auto& [key, why] : *all) {
        write_key(key);
        out.field("reason", why).end_object();
      }
      out.end_array();
    }
    if (plan) {
      out.field("digest", plan->digest).key("planData").begin_array();
      for (auto& [key, action] : plan->steps) {
        write_key(key);
        out.field("action", action).end_object();
      }
      out.end_array();
    }
    if (!changed.empty()) {
      out.key("changeData").begin_array();
      for (auto& [key, result] : changed) {
        write_key(key);
        out.field("version", result.version).key("change").raw(result.text).end_object();
      }
      out.end_array();
    }
    if (!skipped.empty()) {
      out.key("skipData").begin_array();
      for (auto& key : skipped) {
        write_key(key);
        out.end_object();
      }
      out.end_array();
    }
    if (!ignored.empty()) {
      out.field("unrecognizedCount", ignored.size()).key("unrecognizedData").begin_array();
      auto begin = out.size();
      for (auto& x : ignored) {
        if (out.size() - begin > ignored_bytes_max)
          break;
        out.begin_object().field("itemName", x.path).field("reason", x.why).end_object();
      }
      out.end_array();
    }
    return out.end_object().take();
  }
};

/// As in Nacos, the status is 200, which the audit log would take for a success.
reply refuse_transfer(http_call& c, int code, std::string_view message,
                      const transfer_report& report = {}) {
  // Only the code is recorded, because the message can quote the archive.
  audited_request(c).finish(audit_result::refused, "error " + std::to_string(code));
  c.audit = audited::nothing;
  return message_reply(code, message, report.json());
}

constexpr auto it_exists = "it exists";

/// Moves the configurations that the policy leaves alone from `all` into the report. The others get
/// a condition, because they may be created before it is their turn.
void apply_policy(const http_call& c, existing policy, std::vector<configs::publish>& all,
                  transfer_report& report) {
  auto exists = [&](const configs::publish& x) {
    return c.context().configs.table.find(x.key) != nullptr;
  };
  if (policy == existing::abort)
    if (auto first = std::ranges::find_if(all, exists); first != all.end()) {
      report.failed.emplace_back(first->key, it_exists);
      for (auto i = first + 1; i != all.end(); ++i)
        report.skipped.push_back(i->key);
      all.erase(first, all.end());
    }
  if (policy == existing::skip)
    std::erase_if(all, [&](auto& x) {
      if (!exists(x))
        return false;
      report.skipped.push_back(x.key);
      return true;
    });
  if (policy != existing::overwrite)
    for (auto& x : all)
      x.only_if = configs::publish::condition::is_new;
}

/// Adds the results of the publishes. Those without a result were not started.
void add_results(transfer_report& report, existing policy, const std::vector<config_key>& keys,
                 const std::vector<outcome>& results) {
  for (std::size_t i = 0; i < keys.size(); ++i) {
    bool has_result = i < results.size();
    bool exists = has_result && results[i].is_conflict() && policy != existing::overwrite;
    if (!has_result || (exists && policy == existing::skip))
      report.skipped.push_back(keys[i]);
    else if (results[i].ok())
      report.written.push_back(keys[i]);
    else
      report.failed.emplace_back(keys[i], exists ? it_exists : results[i].text);
    if (has_result && results[i].ok() && !results[i].version.empty() && !results[i].text.empty())
      report.changed.emplace_back(keys[i], results[i]);
  }
}

std::vector<import_step> audited_steps(const transfer_report& report) {
  using enum import_step::action;
  std::vector<import_step> steps;
  auto note = [&](const config_key& x, import_step::action what, const std::string& why) {
    steps.push_back({"configuration", x.group + "@@" + x.data_id, x.namespace_id, what, why});
  };
  for (auto& key : report.written)
    note(key, add, "");
  for (auto& [key, why] : report.failed)
    note(key, why == it_exists ? refuse : fail, why);
  return steps;
}

/// Lets each publish replace only the version that exists now.
transfer_plan pin_versions(const http_call& c, std::vector<configs::publish>& all) {
  transfer_plan plan;
  std::string versions;
  for (auto& x : all) {
    auto md5 = hex_md5(x.content);
    auto entry = c.context().configs.table.find(x.key);
    x.expected_md5 = entry ? entry->formal.md5 : std::string();
    bool is_new = x.expected_md5.empty();
    x.only_if =
      is_new ? configs::publish::condition::is_new : configs::publish::condition::same_md5;
    // `keep` would let a caller test guesses of a content that they may not read.
    bool is_secret = !is_new && !may_access(c, x.key, access_action::read);
    bool is_same = !is_secret && md5 == x.expected_md5 && !configs::changes_details(x, entry.get());
    plan.steps.emplace_back(x.key, is_new ? "add" : is_same ? "keep" : "replace");
    plan.versions.push_back(is_new ? std::string(no_version) : version_of(*entry, {}));
    versions += x.key.group + '/' + x.key.data_id + ' ' + plan.versions.back() + ' ' + md5 + '\n';
    for (auto& [name, value] : x.details)
      versions.append(name).append("=").append(hex_md5(value));
  }
  plan.digest = hex_md5(versions);
  return plan;
}

/// Publishes `all` and answers with a report.
std::optional<reply> publish_all(http_call& c, std::vector<configs::publish> all,
                                 std::string_view message, transfer_report report,
                                 transfer_memory memory) {
  auto policy = policy_of(c);
  for (auto& x : all)
    require_ai_permission(c, x.key);
  apply_policy(c, policy, all, report);
  bool is_preview = strict_flag(c, "preview");
  constexpr auto outdated = "configurations have changed since the preview";
  transfer_plan pinned;
  if (is_preview)
    report.plan = pin_versions(c, all);
  else if (auto seen = c.if_version();
           !seen.empty() && seen != (pinned = pin_versions(c, all)).digest)
    return conflict_reply(outdated);
  else if (auto old = c.optional("digest"); !old.empty() && old != pin_versions(c, all).digest)
    c.refuse(result_code::resource_conflict, outdated, 409);

  std::vector<configs::change> changes;
  std::vector<config_key> keys;
  syntax_survey survey(syntax_time_limit(c.context()));
  for (auto& x : all) {
    auto entry = c.context().configs.table.find(x.key);
    if (auto warning = survey.warning_for(x, entry.get()); !warning.empty())
      report.warnings.emplace_back(x.key, std::move(warning));
    keys.push_back(x.key);
    changes.emplace_back(std::move(x));
  }
  if (is_preview) {
    refuse_unreviewed(c, changes);
    c.audit = audited::refusals;
    return message_reply(c.speaks, {}, "preview", report.json());
  }
  auto origin = take_over_audit(c);
  auto answer = c.later([how = c.speaks, text = std::string(message)](const outcome& done) {
    return message_reply(how, done, text, done.text);
  });
  auto at_end = [answer, policy, node = c.env.context, origin, keys = std::move(keys),
                 report = std::move(report),
                 memory = std::move(memory)](const std::vector<outcome>& results) mutable {
    add_results(report, policy, keys, results);
    record_import(*node, origin, audited_steps(report));
    *memory = {}; // before the caller can start its next transfer
    complete(answer, {ec::none, report.json()});
  };
  send_changes(c, std::move(changes), std::move(at_end), policy == existing::abort,
               std::move(pinned.versions));
  return std::nullopt;
}

/// Details that the archive doesn't have stay as they are.
/// @param is_listed whether the archive should have a type for it
configs::publish_fields imported(const http_call& c, const std::string& to, archived_config x,
                                 bool is_listed, transfer_report& report) {
  configs::publish_fields result{.key = {to, std::move(x.group), std::move(x.data_id)},
                                 .content = std::move(x.content),
                                 .encrypted_key = std::move(x.encrypted_key),
                                 .details = std::move(x.details)};
  auto known = c.context().configs.table.find(result.key);
  auto& type = result.details["type"];
  auto given = std::exchange(type, type_by_name('.' + type)); // people also write `yml` and `YAML`
  if (type == "text" && !equals_ignore_case(given, "text") && !equals_ignore_case(given, "txt")) {
    type = known && is_blank(given) ? known->formal.detail("type") : "";
    if (type.empty())
      type = type_by_name(result.key.data_id);
    if (is_listed)
      report.warnings.emplace_back(
        result.key,
        (is_blank(given) ? "it has no type" : "the type " + in_quotes(given) + " is unknown")
          + " in .metadata.yml, so its type is " + type);
  }
  result.content.erase(0, result.content.size() - without_byte_order_mark(result.content).size());
  // Archives in the old format from earlier releases have encrypted contents without their keys.
  if (known && result.encrypted_key.empty() && !known->formal.encrypted_key.empty()
      && known->formal.md5 == hex_md5(result.content))
    result.encrypted_key = known->formal.encrypted_key;
  return result;
}

/// One copy of a clone. Empty names mean those of the source.
struct selected_copy {
  config_entry_ptr source;
  std::string group;
  std::string data_id;
};

/// The copies that the body of a clone lists, with the bytes that they will have.
struct clone_selection {
  std::vector<selected_copy> copies;
  std::size_t bytes = 0;
};

clone_selection read_clone_selection(const http_call& c) {
  json_document body(c.request.body);
  if (!body.root().is_array())
    refuse_value(c, "the body must be a JSON list of configurations");
  auto text = [](auto& item, std::string_view a, std::string_view b) {
    auto x = item[a].scalar_text();
    return x ? *x : item[b].as_text();
  };
  std::string ids;
  for (auto& item : body.root().elements())
    ids.append(text(item, "cfgId", "configId")).append(",");
  if (static_cast<std::size_t>(std::ranges::count(ids, ',')) > archive_files_max)
    refuse_value(c, "a clone can have at most " + std::to_string(archive_files_max)
                      + " configurations");
  struct source {
    config_entry_ptr entry;
    bool is_copied = false;
  };
  std::map<std::uint64_t, source> sources;
  for (auto& entry : entries_with_ids(c, ids, access_action::read))
    if (entry->formal)
      sources[entry->id].entry = entry;
  clone_selection all;
  std::size_t repeated_bytes = 0;
  for (auto& item : body.root().elements()) {
    auto id_list = text(item, "cfgId", "configId");
    auto group = text(item, "group", "targetGroupName");
    auto data_id = text(item, "dataId", "targetDataId");
    for (auto id : split(id_list, ',')) {
      auto number = parse_int64(trim(id));
      auto from = number ? sources.find(static_cast<std::uint64_t>(*number)) : sources.end();
      if (from == sources.end())
        continue;
      selected_copy x{from->second.entry, group, data_id};
      auto& version = x.source->formal;
      auto bytes = version.bytes + version.encrypted_key.size() + x.group.size() + x.data_id.size();
      for (auto& [name, value] : version.details)
        bytes += value.size();
      all.bytes += bytes;
      repeated_bytes += std::exchange(from->second.is_copied, true) ? bytes : 0;
      if (all.bytes > archive_bytes_max || repeated_bytes > export_bytes_max)
        refuse_value(c, "a clone can have at most " + std::to_string(archive_bytes_max)
                          + " bytes, and " + std::to_string(export_bytes_max)
                          + " in further copies of the same configurations, please select fewer");
      all.copies.push_back(std::move(x));
    }
  }
  return all;
}

std::string attachment_name() {
  return fmt::format("nacos_config_export_{:%Y%m%d%H%M%S}.zip", fmt::gmtime(std::time(nullptr)));
}

/// People don't expect some of them in an export, such as the versions of skills.
std::string largest_group(const config_list& all) {
  std::map<std::string_view, std::uint64_t> bytes;
  for (const auto& x : all)
    bytes[x->key.group] += x->formal.bytes;
  auto [name, sum] = *std::ranges::max_element(bytes, {}, [](auto& x) { return x.second; });
  return std::string(name) + " with " + std::to_string(sum) + " bytes";
}

} // namespace

transfer_memory reserve_transfer(const http_call& c, std::size_t configs, std::size_t bytes) {
  constexpr std::size_t bytes_per_config = 1024, small_bytes = 1024 * 1024;
  bytes += configs * bytes_per_config;
  auto& budget = c.context().memory.bodies;
  std::string user(bytes <= small_bytes ? c.request.remote_ip : "imports and clones");
  auto share = budget.take(user, std::min(bytes, budget.now().max.address));
  if (!share)
    throw refusal{done_reply(
      c.speaks, {ec::unavailable, "other imports or clones are running, try again later"})};
  return std::make_shared<address_budget::share>(std::move(share));
}

bool strict_flag(const http_call& c, const std::string& name) {
  auto value = parse_boolean(c.optional(name, "false"));
  if (!value)
    refuse_value(c, name + " must be true or false");
  return *value;
}

std::optional<std::string_view> uploaded_file(const http_call& c) {
  auto boundary = header_attribute(c.request.content_type, "boundary").value_or("");
  for (auto& x : read_multipart(c.request.body, boundary).value_or(std::vector<form_field>()))
    if (x.is_file)
      return x.value;
  return std::nullopt;
}

reply archive_reply(const http_call& c, const std::vector<config_entry_ptr>& found,
                    archive_format format) {
  std::uint64_t bytes = 0;
  std::vector<archived_config> all;
  for (auto& entry : found) {
    auto& x = entry->formal;
    if (!x)
      continue;
    bytes += x.bytes;
    if (bytes > export_bytes_max)
      refuse_value(c, "the contents have more than " + std::to_string(export_bytes_max)
                        + " bytes, please select fewer configurations. The largest group is "
                        + largest_group(found));
    auto details = x.details;
    details.try_emplace("appName"); // Nacos always writes these two
    details.try_emplace("type", x.type());
    all.push_back({entry->key.group, entry->key.data_id, *required_content(c.context(), x),
                   std::move(details), x.encrypted_key});
  }
  reply answer;
  answer.content_type = "application/octet-stream;charset=UTF-8";
  answer.more_headers = "Content-Disposition: attachment;filename=" + attachment_name() + "\r\n";
  answer.body = write_config_zip(all, format);
  return answer;
}

std::optional<reply> export_configs(http_call& c) {
  auto ids = c.speaks != dialect::result ? required_text(c, "ids") : std::string(c.optional("ids"));
  bool has_metadata = c.row->is_v3() || equals_ignore_case(c.optional("exportV2"), "true");
  return archive_reply(
    c, is_blank(ids) ? find_configs(c).first : entries_of_namespace(c, ids, access_action::read),
    has_metadata ? archive_format::v2 : archive_format::v1);
}

std::optional<reply> import_configs(http_call& c) {
  auto to = all_in_target(c).namespace_id;
  if (!has_namespace(c, to))
    return refuse_transfer(c, no_such_namespace, "the namespace does not exist");
  auto file = uploaded_file(c);
  if (!file)
    return refuse_transfer(c, unreadable_archive, "the request contains no file");
  transfer_memory memory;
  auto read = read_config_zip(*file, [&](std::size_t files, std::size_t bytes) {
    memory = reserve_transfer(c, files, bytes);
  });
  if (auto* invalid = std::get_if<invalid_archive>(&read))
    return refuse_transfer(c, invalid->has_invalid_metadata ? invalid_metadata : unreadable_archive,
                           "the archive can't be imported: " + invalid->why);
  auto& archive = std::get<config_archive_contents>(read);
  transfer_report report;
  report.ignored = std::move(archive.ignored);
  std::vector<configs::publish> all;
  for (auto& x : archive.configs) {
    auto path = x.path();
    auto warnings = report.warnings.size();
    auto made = publish_of_caller(c, imported(c, to, std::move(x), archive.are_listed, report));
    if (!made) {
      report.ignored.push_back({std::move(path), std::move(made.error().detail)});
      report.warnings.resize(warnings);
    } else {
      all.push_back(*std::move(made));
    }
  }
  if (all.empty()) {
    std::string why = "the archive contains no configurations that can be imported";
    if (!report.ignored.empty())
      why += ". " + report.ignored.front().path + ": " + report.ignored.front().why;
    return refuse_transfer(c, empty_archive, why, report);
  }
  return publish_all(c, std::move(all), "import success", std::move(report), std::move(memory));
}

std::optional<reply> clone_configs(http_call& c) {
  auto to = all_in_target(c).namespace_id;
  if (!has_namespace(c, to))
    return refuse_transfer(c, no_such_namespace, "the namespace does not exist");
  auto selection = read_clone_selection(c);
  auto memory = reserve_transfer(c, selection.copies.size(), selection.bytes);
  std::vector<configs::publish> all;
  for (auto& x : selection.copies) {
    auto& key = x.source->key;
    auto& from = x.source->formal;
    all.push_back(required_publish(c, {.key = {to, x.group.empty() ? key.group : x.group,
                                               x.data_id.empty() ? key.data_id : x.data_id},
                                       .content = *required_content(c.context(), from),
                                       .encrypted_key = from.encrypted_key,
                                       .details = with_all_details(from.details),
                                       .is_stored = true}));
  }
  if (all.empty())
    return refuse_transfer(c, nothing_selected, "none of the selected configurations exists");
  return publish_all(c, std::move(all), "Clone Completed Successfully", {}, std::move(memory));
}

std::vector<api_call> config_transfer_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto from = uncached(all_in_namespace);
  // A node that lags would copy an old source, and accept the digest of an outdated preview.
  constexpr call_details to{.config = all_in_target, .is_confirmed = true, .headers = never_cached};
  constexpr auto save = "Exports configurations as an archive";
  constexpr auto load = "Imports an archive of configurations";
  constexpr auto copy = "Copies configurations to another namespace or to other names";
  return {
    {get, "/v3/admin/cs/config/export", admin_api, export_configs, result, needs_config,
     cost::transfer, save, from},
    {get, "/v3/console/cs/config/export2", console_api, export_configs, result, needs_config,
     cost::transfer, save, from},

    {post, "/v3/admin/cs/config/import", admin_api, import_configs, result, needs_config,
     cost::transfer, load, to},
    {post, "/v3/console/cs/config/import", console_api, import_configs, result, needs_config,
     cost::transfer, load, to},

    {post, "/v3/admin/cs/config/clone", admin_api, clone_configs, result, needs_config,
     cost::transfer, copy, to},
    {post, "/v3/console/cs/config/clone", console_api, clone_configs, result, needs_config,
     cost::transfer, copy, to},
  };
}

} // namespace nacre
