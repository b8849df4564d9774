#include "protocol/bridge/user_sides.hpp"

#include <algorithm>

#include "protocol/access/crypto.hpp"

namespace nacre {

namespace {

/// A user, a password, a role of a user, or a permission of a role.
struct access_item {
  enum class kind : std::uint8_t { user, password, role, permission };
  kind of;
  /// The user, or the role of a permission.
  std::string owner;
  /// The hash, the role or the resource.
  std::string value{};
  std::string action{};

  friend auto operator<=>(const access_item&, const access_item&) = default;

  std::uint64_t digest() const {
    constexpr int hexadecimal = 16;
    auto text = std::to_string(static_cast<int>(of)) + '\0' + owner + '\0' + value + '\0' + action;
    return std::stoull(hex_md5(text).substr(0, 2 * sizeof(std::uint64_t)), nullptr, hexadecimal);
  }

  std::string text() const {
    return of == kind::user       ? "the user " + owner
           : of == kind::password ? "the password of " + owner
           : of == kind::role     ? "the role " + value + " of " + owner
                                  : "the permission " + action + " for " + value + " of " + owner;
  }
};

using item_kind = access_item::kind;

/// Ordered so that each item follows those that it needs.
std::set<access_item> access_items(const access_state& x, const std::set<std::string>& ignored) {
  std::set<access_item> all;
  for (auto& [name, user] : x.users)
    if (!ignored.contains(name))
      all.insert({{item_kind::user, name}, {item_kind::password, name, user.password_hash}});
  for (auto& [name, roles] : x.roles)
    for (auto& role : roles)
      if (role != admin_role && !ignored.contains(name))
        all.insert({item_kind::role, name, role});
  for (auto& [role, permissions] : x.permissions)
    for (auto& one : permissions)
      if (role != admin_role)
        all.insert({item_kind::permission, role, one.resource, one.action});
  return all;
}

class user_comparison {
public:
  user_comparison(const access_state& ours, const access_state& theirs, const synced_users& synced)
    : ours_(ours), theirs_(theirs), synced_(synced) {}

  user_steps run(const std::set<std::string>& ignored) && {
    auto here = access_items(ours_, ignored);
    auto there = access_items(theirs_, ignored);
    for (auto& x : there)
      if (x.of == item_kind::role && ((here.contains(x) && is_same_user(x)) || was_synced(x)))
        shared_roles_.insert(x.value);
    for (auto& x : here)
      if (x.of == item_kind::role && was_synced(x))
        shared_roles_.insert(x.value);
    for (auto& x : there) {
      if ((here.contains(x) && is_same_user(x)) || was_synced(x))
        steps_.synced.push_back(x.digest());
      if (!here.contains(x))
        only_in_nacos(x);
    }
    for (auto& x : here) {
      if (was_synced(x) && !there.contains(x))
        steps_.synced.push_back(x.digest());
      if (!there.contains(x))
        only_in_nacre(x);
    }
    std::ranges::sort(steps_.synced);
    return std::move(steps_);
  }

private:
  bool was_synced(const access_item& x) const {
    return std::ranges::binary_search(synced_, x.digest());
  }

  bool has_copied_password(const std::string& user) const {
    return was_synced({item_kind::password, user, ours_.users.at(user).password_hash});
  }

  /// Whether the item's user is the same on both sides. Otherwise, the two may only share a name.
  bool is_same_user(const access_item& x) const {
    return x.of == item_kind::permission || was_synced({item_kind::user, x.owner})
           || ours_.users.at(x.owner).password_hash == theirs_.users.at(x.owner).password_hash;
  }

  bool will_exist(const std::string& user) const {
    return ours_.users.contains(user) || !was_synced({item_kind::user, user});
  }

  /// Joining two roles that only share a name would give the users of each the rights of the other.
  bool is_own_role(const std::string& role) const {
    auto permissions_in = [&](const access_state& side) {
      auto found = side.permissions.find(role);
      return found == side.permissions.end() ? std::vector<permission>() : found->second;
    };
    return ours_.role_exists(role) && !shared_roles_.contains(role)
           && !std::ranges::is_permutation(permissions_in(ours_), permissions_in(theirs_));
  }

