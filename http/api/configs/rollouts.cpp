// Rollouts of configurations: start, widen, finish, stop and list.
#include "http/api/configs/rollouts.hpp"

#include <algorithm>

#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/caller_rights.hpp"
#include "http/api/configs/config_call.hpp"
#include "http/api/configs/review_call.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/configs/rollout_addresses.hpp"
#include "protocol/configs/rollout_refusals.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

// --- reading ---

void write_rollout(json_writer& out, const config_entry& entry) {
  const auto& rollout = *entry.gray(rollout_name);
  const auto& version = rollout.version;
  out.begin_object().field("id", version.number);
  write_key(out, entry.key, true);
  write_or_null(out, "author", version.user);
  write_or_null(out, "approvedBy", version.detail(approver_detail));
  write_or_null(out, "message", version.detail(message_detail));
  out.field("startedAt", version.modified_ms).field("md5", version.md5);
  out.key("addresses").begin_array();
  for (const auto& address : read_addresses(rollout.clients))
    out.string(address);
  out.end_array().end_object();
}

bool may_match_many(const http_call& c) {
  return c.optional("namespaceId").empty() || c.optional("groupName").empty()
         || c.optional("dataId").empty();
}

/// The configurations with a rollout that match the parameters, sorted by key.
std::vector<config_entry_ptr> matching_rollouts(const http_call& c) {
  auto only = named_config(c);
  bool is_any_namespace = c.optional("namespaceId").empty();
  auto found = c.context().configs.table.with_rollouts();
  std::erase_if(found, [&](const config_entry_ptr& x) {
    return !((is_any_namespace || x->key.namespace_id == only.namespace_id)
             && (only.group.empty() || x->key.group == only.group)
             && (only.data_id.empty() || x->key.data_id == only.data_id));
  });
  return found;
}

std::optional<reply> list_rollouts(http_call& c) {
  auto rights = rights_of(c);
  json_writer out;
  out.begin_object().key("rollouts").begin_array();
  for (const auto& entry : matching_rollouts(c))
    if (rights.may_read(entry->key))
      write_rollout(out, *entry);
  return json_reply(out.end_array().end_object().take());
}

// --- changes ---

reply rollout_reply(const outcome& result, const std::string& id) {
  return result.ok() ? json_reply("{\"id\":" + id + '}') : review_error(result);
}

std::optional<reply> start_rollout_call(http_call& c) {
  auto x = proposed_version(c);
  take_message(c, x.details);
  send_publish(c, replicated::change_config{proposed_rollout(c, std::move(x))},
               [](const outcome& result) { return rollout_reply(result, result.text); });
  return std::nullopt;
}

/// The open rollout that a step names, and its caller.
struct named_rollout {
  explicit named_rollout(const http_call& c)
    : key(required_own_config(c)), user(author_of(c)), ip(c.source_ip()) {
    auto number = parse_int64(c.optional("id"));
    if (!number || *number <= 0)
      refuse_parameter("id must be the number of a rollout");
    id = static_cast<std::uint64_t>(*number);
    entry = c.context().configs.table.find(key);
    if (!entry || !entry->rollout(id))
      throw refusal{conflict_reply(configs::not_open_text(id))};
  }

  std::optional<reply> send(const http_call& c, configs::change step) const {
    send_change(c, std::move(step), c.later([text = std::to_string(id)](const outcome& result) {
      // Only with `ifVersion`, for an undo.
      bool has_change = result.ok() && !result.version.empty() && !result.text.empty();
      return rollout_reply(result, has_change ? text + ",\"change\":" + result.text : text);
    }));
    return std::nullopt;
  }

  config_key key;
  std::string user;
  std::string ip;
  std::uint64_t id = 0;
  config_entry_ptr entry;
};

std::optional<reply> widen_rollout_call(http_call& c) {
  named_rollout x(c);
  auto addresses = read_addresses(c.optional("addresses"));
  bool is_for_all = addresses.size() == 1 && addresses.contains(all_addresses);
  if (addresses.empty() || addresses.size() > rollout_addresses_max
      || (!is_for_all && !std::ranges::all_of(addresses, is_rollout_address)))
    refuse_parameter("addresses must be *, or up to " + std::to_string(rollout_addresses_max)
                     + " addresses of clients, separated by commas");
  return x.send(c, configs::widen_rollout{x.key, x.id, address_list(addresses), x.user});
}

std::optional<reply> finish_rollout_call(http_call& c) {
  named_rollout x(c);
  configs::finish_rollout step;
  step.key = x.key;
  step.id = x.id;
  step.user = x.user;
  step.ip = x.ip;
  auto content = read_content(c.context(), x.entry->rollout(x.id)->version);
  if (!content)
    return own_error(503, "this node doesn't have the content yet, try again");
  step.content = *content;
  return x.send(c, std::move(step));
}

std::optional<reply> stop_rollout_call(http_call& c) {
  named_rollout x(c);
  // No reason is too long, because nothing may keep a rollout from being stopped.
  constexpr std::size_t reason_bytes_max = 1'024;
  auto reason = shortened(c.optional("reason"), reason_bytes_max);
  return x.send(c, configs::stop_rollout{x.key, x.id, std::move(reason), x.user, x.ip});
}

} // namespace

configs::publish proposed_rollout(const http_call& c, configs::publish_fields x) {
  // Ignoring these would give a version for some clients to all of them.
  if (!c.first_of({"betaIps", "tag", "grayName", "grayRuleExp", "grayMatchRuleExp"},
                  c.request.beta_ips)
         .empty())
    refuse_parameter("a rollout is for all clients, so it can't have betaIps, a tag or a rule");
  auto start = required_own_publish(c, std::move(x));
  start.gray = rollout_name;
  auto entry = c.context().configs.table.find(start.key);
  if (auto why = configs::hindrance_to_rollout(start, entry.get()); !why.empty())
    throw refusal{conflict_reply(why)};
  return start;
}

std::vector<api_call> rollout_calls() {
  using enum http_method;
  using enum api_style;
  constexpr call_details confirmed{.config = named_config, .is_confirmed = true};
  return {
    {get, "/nacre/admin/rollouts", main_api, list_rollouts, own, needs_login(reveals::permitted),
     cost::scan_if<may_match_many>, "Lists the open rollouts",
     call_details{.config = named_config, .headers = never_cached}},
    {post, "/nacre/admin/rollouts", main_api, start_rollout_call, own, needs_config, cost::small,
     "Starts the rollout of a new content, for no client yet", confirmed},
    {post, "/nacre/admin/rollouts/widen", main_api, widen_rollout_call, own, needs_config,
     cost::small, "Gives the content of a rollout to more addresses, or with `*` to all",
     confirmed},
    {post, "/nacre/admin/rollouts/finish", main_api, finish_rollout_call, own, needs_config,
     cost::batch, "Publishes the content of a rollout, and ends it", confirmed},
    {post, "/nacre/admin/rollouts/stop", main_api, stop_rollout_call, own, needs_config,
     cost::small, "Ends a rollout, so that its clients get the published content again", confirmed},
  };
}

} // namespace nacre
