#include "actors/naming/service_table.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "protocol/sites/rules.hpp"

namespace nacre {

namespace {

bool is_connection(const publication& x) { return is_connection(x.lease->client.kind); }
bool is_copy(const publication& x) { return x.lease->client.is_bridge(); }

bool leaves_a_cluster(const publication& before, const publication& now) {
  std::set<std::string_view> clusters;
  for (auto& x : now.instances)
    clusters.insert(x.cluster_name);
  return std::ranges::any_of(before.instances,
                             [&](auto& x) { return !clusters.contains(x.cluster_name); });
}

std::uint32_t size_of(const publication& x) {
  return static_cast<std::uint32_t>(x.instances.size());
}

std::uint32_t unhealthy_in(const publication& x) {
  return static_cast<std::uint32_t>(
    std::ranges::count_if(x.instances, [](auto& one) { return !one.healthy; }));
}

std::uint32_t disabled_in(const publication& x) {
  return static_cast<std::uint32_t>(
    std::ranges::count_if(x.instances, [](auto& one) { return !one.enabled; }));
}

std::uint32_t unusable_in(const publication& x) {
  return static_cast<std::uint32_t>(
    std::ranges::count_if(x.instances, [](auto& one) { return !is_usable(one); }));
}

bool uses_grpc(const subscriber& x) { return is_connection(x.lease->client.kind); }

std::ptrdiff_t offline_in(const override_table_ptr& x) {
  return x ? std::ranges::count_if(*x, [](auto& y) { return !y.second->enabled; }) : 0;
}

void note_departure(service_view& x, const publication& gone) {
  for (auto& one : gone.instances) {
    x.has_lost_instances = true;
    x.was_taken_offline = x.was_taken_offline && !x.is_enabled(one);
  }
}

void note_usable(service_view& x, const publication& published) {
  auto is_usable_here = [&](const instance& one) {
    auto* changed = x.override_of(one);
    return changed ? is_usable(with_override(one, *changed)) : is_usable(one);
  };
  x.has_had_usable = x.has_had_usable || std::ranges::any_of(published.instances, is_usable_here);
}

instance_losses& change_losses(service_view& x) {
  auto* copy = x.losses ? new instance_losses(*x.losses) : new instance_losses;
  x.losses = copy;
  return *copy;
}

void note_instance(instance_losses& losses, const instance& effective, wall_time now) {
  if (effective.enabled)
    losses.enabled.set(effective.cluster_name, now);
  if (is_usable(effective))
    losses.usable.set(effective.cluster_name, now);
}

void note_clusters(instance_losses& losses, const service_view& x, const publication& old,
                   wall_time now) {
  for (auto& one : old.instances) {
    if (losses.usable.is_at(one.cluster_name, now))
      continue; // saves most look-ups of overrides
    if (auto* changed = x.override_of(one))
      note_instance(losses, with_override(one, *changed), now);
    else
      note_instance(losses, one, now);
  }
}

/// Call it when a publication is replaced or removed.
void note_losses(service_view& x, const publication& old, wall_time now) {
  if (!x.subscribers.empty())
    note_clusters(change_losses(x), x, old, now);
}

/// Call it before a change that can affect any instance.
void note_losses(service_view& x, wall_time now) {
  if (x.subscribers.empty())
    return;
  auto& losses = change_losses(x);
  x.publications.for_each([&](const publication_ptr& y) { note_clusters(losses, x, *y, now); });
  for (std::size_t i = 0; i < x.foreign_instances(); ++i)
    note_instance(losses, *x.foreign->added[i], now);
}

} // namespace

service_view& service_table::change() {
  if (std::exchange(shown_, false))
    view_ = new service_view(*view_);
  return *view_;
}

void service_table::touch(service_view& x, wall_time now) {
  ++x.own_revision;
  if (x.foreign)
    choose(x, *x.foreign);
  renew(x, now);
}

void service_table::choose(service_view& x, source_choice sources) {
  x.foreign = x.chosen(std::move(sources));
  x.listed = x.listed || !x.foreign->added.empty();
}

bool service_table::set_foreign(std::optional<source_choice> sources, wall_time now) {
  if (!sources && !view_->foreign)
    return false;
  auto& next = change();
  note_losses(next, now);
  auto before = std::exchange(next.foreign, nullptr);
  if (sources)
    choose(next, *std::move(sources));
  if (same_for_callers(before.get(), next.foreign.get())
      && sites::holds(sites::rule::push_only_differences))
    return false;
  renew(next, now);
  return true;
}

void service_table::renew(service_view& x, wall_time now) {
  ++x.revision;
  // Later than the time of any earlier list, even within one millisecond. Lists of a service that
  // does not exist have the time of the wall clock.
  x.changed_at = x.ref_time = std::max(x.ref_time, now) + milliseconds(1);
  x.lists.reset();
}

void service_table::show_as_of(wall_time now) {
  auto& x = change();
  x.ref_time = std::max(x.ref_time, now + milliseconds(1));
}

void service_table::add(service_view& to, const publication_ptr& x) {
  to.publications = to.publications.with(x);
  to.instances += size_of(*x);
  to.unhealthy += unhealthy_in(*x);
  to.disabled += disabled_in(*x);
  to.unusable += unusable_in(*x);
  to.connections += is_connection(*x) ? 1 : 0;
  to.copies += is_copy(*x) ? 1 : 0;
}

void apply_terms(const publication& x, const override_table* overrides,
                 const service_metadata* settings) {
  const auto& held = *x.lease;
  if (is_connection(x))
    return; // ends with its connection and needs no heartbeats
  const auto& published = x.instances.front();
  const metadata_map* metadata = &published.metadata.map();
  metadata_map over;
  if (overrides) {
    if (auto i = overrides->find(published.metadata_id()); i != overrides->end()) {
      over = merged(published.metadata, i->second->metadata);
      metadata = &over;
    }
  }
  held.set_terms(lease_terms_of(*metadata));
  held.own_interval = find_metadata(*metadata, "preserved.heart.beat.interval") != nullptr;
  held.exempt =
    exempt_from_beat_checks(*metadata) || (settings && exempt_from_beat_checks(settings->metadata));
}

bool service_table::has_twin(const publication& x) {
  auto is_plain = [](const publication& y) {
    return is_connection(y) && y.instances.size() == 1
           && y.instances.front().generator != id_generator::snowflake;
  };
  if (!is_plain(x) || is_copy(x) || view_->copies > 0)
    return false;
  auto others = sharing_address(x);
  std::erase(others, &x);
  if (others.empty())
    return false;
  view_->lists.get(); // the next view shares them, as its own would have another order
  return std::ranges::all_of(others, [&](auto* y) {
    return is_plain(*y) && same_instance(y->instances.front(), x.instances.front());
  });
}

publish_result service_table::publish(const publication_ptr& x, wall_time now, bool may_move) {
  // Copies belong to a connection, but stand for instances of either kind.
  bool is_ephemeral =
    is_copy(*x) && !x->instances.empty() ? x->instances.front().ephemeral : x->ephemeral();
  auto kind = is_ephemeral ? service_kind::ephemeral : service_kind::persistent;
  if (!is_copy(*x) && !view_->takes(kind)) // copies fit into services of either kind
    return {publish_result::conflict};
  // A changed publication usually has the lease of the one that it replaces.
  auto place = view_->publications.locate_by_address(x->lease->client);
  auto known = view_->publications.at(place);
  auto before = known ? *known : nullptr;
  if (before && same_publication(*before, *x))
    return {publish_result::unchanged, std::move(before)};
  apply_terms(*x, view_->overrides.get(), view_->metadata.get());
  bool keeps_lists = may_move && !before && has_twin(*x);
  auto& next = change();
  if (!next.hidden.empty())
    next.hidden = next.hidden.without(x->lease->client);
  if (before)
    note_losses(next, *before, now);
  if (before && x->instances.empty())
    note_departure(next, *before);
  if (addresses_)
    addresses_->replace(before.get(), x.get());
  next.publications = next.publications.with(place, x);
  if (!is_copy(*x) || next.kind == service_kind::undecided)
    next.kind = kind;
  next.listed = true;
  note_usable(next, *x);
  next.has_removals = next.has_removals || (before && leaves_a_cluster(*before, *x));
  next.instances += size_of(*x) - (before ? size_of(*before) : 0);
  next.unhealthy += unhealthy_in(*x) - (before ? unhealthy_in(*before) : 0);
  next.disabled += disabled_in(*x) - (before ? disabled_in(*before) : 0);
  next.unusable += unusable_in(*x) - (before ? unusable_in(*before) : 0);
  next.connections += !before && is_connection(*x) ? 1 : 0;
  next.copies += !before && is_copy(*x) ? 1 : 0;
  if (!keeps_lists)
    touch(next, now);
  return {before ? publish_result::updated : publish_result::added, std::move(before)};
}

void service_table::hide(const publication_ptr& x) {
  auto& next = change();
  next.hidden = next.hidden.with(x);
}

std::vector<publication_ptr> service_table::show_hidden(wall_time now) {
  std::vector<publication_ptr> all;
  if (view_->takes(service_kind::ephemeral))
    view_->hidden.for_each([&](const publication_ptr& x) { all.push_back(x); });
  for (auto& x : all)
    publish(x, now);
  return all;
}

publication_ptr service_table::withdraw(const client_id& client, wall_time now, bool on_request,
                                        bool may_move) {
  auto gone = publication_of(client);
  if (!gone)
    return nullptr;
  bool keeps_lists = may_move && has_twin(*gone);
  auto& next = change();
  if (next.hidden.find(client)) {
    next.hidden = next.hidden.without(client);
    return gone;
  }
  note_losses(next, *gone, now);
  if (addresses_)
    addresses_->replace(gone.get(), nullptr);
  next.publications = next.publications.without(client);
  next.has_removals = true;
  next.was_deregistered = on_request;
  note_departure(next, *gone);
  next.instances -= size_of(*gone);
  next.unhealthy -= unhealthy_in(*gone);
  next.disabled -= disabled_in(*gone);
  next.unusable -= unusable_in(*gone);
  next.connections -= is_connection(*gone) ? 1 : 0;
  next.copies -= is_copy(*gone) ? 1 : 0;
  if (!keeps_lists)
    touch(next, now);
  return gone;
}

const address_index* service_table::addresses() {
  constexpr std::size_t scanned_max = 64;
  if (!addresses_ && view_->instances > scanned_max)
    addresses_ = std::make_unique<address_index>(view_->publications);
  return addresses_.get();
}

bool service_table::has_address_of(const instance& x) {
  auto* index = addresses();
  return index ? index->contains(x)
               : view_->find_instance(x.ip, x.port, x.cluster_name).has_value();
}

std::vector<const publication*> service_table::sharing_address(const publication& x) {
  if (auto* index = addresses())
    return index->sharing_address(x);
  std::vector<const publication*> found;
  publication_addresses wanted(x);
  view_->publications.for_each([&](const publication_ptr& y) {
    if (wanted.meet(*y))
      found.push_back(y.get());
  });
  return found;
}

bool service_table::subscribe(const subscriber_ptr& x) {
  auto known = view_->subscribers.find(x->lease->client);
  bool is_new = !known;
  if (known && same_subscriber(**known, *x))
    return false;
  // Subscribers are sent a list. Create it here, so that this view and the next ones share it.
  view_->lists.get();
  auto& next = change();
  next.subscribers = next.subscribers.with(x);
  next.subscribed_connections += is_new && uses_grpc(*x) ? 1 : 0;
  return true;
}

subscriber_ptr service_table::unsubscribe(const client_id& client) {
  auto known = view_->subscribers.find(client);
  if (!known)
    return nullptr;
  auto gone = *known;
  auto& next = change();
  next.subscribers = next.subscribers.without(client);
  next.subscribed_connections -= uses_grpc(*gone) ? 1 : 0;
  return gone;
}

bool service_table::set_stored(override_table_ptr overrides, service_metadata_ptr metadata,
                               wall_time now, bool is_loading) {
  if (overrides == view_->overrides && metadata == view_->metadata)
    return false;
  auto& next = change();
  note_losses(next, now);
  auto offline = offline_in(overrides);
  next.was_taken_offline = offline > (next.was_taken_offline ? 0 : offline_in(next.overrides));
  next.overrides = std::move(overrides);
  next.metadata = std::move(metadata);
  if (next.metadata) {
    next.kind = next.metadata->ephemeral ? service_kind::ephemeral : service_kind::persistent;
    next.listed = true;
  }
  next.has_had_usable = next.has_had_usable && !is_loading;
  next.publications.for_each([&](const publication_ptr& x) {
    apply_terms(*x, next.overrides.get(), next.metadata.get());
    note_usable(next, *x);
  });
  touch(next, now);
  return true;
}

std::vector<publication_ptr> service_table::become_persistent(wall_time now) {
  std::vector<publication_ptr> ended;
  std::vector<publication_ptr> copies;
  view_->publications.for_each(
    [&](const publication_ptr& x) { (is_copy(*x) ? copies : ended).push_back(x); });
  auto& next = change();
  note_losses(next, now);
  addresses_.reset();
  next.publications = {};
  next.instances = next.unhealthy = next.disabled = next.unusable = 0;
  next.connections = next.copies = 0;
  next.kind = service_kind::persistent;
  for (auto& x : copies)
    add(next, x);
  for (auto& x : ended)
    hide(x);
  touch(next, now);
  return ended;
}

void service_table::unlist(wall_time now) {
  auto& next = change();
  next.listed = false;
  next.kind = service_kind::undecided;
  touch(next, now);
}

void service_table::mark_deleted(wall_time now) {
  if (listed() && !metadata()) // with settings, it has been created again in the meantime
    unlist(now);
  change().has_lost_instances = false;
}

void service_table::continue_after(const service_view& last) {
  auto& next = change();
  next.revision = last.revision;
  next.own_revision = last.own_revision;
  next.ref_time = last.ref_time;
  next.kind = last.kind;
  next.listed = last.listed;
  next.losses = last.losses;
  next.has_removals = last.has_removals;
  next.has_had_usable = last.has_had_usable;
  next.was_deregistered = last.was_deregistered;
  next.was_taken_offline = last.was_taken_offline;
  next.has_lost_instances = last.has_lost_instances;
  // The rebuilt content may differ from `last`, so it needs a time of its own.
  touch(next, last.ref_time);
}

service_view_ptr service_table::make_view() const {
  shown_ = true;
  return view_;
}

} // namespace nacre
