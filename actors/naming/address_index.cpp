#include "actors/naming/address_index.hpp"

#include "containers/keyed_hash.hpp"

namespace nacre {

namespace {

std::uint64_t index_key(const instance& x) { return keyed_hash({x.ip, x.cluster_name}) + x.port; }

} // namespace

address_index::address_index(const publication_set& all) {
  all.for_each([this](const publication_ptr& x) { replace(nullptr, x.get()); });
}

void address_index::replace(const publication* before, const publication* now) {
  if (before)
    for (auto& x : before->instances)
      entries_.erase({index_key(x), before});
  if (now)
    for (auto& x : now->instances)
      entries_.emplace(index_key(x), now);
}

bool address_index::contains(const instance& x) const {
  auto key = index_key(x);
  auto first = entries_.lower_bound({key, nullptr});
  return first != entries_.end() && first->first == key;
}

} // namespace nacre
