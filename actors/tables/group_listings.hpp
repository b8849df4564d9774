#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <vector>

#include "actors/tables/config_table.hpp"
#include "protocol/sites/site_state.hpp"

namespace nacre {

struct group_listing;

std::vector<config_entry_ptr> entries_of(const config_table& table, const config_group& group);
/// The sorted names of the groups that have configurations.
std::vector<std::string> groups_of(const config_table& table, const std::string& namespace_id);

/// Keeps the listings of groups until they change, because each node of each follower asks for them
/// all the time. Thread-safe.
class group_listings {
public:
  std::shared_ptr<const group_listing> of(const config_table& table, const config_group& group);

private:
  struct entry {
    std::uint64_t version = 0;
    std::shared_ptr<const group_listing> listing;
  };

  std::mutex lock_;
  std::map<config_group, entry> known_;
};

} // namespace nacre
