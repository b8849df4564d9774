#pragma once

#include <expected>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "actors/configs/read_config.hpp"
#include "http/server/api_call.hpp"
#include "protocol/configs/make_publish.hpp"
#include "protocol/text/json_writer.hpp"

/// Parameters, answers and changes that calls about configurations have in common. All versions of
/// the API accept each other's names: `tenant` or `namespaceId`, `group` or `groupName`.
namespace nacre {

// --- parameters ---

/// The configuration that the request names. Missing parts are empty, except for the namespace.
config_key named_config(const http_call& c);

/// All configurations of the request's namespace.
config_key all_in_namespace(const http_call& c);

/// All configurations of the namespace to which an import or a clone writes.
config_key all_in_target(const http_call& c);

/// The configuration that the request names. Refuses missing and invalid parts.
config_key required_config(const http_call& c);

/// The same with the errors of nacre's own calls, and also for names that Nacos' check refuses.
config_key required_own_config(const http_call& c);

/// Refuses names that Nacos' parameter check doesn't allow.
void check_names_of(const http_call& c, const config_key& x);

[[noreturn]] void refuse_missing(const http_call& c, std::string_view parameter);

/// Whether the caller may read or change this configuration. For calls that don't name it, because
/// the router can't check these.
bool may_access(const http_call& c, const config_key& key, access_action action);

/// For callers with a permission for all configurations of the namespace. It is not enough for
/// those that store prompts, skills and AgentSpecs.
bool lacks_ai_permission(const http_call& c, const config_key& key, access_action action);
/// Whether that is false for all configurations of a namespace, so that a list needs no checks.
bool may_read_all_resources(const http_call& c, const std::string& namespace_id);

/// Refuses a change for which the caller `lacks_ai_permission`.
void require_ai_permission(const http_call& c, const config_key& key);

/// `may_access` for reading, as a function that other threads can call after the request.
std::function<bool(const config_key&)> read_permission(const http_call& c);

/// The configurations with these ids, which are separated by commas. Skips those that the caller
/// may not access in this way.
std::vector<config_entry_ptr> entries_with_ids(const http_call& c, std::string_view ids,
                                               access_action action);

/// The same, without those of other namespaces if the request names one.
std::vector<config_entry_ptr> entries_of_namespace(const http_call& c, std::string_view ids,
                                                   access_action action);

/// The caller's address and tags, which select a version. Valid as long as its request.
struct http_config_reader {
  explicit http_config_reader(const http_call& c);

  const std::string ip;
  config_reader who;
};

// --- rows of the API ---

/// Nacos forbids browsers and proxies to keep these answers.
inline constexpr std::string_view never_cached =
  "Cache-Control: no-cache, no-store, max-age=0, must-revalidate\r\n";

/// The details of a call whose callers need a permission for the configuration that `of` returns.
/// Its answers are `never_cached`.
constexpr call_details uncached(config_key (*of)(const http_call&)) {
  return {.config = of, .headers = never_cached};
}

// --- answers ---

/// Writes an empty text as null.
void write_or_null(json_writer& out, std::string_view name, std::string_view text);

/// Writes data id, group and namespace.
void write_key(json_writer& out, const config_key& key, bool is_v3);

/// Writes the fields that all lists contain, without braces.
void write_config(json_writer& out, const http_call& c, const config_entry& entry,
                  const config_version& version);

/// The content for an answer in JSON. @throws missing_content
std::string content_of(const http_call& c, const config_version& version);

/// A `RestResult` with a message, which is null if it is empty.
reply message_reply(int code, std::string_view message, std::string_view data_json);

/// Answers with `json`, or with the error. Only v1 shows the message.
reply message_reply(dialect how, const outcome& result, std::string_view message,
                    std::string_view json);

// --- changes ---

/// The user who has logged in, otherwise the name that the request contains.
std::string author_of(const http_call& c);

/// Replaces the message in `details` by the parameter `message`, or removes it.
void take_message(const http_call& c, config_details& details);

/// The parameter `casMd5`, or the header as in Nacos' calls.
std::string_view expected_md5_of(const http_call& c);

/// The version that a draft or a rollout proposes, without its clients and its message.
configs::publish_fields proposed_version(const http_call& c);

/// Checks a version that the caller stores.
std::expected<configs::publish, configs::rejected_publish>
publish_of_caller(const http_call& c, configs::publish_fields x);

/// Checks a version that the caller stores, and refuses the request if it is invalid.
configs::publish required_publish(const http_call& c, configs::publish_fields x);

/// The same with the errors of nacre's own calls.
configs::publish required_own_publish(const http_call& c, configs::publish_fields x);

/// The same for the clients that the parameter `betaIps` or `tag` selects.
configs::publish proposed_publish(const http_call& c, configs::publish_fields x);

/// Removes one gray version, or the whole configuration.
configs::remove removal_of_caller(const http_call& c, config_key key, std::string_view gray);

/// Makes one change.
void send_change(const http_call& c, configs::change x, ticket_ptr answer);

using change_renderer = std::function<reply(const outcome&)>;

/// Adds the header `Nacre-Warning` to a successful answer, unless the text is empty by then.
change_renderer with_warning(std::shared_ptr<const std::string> text, change_renderer render);

/// Answers with the number of the change in the history.
reply change_number_reply(const outcome& result);

/// Proposes a publish, a draft of one, or a promotion, after the check of its syntax.
void send_publish(const http_call& c, replicated::command x, change_renderer render);

/// Makes a removal. With the header `casMd5`, only if the version still has this md5.
void send_removal(const http_call& c, configs::remove x, ticket_ptr answer);

/// Refuses the request if one of the changes needs a review.
void refuse_unreviewed(const http_call& c, const std::vector<configs::change>& changes);

/// Makes several changes with `send_series`. Refuses the whole request if one of them needs a
/// review.
void send_changes(http_call& c, std::vector<configs::change> changes,
                  std::function<void(const std::vector<outcome>&)> at_end,
                  bool stops_at_conflict = false, std::vector<std::string> if_versions = {});

} // namespace nacre
