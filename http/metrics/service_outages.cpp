#include "http/metrics/service_outages.hpp"

#include <algorithm>

namespace nacre {

namespace {

/// Enabled and healthy, with any weight.
bool has_live_instance(const service_view& x) {
  auto absent = count_absent(x);
  return absent.unhealthy + absent.offline < x.instances || x.foreign_instances() > 0;
}

bool counters_suffice(const service_view& x) { return !x.overrides && x.disabled == 0; }

bool is_missed(const node_context& node, const service_view& x) {
  return !x.subscribers.empty() && (x.has_instances() || node.naming.had_instances(x.key->view()));
}

bool is_taken_offline(const service_view& x) {
  return x.was_taken_offline && count_absent(x).taken_offline == x.instances;
}

} // namespace

/// Only reads the instances if the counters of the view don't suffice: there can be millions.
absent_instances count_absent(const service_view& x) {
  if (counters_suffice(x))
    return {x.unhealthy};
  absent_instances result;
  x.publications.for_each([&](const publication_ptr& published) {
    for (auto& one : published->instances) {
      if (x.is_enabled(one)) {
        result.unhealthy += one.healthy ? 0 : 1;
      } else {
        ++result.offline;
        auto* changed = x.override_of(one);
        result.taken_offline += changed && !changed->enabled ? 1 : 0;
      }
    }
  });
  return result;
}

std::vector<service_view_ptr> unavailable_services(const node_context& node) {
  auto recently = node.clock.wall() - std::chrono::hours(1);
  auto views = node.naming.directory.doubtful_views();
  std::erase_if(views, [&](const service_view_ptr& x) {
    if (!x->has_instances() && x->subscribers.empty() && !(x->listed && x->changed_at > recently))
      return true;
    // Operators create services in advance, to give them settings.
    bool is_prepared = !x->has_instances() && !node.naming.had_instances(x->key->view());
    return has_live_instance(*x) || is_prepared || !(x->listed || is_missed(node, *x));
  });
  return views;
}

std::size_t count_outages(const node_context& node) {
  auto is_outage = [&](const service_view_ptr& x) {
    return !has_live_instance(*x) && is_missed(node, *x) && !is_taken_offline(*x);
  };
  auto subscribed = node.naming.directory.views_if([](auto& x) { return !x.subscribers.empty(); });
  return static_cast<std::size_t>(std::ranges::count_if(subscribed, is_outage));
}

} // namespace nacre
