#pragma once

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "actors/tables/publication.hpp"

namespace nacre {

/// The addresses of the instances of one service: their IP, port and cluster.
class address_index {
public:
  explicit address_index(const publication_set& all);

  /// @param before, now may be null
  void replace(const publication* before, const publication* now);

  bool contains(const instance& x) const;

  /// The publications that have an address of `x`, sorted by client.
  std::vector<const publication*> sharing_address(const publication& x) const;

private:
  /// The hash of each address, and who publishes it.
  std::set<std::pair<std::uint64_t, const publication*>> entries_;
};

} // namespace nacre
