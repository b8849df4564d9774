#include "http/api/review_call.hpp"

#include "http/api/admin_call.hpp"

namespace nacre {

void refuse_review(unsigned status, std::string_view why) { throw refusal{own_error(status, why)}; }

const std::string& required_user(const http_call& c) {
  if (!c.caller)
    refuse_review(409, "a review needs users who log in, but authentication is off; set "
                       "nacos.core.auth.enabled=true on all nodes");
  return c.caller->name;
}

reply review_error(const outcome& failed) {
  switch (failed.code) {
    case ec::config_conflict:
      return own_error(409, failed.text);
    case ec::limit_reached:
      return own_error(503, failed.text);
    default:
      return report_or_error(failed);
  }
}

} // namespace nacre
