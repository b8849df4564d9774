#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <unordered_set>

#include "protocol/wire/cluster_message.hpp"

namespace nacre::test {

/// Finds the data that one direction of a link delivers more than once (I19). Data of another term
/// counts as new.
class link_meter {
public:
  void add(const std::string& frame);

  /// Empty if the link has kept I19. Otherwise, its figures.
  std::string excess() const;

private:
  template <class... Key>
  void count(std::size_t bytes, const Key&... key);
  void count_records(const std::vector<instance_record>& records);
  void count_store(const store_message& x);

  std::unordered_set<std::size_t> seen_;
  std::uint64_t term_ = 0;
  std::size_t all_ = 0;
  std::size_t repeated_ = 0;
};

} // namespace nacre::test
