#include "actors/tables/access_table.hpp"

#include <atomic>
#include <map>

#include "config/base64.hpp"
#include "config/config_error.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::shared_ptr<const std::vector<std::string>> configured_keys(const access_options& opts) {
  std::vector<std::string> keys;
  for (auto* text : {&opts.token_key, &opts.previous_token_key})
    if (auto key = decode_token_key(*text))
      keys.push_back(std::move(*key));
  return std::make_shared<const std::vector<std::string>>(std::move(keys));
}

std::vector<std::string> configured_admin_groups(const access_options& opts) {
  std::vector<std::string> groups;
  if (opts.uses_ldap())
    groups.push_back(opts.ldap.admin_group);
  if (opts.uses_oidc())
    for (auto role : split(opts.oidc.admin_roles, ','))
      groups.emplace_back(trim(role));
  std::erase(groups, "");
  return groups;
}

/// The outside users whose permissions a thread has collected, for one version of the table.
struct prepared_outsiders {
  static constexpr std::size_t users_max = 2'000;

  std::uint64_t version = 0;
  std::map<std::string, std::optional<access_view::user>, std::less<>> users;
};

} // namespace

access_table::access_table(const access_options& opts)
  : options_(opts),
    configured_keys_(configured_keys(opts)),
    admin_groups_(configured_admin_groups(opts)),
    current_(make_version(std::make_shared<const access_state>())) {}

void access_table::set(std::shared_ptr<const access_state> state) {
  current_.set(make_version(std::move(state)));
}

std::shared_ptr<const access_table::version>
access_table::make_version(std::shared_ptr<const access_state> state) const {
  auto keys = configured_keys_;
  if (options_.token_key.empty() && !state->token_key.empty()) {
    auto all = *configured_keys_;
    all.insert(all.begin(), state->token_key);
    keys = std::make_shared<const std::vector<std::string>>(std::move(all));
  }
  static std::atomic<std::uint64_t> last_number{0};
  return std::make_shared<const version>(
    version{access_view(std::move(state)), std::move(keys), ++last_number});
}

const access_view::user* access_table::find(std::string_view identity) const {
  auto& current = now();
  if (!is_outside_identity(identity))
    return current.view.find(identity);
  // Tokens outlive the option that allowed them.
  if (!(options_.uses_ldap() && identity.starts_with(ldap_prefix))
      && !(options_.uses_oidc() && identity.starts_with(oidc_prefix)))
    return nullptr;
  thread_local prepared_outsiders prepared;
  if (prepared.version != current.number)
    prepared = {current.number, {}};
  auto known = prepared.users.find(identity);
  if (known == prepared.users.end()) {
    auto user = current.view.outsider(identity, admin_groups_);
    if (prepared.users.size() >= prepared_outsiders::users_max)
      prepared.users.clear();
    known = prepared.users.emplace(identity, std::move(user)).first;
  }
  return known->second ? &*known->second : nullptr;
}

std::string access_table::identity_of(outside_user x) const {
  auto& view = now().view;
  bool is_ldap = x.name.starts_with(ldap_prefix);
  return make_identity(std::move(x), [&](const std::string& group) {
    return lists_group(admin_groups_, group, is_ldap)
           || !view.entries_of_group(group, is_ldap).empty();
  });
}

bool access_table::names_ldap_group(const std::string& group) const {
  return lists_group({options_.ldap.required_group, options_.ldap.admin_group}, group, true)
         || !now().view.entries_of_group(group, true).empty();
}

bool access_table::protects(access_scope scope) const {
  switch (scope) {
    case access_scope::client:
      return options_.enabled;
    case access_scope::admin:
      return options_.admin_enabled.value_or(options_.enabled);
    case access_scope::console:
      return options_.console_enabled.value_or(options_.enabled);
    case access_scope::users:
      break;
  }
  return true;
}

bool access_table::is_enabled() const { return options_.is_enabled(); }

} // namespace nacre
