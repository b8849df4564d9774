#include <algorithm>

#include "actors/bridge/page_text.hpp"
#include "actors/bridge/survey.hpp"
#include "protocol/access/outside_user.hpp"

namespace nacre {

namespace {

nacos_query access_query(nacos_api api, const std::string& kind, std::size_t page) {
  return {api == nacos_api::v3 ? "/v3/auth/" + kind + "/list" : "/v1/auth/" + kind + 's',
          {{"search", "accurate"},
           {"pageNo", std::to_string(page)},
           {"pageSize", std::to_string(items_per_page)}}};
}

/// Copies the users, roles and permissions that nacre lacks.
class user_copy final : public survey {
public:
  explicit user_copy(const start& x) : survey(x) {
    auto take = [this](const nacos_page& page, const std::string& kind) {
      return take_page(page, kind);
    };
    read_list(requests_.pages_of(0), {{"user", "role", "permission"}, access_query, take},
              [this](const std::string& problem) { store(problem); });
  }

private:
  page_end take_page(const nacos_page& page, const std::string& kind) {
    json_document document(page.body);
    auto items = result_in(document.root())["pageItems"];
    for (auto& x : items.elements())
      kind == "user" ? add_user(x) : kind == "role" ? add_role(x) : add_permission(x);
    return items.is_array() ? end_after(items.size()) : page_end::unreadable;
  }

  void add(access::change x) { wanted_.emplace_back(replicated::change_access{std::move(x)}); }

  const access_state& state() const { return node_->access.table.now().view.state(); }

  void add_user(const json_value& x) {
    auto original = text_of(x["username"]);
    auto name = name_from_nacos(original);
    auto hash = text_of(x["password"]);
    if (name.empty() || is_outside_identity(name) || !hash.starts_with("$2"))
      return;
    if (name != original)
      hash.clear();
    auto known = state().users.find(name);
    if (state().has_role(name, admin_role)) {
      ++kept_; // administrators of nacre keep their passwords
    } else if (known == state().users.end()) {
      add(access::create_user{name, hash, false});
      ++users_;
    } else if (known->second.password_hash != hash) {
      add(access::change_password{name, hash});
      ++users_;
    }
  }

  void add_role(const json_value& x) {
    auto role = text_of(x["role"]);
    auto user = name_from_nacos(text_of(x["username"]));
    if (role != admin_role && !state().has_role(user, role))
      add(access::add_role{role, user});
  }

  void add_permission(const json_value& item) {
    access::add_permission x{text_of(item["role"]),
                             {text_of(item["resource"]), text_of(item["action"])}};
    if (text_of(item["resource"]).find_first_of("()[]{}|+?^$\\") != std::string::npos)
      patterns_.push_back(x.role + ": " + text_of(item["resource"]));
    auto known = state().permissions.find(x.role);
    bool exists = known != state().permissions.end()
                  && std::count(known->second.begin(), known->second.end(), x.what) > 0;
    if (x.role != admin_role && !exists)
      add(std::move(x));
  }

  void store(const std::string& problem) {
    if (!problem.empty())
      return complete(order_.answer,
                      {ec::unavailable, "the users can't be read as " + order_.link.username
                                          + ", who must be an administrator of Nacos: " + problem});
    send_all(wanted_, [this](const sent_changes& sent) {
      json_writer out;
      out.begin_object()
        .field("users", users_)
        .field("changes", wanted_.size() - sent.failed)
        .field("failed", sent.failed)
        .field("problem", sent.last_problem)
        .field("administratorsKept", kept_);
      write_texts(out, "regularExpressions", patterns_);
      finish(out);
    });
  }

  std::vector<replicated::command> wanted_;
  /// Permissions that Nacos reads as regular expressions, while nacre only knows `*`.
  std::vector<std::string> patterns_;
  std::size_t users_ = 0;
  std::size_t kept_ = 0;
};

} // namespace

std::unique_ptr<survey> copy_nacos_users(const survey::start& x) {
  return std::make_unique<user_copy>(x);
}

} // namespace nacre