  void only_in_nacos(const access_item& x) {
    auto add = [&](access::change what) { steps_.additions.push_back({what, "add " + x.text()}); };
    if (x.of == item_kind::password)
      return other_password(x);
    bool is_role = x.of == item_kind::role;
    if (is_role && (ours_.users.contains(x.owner) ? !is_same_user(x) : !will_exist(x.owner)))
      return; // its user is reported
    if (was_synced(x) && (!is_role || ours_.users.contains(x.owner))) {
      steps_.kept.push_back(x.text() + " was removed in nacre");
    } else if (x.of == item_kind::user) {
      add(access::create_user{x.owner, theirs_.users.at(x.owner).password_hash, false});
    } else if (is_own_role(is_role ? x.value : x.owner)) {
      steps_.blocked.push_back(x.text() + ": nacre has a role of that name with other permissions. "
                               + "Rename one of the two, or make their permissions equal");
    } else if (is_role) {
      add(access::add_role{x.value, x.owner});
      new_roles_.insert(x.value);
    } else if (new_roles_.contains(x.owner) || ours_.role_exists(x.owner)) {
      add(access::add_permission{x.owner, {x.value, x.action}});
    }
  }

  void other_password(const access_item& x) {
    if (!ours_.users.contains(x.owner) || ours_.has_role(x.owner, admin_role))
      return;
    if (has_copied_password(x.owner))
      steps_.additions.push_back({access::change_password{x.owner, x.value}, "change " + x.text()});
    else if (is_same_user(x))
      steps_.kept.push_back(x.text() + " was changed in nacre");
    else
      steps_.blocked.push_back("the user " + x.owner + ": nacre has one with another password. To "
                               + "take that of Nacos, remove it in nacre and repeat this");
  }

  void only_in_nacre(const access_item& x) {
    auto remove = [&](access::change what) {
      steps_.removals.push_back({what, "remove " + x.text()});
    };
    bool is_of_user = x.of != item_kind::permission;
    if (x.of == item_kind::password || (is_of_user && removed_users_.contains(x.owner))
        || (x.of == item_kind::user && ours_.has_role(x.owner, admin_role)))
      return;
    if (!was_synced(x) || (x.of == item_kind::user && !has_copied_password(x.owner))) {
      // An earlier release may have copied it.
      if (x.of == item_kind::user
          || (is_of_user ? theirs_.users.contains(x.owner) : theirs_.role_exists(x.owner)))
        steps_.kept.push_back(x.text() + " exists only in nacre");
    } else if (x.of == item_kind::user) {
      remove(access::remove_user{x.owner});
      removed_users_.insert(x.owner);
    } else if (x.of == item_kind::role) {
      remove(access::remove_role{x.value, x.owner});
    } else {
      remove(access::remove_permission{x.owner, {x.value, x.action}});
    }
  }

  const access_state& ours_;
  const access_state& theirs_;
  const synced_users& synced_;
  std::set<std::string> shared_roles_;
  std::set<std::string> new_roles_;
  std::set<std::string> removed_users_;
  user_steps steps_;
};

} // namespace

user_steps next_users(const access_state& ours, const access_state& theirs,
                      const synced_users& synced, const std::set<std::string>& ignored) {
  return user_comparison(ours, theirs, synced).run(ignored);
}

std::vector<std::string> administrator_notes(const access_state& ours, const access_state& theirs) {
  std::vector<std::string> notes;
  for (auto& [name, user] : theirs.users) {
    if (!theirs.has_role(name, admin_role))
      continue;
    if (!ours.has_role(name, admin_role))
      notes.push_back(name + " is an administrator of Nacos, and this role is not copied. If "
                      + "applications log in as " + name + ", give it a role in nacre");
    else if (ours.users.at(name).password_hash != user.password_hash)
      notes.push_back("the administrator " + name + " keeps its password in nacre. If applications "
                      + "log in as " + name + ", it must be the same as in Nacos");
  }
  return notes;
}

} // namespace nacre
