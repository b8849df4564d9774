#include <algorithm>

#include "actors/bridge/bridge_node.hpp"
#include "actors/bridge/nacos_access.hpp"
#include "actors/bridge/survey.hpp"
#include "protocol/access/crypto.hpp"

namespace nacre {

namespace {

std::vector<std::string> texts_of(const std::vector<user_step>& all) {
  std::vector<std::string> texts;
  texts.reserve(all.size());
  for (auto& x : all)
    texts.push_back(x.text);
  return texts;
}

/// Ties an operator's confirmation to the removals that they have seen.
std::string id_of_removals(const user_steps& steps) {
  std::string all;
  for (auto& x : steps.removals)
    all.append(x.text).push_back('\0');
  return hex_md5(all);
}

/// Makes the copied users, roles and permissions equal to those of Nacos.
class user_copy final : public survey {
public:
  explicit user_copy(const start& x) : survey(x) {
    read_access(requests_.pages_of(0), [this](const nacos_access& found) { take(found); });
  }

private:
  const access_state& ours() const { return node_->access.table.now().view.state(); }

  user_steps compare() const {
    auto state = node_->bridges.state.get();
    return next_users(ours(), theirs_.state, state->progress_of(order_.link.name).users, ignored_);
  }

  void take(const nacos_access& found) {
    if (!found.problem.empty())
      return complete(
        order_.answer,
        {ec::unavailable, "the users can't be read as " + order_.link.username
                            + ", who must be an administrator of Nacos: " + found.problem});
    theirs_ = found;
    ignore_users();
    steps_ = compare();
    if (order_.what == survey_nacos::kind::preview_users)
      return report({});
    removes_ = order_.confirmed == id_of_removals(steps_);
    std::vector<replicated::command> changes;
    for (auto& x : steps_.additions)
      changes.emplace_back(replicated::change_access{x.what});
    if (removes_)
      for (auto& x : steps_.removals)
        changes.emplace_back(replicated::change_access{x.what});
    send_all(std::move(changes), [this](const sent_changes&) { note_synced(); });
  }

  void ignore_users() {
    ignored_ = theirs_.unusable;
    for (auto& name : ignored_)
      notes_.push_back("nacre can't store the name or the password of " + name);
    auto state = node_->bridges.state.get();
    auto link = state->links.find(order_.link.name);
    if (link == state->links.end() || !theirs_.state.users.contains(link->second.username)
        || theirs_.state.has_role(link->second.username, admin_role))
      return;
    ignored_.insert(link->second.username);
    auto& name = link->second.username;
    notes_.push_back(name + " is the bridge's own user, and is not copied. "
                     + (ours().users.contains(name)
                          ? "Remove it in nacre, unless applications log in with it too"
                          : "If applications log in with it too, create it in nacre"));
  }

  /// Compares again, so that failed changes are not recorded.
  void note_synced() {
    send_all({replicated::change_bridge{bridges::note_users{order_.link.name, compare().synced}}},
             [this](const sent_changes& all) { report(all); });
  }

  void report(const sent_changes& sent) {
    auto changes = steps_.additions.size() + (removes_ ? steps_.removals.size() : 0);
    auto users = std::ranges::count_if(steps_.additions, [](auto& x) {
      return std::holds_alternative<access::create_user>(x.what)
             || std::holds_alternative<access::change_password>(x.what);
    });
    auto& all = theirs_.state;
    auto administrators = std::ranges::count_if(
      all.users, [&](auto& x) { return ours().has_role(x.first, admin_role); });
    json_writer out;
    out.begin_object()
      .field("users", users)
      .field("changes", changes - std::min(changes, sent.failed))
      .field("failed", sent.failed)
      .field("problem", sent.last_problem)
      .field("administratorsKept", administrators)
      .field("removalsId", id_of_removals(steps_))
      .field("removed", removes_);
    write_texts(out, "additions", texts_of(steps_.additions));
    write_texts(out, "removals", texts_of(steps_.removals));
    write_texts(out, "kept", steps_.kept);
    write_texts(out, "blocked", steps_.blocked);
    for (auto& x : administrator_notes(ours(), all))
      notes_.push_back(x);
    write_texts(out, "notes", notes_);
    write_texts(out, "regularExpressions", regular_expressions());
    finish(out);
  }

  /// Permissions that Nacos reads as regular expressions, while nacre only knows `*`.
  std::vector<std::string> regular_expressions() const {
    std::vector<std::string> found;
    for (auto& [role, permissions] : theirs_.state.permissions)
      for (auto& x : permissions)
        if (x.resource.find_first_of("()[]{}|+?^$\\") != std::string::npos)
          found.push_back(role + ": " + x.resource);
    return found;
  }

  nacos_access theirs_;
  std::set<std::string> ignored_;
  std::vector<std::string> notes_;
  user_steps steps_;
  bool removes_ = false;
};

} // namespace

std::unique_ptr<survey> copy_nacos_users(const survey::start& x) {
  return std::make_unique<user_copy>(x);
}

} // namespace nacre
