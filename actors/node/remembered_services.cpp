#include "actors/node/remembered_services.hpp"

#include <utility>
#include <vector>

#include "actors/distro/readiness.hpp"
#include "actors/distro/warm_up.hpp"
#include "actors/store/sealed_row.hpp"
#include "logging/logs.hpp"
#include "protocol/wire/replicated_command.hpp"

namespace nacre {

namespace {

using saved_services = std::vector<replicated::service_name>;

/// An upper bound, with room for the lengths of its texts and for the checksum of the whole.
std::size_t saved_bytes(const service_key& x) {
  constexpr std::size_t overhead = 32;
  return x.namespace_id.size() + x.group.size() + x.name.size() + overhead;
}

bool has_ephemeral_instances(const service_view& x) {
  return x.has_instances() && x.kind != service_kind::persistent;
}

/// Whether callers may still hold the last instances of a service.
bool must_stay(const node_context& node, const service_key_view& key) {
  auto view = node.naming.directory.find(key);
  // A proxy that stops just before the node ends the connections of providers and callers alike.
  bool has_just_lost_contact =
    view && view->has_removals && !view->was_deregistered && view->kind == service_kind::ephemeral
    && node.next_ref_time() - view->changed_at < node.options.cleaning.empty_service_expired;
  return (view && has_ephemeral_instances(*view)) || has_just_lost_contact
         || why_no_empty_list(node, view.get()) != obstacle::none
         || is_awaited(node, key, view.get());
}

} // namespace

void remembered_services::restore(node_context& node, std::string bytes) {
  for (auto& x : from_row<saved_services>(std::move(bytes), "the list of services"))
    services_.insert(make_service_ref(x.view()));
  node.warm_up.remembered.set(std::make_shared<const service_set>(services_));
}

bool remembered_services::update(const node_context& node) {
  auto forgotten =
    std::erase_if(services_, [&](const service_ref& x) { return !must_stay(node, x->view()); });
  auto kept = services_.size();
  std::size_t bytes = 0;
  for (auto& x : services_)
    bytes += saved_bytes(*x);
  auto was_full = std::exchange(is_full_, false);
  for (auto& view : node.naming.directory.listed_views()) {
    if (!has_ephemeral_instances(*view) || services_.contains(view->key))
      continue;
    bytes += saved_bytes(*view->key);
    is_full_ = bytes > bytes_max;
    if (is_full_)
      break;
    services_.insert(view->key);
  }
  if (is_full_ && !was_full)
    logs::node.warn("services-not-saved: only the names of {} services fit", services_.size());
  return forgotten > 0 || services_.size() > kept;
}

std::string remembered_services::to_bytes() const {
  saved_services saved;
  saved.reserve(services_.size());
  for (auto& x : services_)
    saved.push_back(replicated::name_of(*x));
  return to_row(saved);
}

} // namespace nacre
