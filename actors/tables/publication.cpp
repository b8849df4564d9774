#include "actors/tables/publication.hpp"

#include <algorithm>

namespace nacre {

namespace {

std::tuple<std::string_view, std::uint16_t, std::string_view> address_of(const instance& x) {
  return {x.ip, x.port, x.cluster_name};
}

} // namespace

bool same_publication(const publication& a, const publication& b) {
  return a.lease == b.lease && std::ranges::equal(a.instances, b.instances, same_instance);
}

std::uint32_t publication_checksum::operator()(const publication_ptr& x) const {
  if (!x || !x->ephemeral())
    return 0;
  // Sums of plain addresses would often be equal, because the allocator spaces them evenly.
  constexpr std::uint64_t factor = 0xD6E8FEB86659FD93ULL;
  auto bits = reinterpret_cast<std::uintptr_t>(x.get()) * factor;
  return static_cast<std::uint32_t>((bits ^ bits >> 32) * factor >> 32);
}

publication_addresses::publication_addresses(const publication& x) {
  for (auto& one : x.instances)
    known_.insert(address_of(one));
}

bool publication_addresses::meet(const publication& x) const {
  return std::ranges::any_of(x.instances,
                             [&](auto& one) { return known_.contains(address_of(one)); });
}

bool publication_addresses::cover_most(const publication& x) const {
  auto is_known = [&](auto& one) { return known_.contains(address_of(one)); };
  return 2 * std::ranges::count_if(x.instances, is_known) > std::ssize(x.instances);
}

publication_ptr with_health(const publication& x, bool healthy) {
  auto instances = x.instances;
  for (auto& one : instances)
    one.healthy = healthy;
  return make_publication(x.lease, std::move(instances));
}

std::vector<std::string> with_selection(const subscriber* known, const std::string& wanted) {
  auto clusters = known ? known->clusters : std::vector<std::string>{};
  if (known && known->wants(wanted))
    return clusters;
  if (clusters.size() == subscriber::clusters_max)
    clusters.erase(clusters.begin());
  clusters.push_back(wanted);
  return clusters;
}

void subscriber::confirm(std::string_view wanted, list_id list, steady_time now) const {
  if (auto i = selection_of(wanted); i < clusters.size() && list.digest != 0)
    receipts.confirm(i, list, now);
}

void subscriber::note_sent(std::string_view wanted, list_id list) const {
  if (auto i = selection_of(wanted); i < clusters.size())
    receipts.note_sent(i, list);
}

subscriber_ptr successor_of(const subscriber_ptr& known, subscriber_ptr changed) {
  if (known && same_subscriber(*known, *changed))
    return known;
  for (std::size_t i = 0; known && i < changed->clusters.size(); ++i)
    if (known->wants(changed->clusters[i]))
      changed->receipts.copy(i, known->receipts, known->selection_of(changed->clusters[i]));
  return changed;
}

bool same_subscriber(const subscriber& a, const subscriber& b) {
  return a.lease == b.lease && a.clusters == b.clusters && a.app == b.app && a.agent == b.agent;
}

} // namespace nacre
