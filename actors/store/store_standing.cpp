#include "actors/store/store_standing.hpp"

namespace nacre {

namespace {

/// In the order of `store_standing`.
constexpr standing_row standing_rows[] = {
  {"joining", served_data::all, false}, {"current", served_data::all, true},
  {"separate", served_data::all, true}, {"majority-lost", served_data::all, true},
  {"behind", served_data::users, true}, {"catching-up", served_data::users, false},
  {"empty", served_data::none, true},   {"receiving", served_data::none, false},
};

} // namespace

store_standing standing_of(const store_facts& x) {
  using enum store_standing;
  bool has_lost_majority = x.has_data && x.is_leaderless && x.lacks_voters;
  bool has_rival = x.has_data && x.reaches_rival;
  bool is_settled = (x.has_joined || has_lost_majority || has_rival) && !x.loads_contents;
  if (!x.has_whole_state || (!x.has_data && x.reaches_rival))
    return is_settled && !(x.reaches_data && (x.reaches_leader || x.reaches_all)) ? empty
                                                                                  : receiving;
  if (x.is_behind)
    return is_settled && !x.reaches_leader ? behind : catching_up;
  if (!is_settled)
    return joining;
  return has_lost_majority ? majority_lost : has_rival ? separate : current;
}

const standing_row& row_of(store_standing x) { return standing_rows[static_cast<std::size_t>(x)]; }

} // namespace nacre
