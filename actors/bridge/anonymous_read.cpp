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

} // namespace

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

void read_anonymously(const pages_source& ask,
                      const std::function<void(nacos_login, const nacos_page&)>& done) {
  auto finish = [done](const auto& pages) { done(login_in(pages), pages.front()); };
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
