#include "actors/import/user_plan.hpp"

#include <algorithm>

#include "protocol/access/outside_user.hpp"
#include "protocol/access/password.hpp"
#include "protocol/access/resource_pattern.hpp"
#include "protocol/access/token.hpp"

namespace nacre {

namespace {

class user_planner {
public:
  user_planner(std::vector<import_step>& steps, const node_context& node, const import_set& set,
               bool is_admin)
    : steps_(steps),
      node_(node),
      set_(set),
      is_admin_(is_admin),
      ours_(node.access.table.now().view.state()) {
    for (auto& [user, roles] : ours_.roles)
      for (auto& role : roles)
        if (!is_same_user(user) || !set_.users.at(user).roles.contains(role))
          roles_of_others_.insert(role);
  }

  void run() {
    for (auto& [name, user] : set_.users) {
      bool is_imported =
        plan_user(name, user.password_hash, user.roles.contains(std::string(admin_role)));
      for (auto& role : user.roles)
        plan_role(role, name, is_imported);
    }
    for (auto& x : set_.permissions)
      plan_permission(x);
  }

private:
  using enum import_step::action;

  bool is_same_user(const std::string& name) const {
    auto here = ours_.users.find(name);
    auto there = set_.users.find(name);
    return here != ours_.users.end() && there != set_.users.end()
           && here->second.password_hash == there->second.password_hash;
  }

  std::vector<permission> our_permissions(const std::string& role) const {
    auto found = ours_.permissions.find(role);
    return found == ours_.permissions.end() ? std::vector<permission>() : found->second;
  }

  /// Whether the imported users of a role would get permissions that the import doesn't have.
  bool has_other_permissions(const std::string& role) const {
    return std::ranges::any_of(our_permissions(role), [&](auto& x) {
      return !set_.permissions.contains({role, x.resource, x.action});
    });
  }

  /// Adds a step. @returns false if it is refused, because the caller is no administrator
  bool begin(std::string_view kind, std::string name, std::string of = {}) {
    steps_.push_back({kind, std::move(name), std::move(of)});
    if (!is_admin_)
      decide(refuse,
             "only an administrator can import users. Log in, or run sudo nacre import on a node");
    return is_admin_;
  }

  void decide(import_step::action what, std::string reason = {}) {
    steps_.back().what = what;
    steps_.back().reason = std::move(reason);
  }

  void add_change(access::change what) {
    steps_.back().what = add;
    steps_.back().changes.emplace_back(replicated::change_access{std::move(what)});
  }

  /// @returns whether the node has this user afterwards
  bool plan_user(const std::string& name, const std::string& hash, bool is_admin) {
    if (!begin("user", name))
      return false;
    if (is_same_user(name))
      return true;
    if (ours_.users.contains(name)) {
      decide(skip, "it exists, and keeps its password");
    } else if (auto why = access::check_name(name)) {
      decide(refuse, "the name " + *why);
    } else if (has_outside_prefix(name) ? !hash.empty() : !is_password_hash(hash)) {
      decide(refuse, "local users need a bcrypt hash, and those of LDAP or OIDC have no password");
    } else if (is_admin && is_published_hash(hash)) {
      // With logins, applications may depend on this user, so it must not go missing unnoticed.
      decide(
        node_.options.access.enabled && !ours_.has_admin() ? refuse : skip,
        "it is an administrator with the password from Nacos' examples, which everybody knows. "
        "Set nacre.auth.admin-password at the first start. For a running node, use nacre password "
        "nacos");
    } else {
      decide(add, is_published_hash(hash) ? "its password is published in Nacos' examples" : "");
      add_change(access::create_user{name, hash});
    }
    return steps_.back().what == add;
  }

  void plan_role(const std::string& role, const std::string& user, bool is_imported) {
    if (!begin("role", role, user))
      return;
    if (ours_.has_role(user, role)) {
      planned_roles_.insert(role);
      return;
    }
    if (!is_imported)
      return decide(skip, "its user is not imported");
    if (role == admin_role)
      return plan_admin(user);
    if (auto why = access::check_name(role))
      return decide(refuse, "the name " + *why);
    if (has_other_permissions(role))
      return decide(refuse, "a role of this name exists with other permissions");
    planned_roles_.insert(role);
    add_change(access::add_role{role, user});
  }

  void plan_admin(const std::string& user) {
    if (has_outside_prefix(user))
      return decide(refuse, "users of LDAP or OIDC become administrators by their groups");
    if (is_same_user(user) && is_published_hash(ours_.users.at(user).password_hash))
      return decide(skip, "everybody knows its password. Change it with nacre password");
    // Clients need valid tokens before authentication is switched on.
    if (ours_.token_key.empty() && node_.options.access.token_key.empty())
      add_change(access::create_token_key{make_token_key()});
    add_change(access::add_admin{user});
  }

  void plan_permission(const imported_permission& x) {
    permission what{x.resource, x.action};
    if (!begin("permission", x.action + ' ' + x.resource, x.role)
        || std::ranges::contains(our_permissions(x.role), what))
      return;
    if (x.role == admin_role || !planned_roles_.contains(x.role))
      return decide(skip, "its role is not imported");
    if (roles_of_others_.contains(x.role))
      return decide(refuse, "users who are not in this import have a role of this name");
    for (auto& why : {check_resource(x.resource), check_action(x.action)})
      if (why)
        return decide(refuse, *why);
    add_change(access::add_permission{x.role, std::move(what)});
  }

  std::vector<import_step>& steps_;
  const node_context& node_;
  const import_set& set_;
  const bool is_admin_;
  /// A copy, as the table's own is only valid until this thread reads it again.
  const access_state ours_;
  std::set<std::string> roles_of_others_;
  /// The roles that an imported user has afterwards.
  std::set<std::string> planned_roles_;
};

} // namespace

void add_user_steps(std::vector<import_step>& steps, const node_context& node,
                    const import_set& set, bool is_admin) {
  if (!set.users.empty() || !set.permissions.empty())
    user_planner(steps, node, set, is_admin).run();
}

} // namespace nacre
