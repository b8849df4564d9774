// The part of `connection_client` for a connection that a proxy or NAT has closed. Either the
// provider has ended, or only the proxy. Its instances stay if there is evidence for the latter, or
// as long as callers have no others.
#include <algorithm>

#include "actors/cluster/distro_rules.hpp"
#include "actors/connections/connection_client.hpp"

namespace nacre {

namespace {

/// SDKs have registered again within this time after the restart of a proxy.
constexpr milliseconds proxy_grace{8'000};

/// A proxy that stops has usually closed a second connection after this time.
constexpr milliseconds first_look{5};
/// Other nodes have reported their closes within this time.
constexpr milliseconds evidence_term{500};
/// The pauses between two looks for evidence double up to this one.
constexpr milliseconds look_interval{250};

/// Whether callers have nothing to call without `x`, in any cluster or site.
bool is_last_usable(const service_view& service, const publication& x) {
  auto serves = [&](const publication& y) {
    return std::ranges::any_of(y.instances,
                               [&](auto& one) { return is_usable(service.effective(one)); });
  };
  auto is_other = [&](const publication_ptr& y) { return y->lease != x.lease && serves(*y); };
  auto has_instances = [](const foreign_source& site) { return !site.list->instances.empty(); };
  return serves(x) && !service.publications.any_of(is_other)
         && !(service.foreign && std::ranges::any_of(service.foreign->sources, has_instances));
}

} // namespace

std::string connection_client_state::address_behind_proxy() const {
  std::string_view address;
  for (auto& [service, x] : connection->rows.publications)
    for (auto& one : x->instances) {
      if (one.ip == connection->info.remote_ip)
        return {};
      address = std::max<std::string_view>(address, one.ip); // the rows have no fixed order
    }
  return std::string(address);
}

bool connection_client_state::outlast_proxy(change_reason why) {
  if (why != change_reason::connection_closed || connection->info.id.starts_with(bridge_prefix)
      || !holds(distro_rule::outlast_proxies))
    return false;
  auto now = context->clock.steady();
  auto address = address_behind_proxy();
  if (address.empty())
    return false;
  doubt = std::make_unique<doubted_close>(
    context->connections.closes.add(connection->info.remote_ip, std::move(address), now));
  outlast_client(now + proxy_grace, now + evidence_term);
  timer.set(self, now + first_look, now);
  return true;
}

/// An instance that others can replace leaves at the first look, because its provider may be dead.
/// The evidence may come a moment later, and then it returns.
void connection_client_state::weigh_close(steady_time now) {
  auto is_last = [this](const publication& x, bool is_gone) {
    auto view = context->naming.directory.find(x.lease->service->view());
    return view && !(is_gone && view->was_deregistered) && is_last_usable(*view, x);
  };
  bool is_joint = doubt->closed->is_joint;
  for (auto& x : std::exchange(doubt->withdrawn, {})) {
    // If it is the last one now, the others have left at the same time, for example at other nodes.
    if (!is_joint && !is_last(*x, true)) {
      doubt->withdrawn.push_back(x);
      continue;
    }
    doubt->returned.insert(x->lease->service);
    connection->rows.publications[x->lease->service] = x;
    send_publish(x, {change_reason::connection_closed}, nullptr);
    records->changed(x);
    keep_moved(*x, now);
  }
  if (is_joint)
    return doubt.reset();
  for (auto& [service, x] : connection->rows.publications)
    if (!doubt->returned.contains(service) && !is_last(*x, false)) {
      kept_until[service] = now;
      doubt->withdrawn.push_back(x);
    }
  if (now >= *moved_until)
    doubt->withdrawn.clear();
  auto waited = now - doubt->closed->at;
  timer.set(self, now + std::clamp(waited, first_look, look_interval), now);
}

} // namespace nacre
