#include "actors/node/remembered_services.hpp"

#include <utility>
#include <vector>

#include "actors/cluster/readiness.hpp"
#include "actors/cluster/warm_up.hpp"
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

/// The providers may be among the callers that a closed node keeps refusing.
bool refuses_providers(const node_context& node) {
  auto [when, caller] = node.access.last_remote_caller.get();
  return !caller.empty()
         && node.clock.steady() - when < node.options.cleaning.empty_service_expired;
}

/// Whether callers may still hold the last instances of a service.
bool must_stay(const node_context& node, const service_key_view& key) {
  auto view = node.naming.directory.find(key);
  // If a proxy stops just before the node, it disconnects the callers as well as the providers, so
  // the callers never receive the empty list.
  bool has_just_lost_contact =
    view && view->has_removals && !view->was_deregistered && view->kind == service_kind::ephemeral
    && node.next_ref_time() - view->changed_at < node.options.cleaning.empty_service_expired;
  return (view && view->has_ephemeral_instances()) || has_just_lost_contact
         || why_no_empty_list(node, view.get()) != obstacle::none
         || is_awaited(node, key, view.get())
         || (refuses_providers(node) && !(view && view->was_deregistered));
}

} // namespace

void remembered_services::restore(node_context& node, std::string bytes) {
  for (auto& x : from_row<saved_services>(std::move(bytes), "the list of services"))
    services_.insert(make_service_ref(x.view()));
  is_saved_ = true;
  node.warm_up.remembered.set(std::make_shared<const service_set>(services_));
  if (!node.warm_up.is_over)
    for (auto& x : services_)
      node.naming.directory.await(x);
}

bool remembered_services::update(const node_context& node) {
  if (awaits_all(node))
    return false; // the next start would treat a partial list as complete
  auto& all = node.naming.directory;
  auto version = all.ephemeral_version();
  if (matching_version_ == version)
    return false;
  std::vector<service_ref> unknown;
  std::size_t present = 0;
  for (auto& view : all.views_if([](auto& x) { return x.has_ephemeral_instances(); })) {
    if (services_.contains(view->key))
      ++present;
    else
      unknown.push_back(view->key);
  }
  auto may_go = [&](const service_ref& x) { return !must_stay(node, x->view()); };
  bool has_forgotten = present < services_.size() && std::erase_if(services_, may_go) > 0;
  if (present == services_.size())
    matching_version_ = version;
  bool has_added = !unknown.empty() && add(unknown);
  return !std::exchange(is_saved_, true) || has_forgotten || has_added;
}

bool remembered_services::add(const std::vector<service_ref>& more) {
  auto before = services_.size();
  std::size_t bytes = 0;
  for (auto& x : services_)
    bytes += saved_bytes(*x);
  for (auto& x : more)
    if (bytes += saved_bytes(*x); bytes <= bytes_max)
      services_.insert(x);
  if (!std::exchange(is_full_, bytes > bytes_max) && is_full_)
    logs::node.warn("services-not-saved: only the names of {} services fit", services_.size());
  return services_.size() > before;
}

std::string remembered_services::to_bytes() const {
  saved_services saved;
  saved.reserve(services_.size());
  for (auto& x : services_)
    saved.push_back(replicated::name_of(*x));
  return to_row(saved);
}

} // namespace nacre
