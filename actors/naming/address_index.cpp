#include "actors/naming/address_index.hpp"

#include <algorithm>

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

std::vector<const publication*> address_index::sharing_address(const publication& x) const {
  std::set<std::uint64_t> keys;
  for (auto& one : x.instances)
    keys.insert(index_key(one));
  std::vector<const publication*> found;
  for (auto key : keys)
    for (auto i = entries_.lower_bound({key, nullptr}); i != entries_.end() && i->first == key; ++i)
      found.push_back(i->second);
  std::ranges::sort(found, [](auto* a, auto* b) { return a->lease->client < b->lease->client; });
  found.erase(std::unique(found.begin(), found.end()), found.end());
  return found;
}

} // namespace nacre
