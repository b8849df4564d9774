#include "protocol/sites/site_age.hpp"

#include "protocol/sites/rules.hpp"

namespace nacre {

std::string_view to_string(site_freshness x) {
  return x == site_freshness::current   ? "current"
         : x == site_freshness::loading ? "loading"
                                        : "stale";
}

void site_age::note_failure(steady_time asked_at) {
  if (failing_since_ == never)
    failing_since_ = asked_at;
}

void site_age::note_answer(steady_time now) {
  update(now);
  if (sites::holds(sites::rule::add_up_outages))
    earlier_outages_ += outage(now);
  failing_since_ = never;
}

void site_age::note_complete(steady_time as_of, steady_time now, bool keeps_old_lists) {
  update(now);
  complete_at_ = as_of;
  bool has_returned = freshness_ == site_freshness::stale && earlier_outages_ > milliseconds(0);
  bool is_first = !is_loaded_ && !has_returned;
  // Only an answer ends staleness: the next outage may have begun while a request is under way.
  if (is_first || as_of >= troubled_at_ + recovery) {
    earlier_outages_ = {};
    if (is_first || !keeps_old_lists || !sites::holds(sites::rule::distrust_old_lists))
      freshness_ = site_freshness::current;
  }
  is_loaded_ = true;
  update(now);
}

void site_age::note_stale(steady_time now) {
  freshness_ = site_freshness::stale;
  troubled_at_ = now;
}

void site_age::update(steady_time now) {
  if (at(now) > stale_age)
    return note_stale(now);
  if (outage(now) == milliseconds(0))
    return;
  troubled_at_ = now;
  if (earlier_outages_ + outage(now) > stale_age)
    freshness_ = site_freshness::stale;
}

milliseconds site_age::outage(steady_time now) const {
  bool has_one = failing_since_ != never && now - failing_since_ >= outage_min;
  return has_one ? now - failing_since_ : milliseconds(0);
}

} // namespace nacre
