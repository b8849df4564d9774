#include "actors/tables/connection_login.hpp"

namespace nacre {

bool login_facts::describe(const access_view::user& x) const {
  return x.tokens_from_s == tokens_from_s && x.identity() == identity && x.mark == password_mark;
}

const access_view::user* login_facts::user_in(const access_table& access) const {
  auto* user = access.find(identity);
  return user && describe(*user) ? user : nullptr;
}

void connection_login::presented(const access_table& access, const access_view::user& who,
                                 bool is_local, bool reads) {
  auto known = facts_.get();
  if (known && known->describe(who))
    return;
  auto fresh = std::make_shared<const login_facts>(login_facts::of(who, is_local));
  if (reads || !known || (!known->is_local && !known->user_in(access)))
    facts_.set(std::move(fresh));
}

bool connection_login::allows(const access_table& access, const access_request& x) const {
  if (!access.protects(access_scope::client))
    return true;
  auto known = facts_.get();
  return known && (known->is_local || is_allowed(known->user_in(access), x));
}

} // namespace nacre
