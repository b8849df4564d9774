#include "protocol/identity/provider_claims.hpp"

#include <algorithm>
#include <deque>

#include "protocol/identity/provider.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Leaves room for the account in the name of an entry.
constexpr std::size_t label_bytes_max = 150;

constexpr std::string_view usual_name_claims = "preferred_username,email,sub";

/// Dots lead into objects, unless a claim has the whole name.
json_value claim_at(const json_value& claims, std::string_view path, const oidc_options& opts) {
  if (auto whole = claims[path])
    return whole;
  auto x = claims;
  for (auto name : split(path, '.'))
    x = x[name == "{client}" ? opts.client_id : name];
  return x;
}

std::string_view name_in_claims(const std::vector<json_value>& all, const oidc_options& opts) {
  for (auto& claim :
       listed_in_option(opts.name_claims.empty() ? usual_name_claims : opts.name_claims))
    for (auto& claims : all) {
      // Anybody could have entered an address that the provider has not verified.
      if (claim == "email" && claims["email_verified"].scalar_text() != "true")
        continue;
      if (auto name = claim_at(claims, claim, opts).string().value_or(""); !name.empty())
        return name;
    }
  return {};
}

void add_groups(std::vector<std::string>& groups, const json_value& claims,
                const oidc_options& opts) {
  for (auto& role : claim_texts(claim_at(claims, opts.roles_claim, opts)))
    groups.push_back(std::move(role));
  // A site that names its own claim for roles may let users create groups with any name.
  auto reserved =
    listed_in_option(opts.roles_claim == oidc_options().roles_claim ? "" : opts.admin_roles);
  for (auto& claim : listed_in_option(opts.group_claims))
    for (auto& group : claim_texts(claim_at(claims, claim, opts)))
      if (!std::ranges::contains(reserved, group))
        groups.push_back(std::move(group));
}

} // namespace

std::vector<std::string> claim_texts(const json_value& claim) {
  std::vector<std::string> texts;
  for (auto& x : claim.is_array() ? claim.elements() : std::vector{claim})
    if (auto text = x.is_object() ? x["name"].string() : x.string()) // Casdoor's roles are objects
      texts.emplace_back(*text);
  return texts;
}

std::vector<std::string> listed_in_option(std::string_view option) {
  std::vector<std::string> entries;
  for (auto entry : split(option, ','))
    if (!is_blank(entry))
      entries.emplace_back(trim(entry));
  return entries;
}

std::string_view subject_in(const json_value& claims) {
  // In Okta's access tokens, `sub` is the login name, and `uid` the `sub` of its ID tokens.
  auto id = claims["uid"].string();
  return claims["cid"] && id && id->starts_with("00u") ? *id : claims["sub"].string().value_or("");
}

std::variant<outside_user, std::string_view> user_in_claims(const std::vector<std::string>& all,
                                                            const oidc_options& opts) {
  std::deque<json_document> documents;
  std::vector<json_value> of_user;
  for (auto& json : all)
    if (auto claims = documents.emplace_back(json).root();
        subject_in(claims) == subject_in(documents.front().root()))
      of_user.push_back(claims);
  auto name = name_in_claims(of_user, opts);
  if (name.empty())
    return "token has no claim that username-claim names, or its email is not verified";
  if (!is_valid_outside_name(name))
    return "token has no usable user name";
  auto subject = subject_in(of_user.front());
  outside_user user{
    std::string(oidc_prefix).append(name), {}, account_of(bare_issuer(opts.issuer), subject)};
  // Users may be able to choose all other claims (OpenID Connect Core §5.7). Some providers even
  // call an address verified that they have never checked.
  if (opts.name_claims.empty() && name != subject) {
    user.name = name_with_account(shortened(user.name, label_bytes_max), user.account);
    user.other_names.push_back(std::string(oidc_prefix).append(subject));
  }
  for (auto& claims : of_user)
    add_groups(user.groups, claims, opts);
  user.lacks_groups = of_user.front()["_claim_names"]["groups"] || of_user.front()["hasgroups"];
  return user;
}

} // namespace nacre
