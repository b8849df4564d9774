#include "actors/bridge/anonymous_read.hpp"

#include "protocol/text/json_reader.hpp"

namespace nacre {

nacos_query anonymous_read(nacos_api api) {
  return {.path = api == nacos_api::v3 ? "/v3/client/ns/instance/list" : "/v1/ns/instance/list",
          .parameters = {{"serviceName", "nacre-login-check"}},
          .is_anonymous = true};
}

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

} // namespace nacre
