#include "actors/bridge/anonymous_read.hpp"

#include <algorithm>

#include "protocol/text/json_reader.hpp"

namespace nacre {

namespace {

constexpr auto unused_name = "nacre-login-check";

nacos_query read_of_service(nacos_api api) {
  return {.path = api == nacos_api::v3 ? "/v3/client/ns/instance/list" : "/v1/ns/instance/list",
          .parameters = {{"serviceName", unused_name}},
          .is_anonymous = true};
}

/// Before v3, only a search answers with 200 for a missing configuration.
nacos_query read_of_config(nacos_api api) {
  nacos_query x{
    "/v3/client/cs/config", {{"dataId", unused_name}, {"groupName", unused_name}}, true};
  if (api != nacos_api::v3) {
    x.path = "/v1/cs/configs";
    x.parameters = {{"dataId", unused_name},
                    {"group", unused_name},
                    {"search", "accurate"},
                    {"pageNo", "1"},
                    {"pageSize", "1"}};
  }
  return x;
}

nacos_query read_of_admin_api(nacos_api /*unused*/) {
  return {.path = "/v3/admin/core/cluster/node/self", .is_anonymous = true};
}

/// @param pages answers to a request without a login. One refusal is enough
nacos_login login_in(const std::vector<nacos_page>& pages) {
  auto found = nacos_login::unknown;
  for (const auto& x : pages) {
    if (x.problem.empty() && (x.status == 401 || x.status == 403))
      return nacos_login::required;
    // A proxy may answer with a page of its own.
    if (x.problem.empty() && x.status == 200 && json_answer(x.body).root().is_object())
      found = nacos_login::not_required;
  }
  return found;
}

} // namespace

void read_anonymously(const pages_source& ask,
                      const std::function<void(nacos_login, const nacos_page&)>& done) {
  auto finish = [ask, done](const std::vector<nacos_page>& pages) {
    // Only Nacos 3 has a separate switch for its admin API.
    if (login_in(pages) != nacos_login::not_required
        || std::ranges::count(pages, nacos_api::v3, &nacos_page::api) == 0)
      return done(login_in(pages), pages.front());
    ask(read_of_admin_api, [done](const std::vector<nacos_page>& answers) {
      auto found = login_in(answers);
      done(found == nacos_login::required ? nacos_login::admin_only : found, answers.front());
    });
  };
  ask(read_of_service, [ask, finish](const auto& pages) {
    // With `nacos.functionMode=config`, Nacos has no calls for services.
    if (login_in(pages) == nacos_login::unknown
        && std::ranges::count(pages, 404U, &nacos_page::status) > 0)
      ask(read_of_config, finish);
    else
      finish(pages);
  });
}

} // namespace nacre
