// nacre's own changes of one configuration. Each is one step, and leaves unnamed details alone.
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/configs/config_call.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre {

namespace {

std::optional<reply> publish_own(http_call& c) {
  auto x = proposed_version(c);
  take_message(c, x.details);
  send_publish(c, replicated::change_config{proposed_publish(c, std::move(x))},
               change_number_reply);
  return std::nullopt;
}

std::optional<reply> remove_own(http_call& c) {
  if (c.params.find("tag") || c.params.find("betaIps")
      || (c.params.find("grayName") && c.optional("grayName").empty()))
    refuse_parameter(
      "to delete a gray version, name it with grayName"); // not the whole configuration
  auto x = removal_of_caller(c, required_own_config(c), c.optional("grayName"));
  send_change(c, std::move(x), c.later(change_number_reply));
  return std::nullopt;
}

std::optional<reply> promote(http_call& c) {
  auto key = required_own_config(c);
  auto name = c.optional("grayName");
  if (name.empty() || name == rollout_name || c.if_version().empty())
    refuse_parameter("this needs grayName and ifVersion. To publish a rollout, finish it");
  auto entry = c.context().configs.table.find(key);
  const auto* gray = entry ? entry->gray(name) : nullptr;
  // The content below must be the one that the store compares.
  if (!gray || !c.if_version().contains(version_of(*entry, name)))
    return conflict_reply(version_conflict_text);
  auto content = read_content(c.context(), gray->version);
  if (!content)
    return own_error(503, "this node doesn't have the content yet, try again");
  configs::publish_fields x{.key = key,
                            .content = *content,
                            .encrypted_key = gray->version.encrypted_key,
                            .is_stored = true};
  for (const auto* detail : detail_names)
    if (auto known = gray->version.details.find(detail); known != gray->version.details.end())
      x.details.insert(*known);
  take_message(c, x.details);
  replicated::change_release both;
  both.configs.emplace_back(required_own_publish(c, std::move(x)));
  both.configs.emplace_back(removal_of_caller(c, key, name));
  send_publish(c, std::move(both), change_number_reply);
  return std::nullopt;
}

} // namespace

std::vector<api_call> config_change_calls() {
  using enum http_method;
  using enum api_style;
  constexpr call_details confirmed{.config = named_config, .is_confirmed = true};
  return {
    {post, "/nacre/admin/configs/publish", main_api, publish_own, own, needs_config, cost::small,
     "Publishes a content, and the details that the request names", confirmed},
    {post, "/nacre/admin/configs/promote", main_api, promote, own, needs_config, cost::batch,
     "Publishes a gray version to all clients, and removes it", confirmed},
    {del, "/nacre/admin/configs", main_api, remove_own, own, needs_config, cost::small,
     "Deletes a configuration, or one of its gray versions", confirmed},
  };
}

} // namespace nacre
