#include "http/metrics/site_ages.hpp"

namespace nacre {

std::string_view copy_age::state_text() const {
  return is_evacuated ? "evacuated" : to_string(state);
}

void copy_age::read_state(std::string_view text) {
  using enum site_freshness;
  state = text == to_string(stale) ? stale : text == to_string(loading) ? loading : current;
  is_evacuated = text == "evacuated";
}

copy_age age_of_site(const site_view& view, const site_status& x, steady_time now) {
  copy_age result{x.name, x.age.at(now), x.age.freshness(), x.problem,
                  view.state_of(x) == source_state::evacuated};
  if (result.state == site_freshness::stale && result.problem.empty())
    result.problem = result.age > stale_age
                       ? no_answer_in_time
                       : "it answers again, and is current after 30 s without an outage. After a "
                         "restart, its providers must also be back, or its warm-up over";
  return result;
}

copy_age age_of_mirror(const mirror_view& view, const config_group& group, steady_time now) {
  auto found = view.groups.find(group);
  if (found == view.groups.end())
    return {group.text(), {}, site_freshness::loading};
  auto& x = found->second;
  auto age = now - x.equal_at;
  // A large first copy may take long.
  bool is_late = age > stale_age && (!x.is_loading || !x.problem.empty());
  return {group.text(), age,
          is_late || x.has_other_store || x.lacks_content ? site_freshness::stale
          : x.is_compared && !x.is_loading                ? site_freshness::current
                                                          : site_freshness::loading,
          x.problem};
}

} // namespace nacre
