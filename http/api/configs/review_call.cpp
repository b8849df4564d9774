#include "http/api/configs/review_call.hpp"

#include "http/api/admin_call.hpp"

namespace nacre {

void refuse_review(unsigned status, std::string_view why) { throw refusal{own_error(status, why)}; }

std::optional<access_view::user> user_of(const http_call& c) {
  auto* user = !c.caller            ? nullptr
               : c.caller->is_local ? &local_administrator()
                                    : c.context().access.table.find(c.caller->identity());
  return user ? std::optional(*user) : std::nullopt;
}

void refuse_without_logins() {
  refuse_review(409, "a review needs users who log in, but authentication is off; set "
                     "nacos.core.auth.enabled=true on all nodes");
}

access_view::user required_user(const http_call& c) {
  if (!c.caller)
    refuse_without_logins();
  auto user = user_of(c);
  if (!user)
    refuse_review(403, "the user has just been removed");
  return std::move(*user);
}

reply review_error(const outcome& failed) {
  return failed.code == ec::limit_reached ? own_error(503, failed.text) : report_or_error(failed);
}

} // namespace nacre
