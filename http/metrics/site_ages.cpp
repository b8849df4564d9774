#include "http/metrics/site_ages.hpp"

namespace nacre {

copy_age age_of_site(const site_view& view, const site_status& x, steady_time now) {
  auto age = x.age.at(now);
  bool is_loading = !x.age.is_loaded() && age <= stale_age;
  copy_age result{x.name, age, is_loading ? "loading" : std::string(to_string(view.state_of(x))),
                  x.problem};
  if (result.state == "stale" && result.problem.empty())
    result.problem = age > stale_age
                       ? no_answer_in_time
                       : "it answers again, and is current after 30 s without trouble";
  return result;
}

copy_age age_of_mirror(const mirror_view& view, const config_group& group, steady_time now) {
  auto found = view.groups.find(group);
  if (found == view.groups.end())
    return {group.text(), {}, "loading"};
  auto& x = found->second;
  auto age = now - x.equal_at;
  // A large first copy may take long.
  bool is_late = age > stale_age && (!x.is_loading || !x.problem.empty());
  return {group.text(), age,
          is_late || x.has_other_store || x.lacks_content ? "stale"
          : x.is_compared && !x.is_loading                ? "current"
                                                          : "loading",
          x.problem};
}

} // namespace nacre
