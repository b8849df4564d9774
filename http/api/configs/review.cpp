// The namespaces that require a review, with their exemptions.
#include <set>

#include "http/api/api_topics.hpp"
#include "http/api/caller_rights.hpp"
#include "http/api/configs/review_call.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/text/text.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre {

namespace {

constexpr std::size_t exempt_names_max = 100;

void write_texts(json_writer& out, std::string_view key, const std::vector<std::string>& names) {
  out.key(key).begin_array();
  for (auto& name : names)
    out.string(name);
  out.end_array();
}

/// Users see the namespaces in which they have a permission. Only administrators see all exempt
/// users.
std::optional<reply> list_reviews(http_call& c) {
  auto state = c.context().configs.reviews.get();
  auto rights = rights_of(c);
  json_writer out;
  out.begin_object().key("namespaces").begin_array();
  for (auto& [id, policy] : state->policies) {
    if (!rights.has_permission_in(id))
      continue;
    auto users = policy.exempt_users;
    if (c.caller && !c.caller->is_admin)
      std::erase_if(users, [&](auto& name) { return name != c.caller->name; });
    out.begin_object().field("namespaceId", id).field("version", version_of(policy));
    write_texts(out, "exemptUsers", users);
    write_texts(out, "exemptGroups", policy.exempt_groups);
    out.end_object();
  }
  return json_reply(out.end_array().end_object().take());
}

/// The names in a parameter, which are separated by commas.
std::vector<std::string> exempt_names(const http_call& c, const std::string& key) {
  std::set<std::string> names;
  for (auto part : split(c.optional(key), ',')) {
    auto name = trim(part);
    if (name.size() > author_bytes_max || !is_valid_utf8(name))
      refuse_review(400, "the names in " + key + " must be UTF-8 text of at most "
                           + std::to_string(author_bytes_max) + " bytes");
    if (name.contains('*'))
      refuse_review(400, key + " takes whole names, and no patterns with *");
    if (!name.empty())
      names.emplace(name);
    if (names.size() > exempt_names_max)
      refuse_review(400, key + " can have at most " + std::to_string(exempt_names_max) + " names");
  }
  return {std::from_range, names};
}

/// Why an exempt name stands for nobody. Empty if it stands for a user, or may do so later.
std::string doubt_about(const node_context& node, const std::string& name) {
  auto& opts = node.options.access;
  auto& state = node.access.table.now().view.state();
  if ((state.users.contains(name) && !is_outside_entry(state, name))
      || name == local_administrator().name)
    return {};
  if (name.starts_with(group_prefix))
    return name + " has no effect: only single users can be exempt";
  if (opts.oidc.name_claims.empty() && is_bare_label(state, name))
    return name + " has no effect unless it is a sub. Use the user's full name, with its #";
  if (has_outside_prefix(name))
    return {};
  return "there is no user " + name
         + (opts.has_company_login() ? ", did you mean " + opts.type + ':' + name + '?' : "");
}

std::optional<reply> change_policy(const http_call& c, reviews::change x,
                                   const std::vector<std::string>& warnings = {}) {
  json_writer out;
  out.begin_object().field("done", true);
  if (!warnings.empty())
    write_texts(out, "warnings", warnings);
  return c.change(replicated::change_review{std::move(x)},
                  c.later([json = out.end_object().take()](const outcome& done) {
                    return done.ok() ? json_reply(json) : review_error(done);
                  }));
}

std::optional<reply> switch_review_on(http_call& c) {
  if (!c.context().access.table.protects(access_scope::client))
    refuse_without_logins();
  review_policy policy{exempt_names(c, "exemptUsers"), exempt_names(c, "exemptGroups")};
  std::vector<std::string> warnings;
  for (auto& name : policy.exempt_users)
    if (auto doubt = doubt_about(c.context(), name); !doubt.empty())
      warnings.push_back(std::move(doubt));
  return change_policy(
    c, reviews::put_policy{normal_namespace(c.namespace_id()), std::move(policy)}, warnings);
}

/// Works without authentication too, because nobody could publish otherwise.
std::optional<reply> switch_review_off(http_call& c) {
  return change_policy(c, reviews::remove_policy{normal_namespace(c.namespace_id())});
}

} // namespace

std::vector<api_call> review_calls() {
  using enum http_method;
  using enum api_style;
  return {
    {get, "/nacre/admin/review", main_api, list_reviews, own, needs_login(reveals::personal),
     cost::scan, "The namespaces that require a review, with their exemptions"},
    {put, "/nacre/admin/review", main_api, switch_review_on, own, needs_admin, cost::small,
     "Requires a review in a namespace, or replaces its exemptions"},
    {del, "/nacre/admin/review", main_api, switch_review_off, own, needs_admin, cost::small,
     "Switches the review of a namespace off"},
  };
}

} // namespace nacre
