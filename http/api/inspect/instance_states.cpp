#include "http/api/inspect/instance_states.hpp"

#include "protocol/model/instance_address.hpp"
#include "protocol/model/override_change.hpp"

namespace nacre {

std::string_view instance_state::name() const {
  if (!effective.enabled)
    return "offline";
  if (!shown_healthy)
    return "unhealthy";
  return effective.weight > 0 ? "available" : "unweighted";
}

std::string instance_state::why() const {
  auto who = [this](override_part::kind what, bool by_operator) {
    std::string text;
    for (auto& x : parts_of(by_operator ? changed : nullptr))
      if (x.what == what)
        text += (text.empty() ? "set by " : "; set by ") + x.set_by
                + (x.reason.empty() ? "" : ": " + x.reason);
    return text.empty() ? "the client registered it like this" : text;
  };
  if (!effective.enabled)
    return who(override_part::kind::offline, reported.enabled);
  if (!shown_healthy)
    return reported.ephemeral ? "its heartbeats have stopped" : "its health checks fail";
  if (effective.weight <= 0)
    return "consumers don't call instances with weight 0; "
           + who(override_part::kind::weight, reported.weight > 0);
  if (is_avoided)
    return "this site is evacuated, so callers get the instances of other sites";
  if (!effective.healthy)
    return "it is unhealthy, but so few instances are healthy that the protect threshold applies";
  return "it is online and healthy";
}

void for_each_state(const service_view& service, std::string_view address,
                    const std::function<void(const instance_state&)>& f) {
  std::optional<bool> is_protected; // reads all instances, so only after a match
  service.publications.for_each([&](const publication_ptr& x) {
    for (auto& one : x->instances) {
      if (!address.empty() && !is_address_of(address, one.ip, one.port))
        continue;
      const instance_override* changed = nullptr;
      if (service.overrides)
        if (auto i = service.overrides->find(one.metadata_id()); i != service.overrides->end())
          changed = i->second.get();
      auto effective = changed ? with_override(one, *changed) : one;
      if (!effective.healthy && !is_protected)
        is_protected = service.select_for_callers({}).reaches_protection;
      bool shown_healthy = effective.healthy || is_protected == true;
      f({*x, one, changed, std::move(effective), shown_healthy,
         service.foreign && service.foreign->hides(one.cluster_name)});
    }
  });
}

} // namespace nacre
