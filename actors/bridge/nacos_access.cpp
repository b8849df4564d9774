#include "actors/bridge/nacos_access.hpp"

#include <algorithm>
#include <memory>

#include "actors/bridge/page_text.hpp"
#include "protocol/access/outside_user.hpp"

namespace nacre {

namespace {

nacos_query access_query(nacos_api api, const std::string& kind, std::size_t page) {
  return {api == nacos_api::v3 ? "/v3/auth/" + kind + "/list" : "/v1/auth/" + kind + 's',
          {{"search", "accurate"},
           {"pageNo", std::to_string(page)},
           {"pageSize", std::to_string(items_per_page)}}};
}

template <class T>
void add_once(std::vector<T>& all, T x) {
  if (!std::ranges::contains(all, x))
    all.push_back(std::move(x));
}

void add_nacos_user(nacos_access& found, const json_value& x) {
  auto original = x["username"].as_text();
  auto name = name_from_nacos(original);
  auto hash = x["password"].as_text();
  if (name.empty() || is_outside_identity(name) || !hash.starts_with("$2"))
    found.unusable.insert(name);
  else
    found.state.users[name] = {name == original ? hash : ""};
}

page_end take_access(nacos_access& found, const nacos_page& page, const std::string& kind) {
  json_answer document(page.body);
  auto result = result_in(document.root());
  auto items = result["pageItems"];
  for (auto& x : items.elements()) {
    auto role = x["role"].as_text();
    auto user = name_from_nacos(x["username"].as_text());
    if (kind == "user")
      add_nacos_user(found, x);
    else if (kind == "permission")
      add_once(found.state.permissions[role], {x["resource"].as_text(), x["action"].as_text()});
    else if (found.state.users.contains(user)) // Nacos keeps the roles of removed users
      add_once(found.state.roles[user], role);
  }
  if (!items.is_array())
    return page_end::unreadable;
  // With MySQL, each page of Nacos 2.2 has all items.
  bool has_all = result["totalCount"].number() == static_cast<double>(items.size());
  return has_all ? page_end::last : end_after(items.size());
}

} // namespace

void read_access(const page_source& from, std::function<void(const nacos_access&)> done) {
  auto found = std::make_shared<nacos_access>();
  auto take = [found](const nacos_page& x, auto& kind) { return take_access(*found, x, kind); };
  read_list(from, {{"user", "role", "permission"}, access_query, take},
            [found, done = std::move(done)](const std::string& problem) {
              found->problem = problem;
              done(*found);
            });
}

} // namespace nacre
