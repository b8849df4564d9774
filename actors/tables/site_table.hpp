#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "actors/runtime/cell.hpp"
#include "protocol/sites/choose_sources.hpp"
#include "protocol/sites/site_age.hpp"

namespace nacre {

/// How this node's copy of a followed site is doing.
struct site_status {
  std::string name;
  site_age age{};
  /// The site itself says that it is evacuated.
  bool says_evacuated = false;
  /// Some of its services didn't fit, and are not even counted.
  bool lacks_services = false;
  /// The server that has answered last.
  std::string server{};
  /// The id of its Raft group in that answer.
  std::string store{};
  /// Why the last request has failed. Empty if it hasn't.
  std::string problem{};
  std::uint64_t received_bytes = 0;
};

/// The followed sites, in the operator's order. Immutable once it is shared.
struct site_view {
  std::shared_ptr<const site_state> settings = std::make_shared<const site_state>();
  std::vector<site_status> sites{};

  /// Null if there is none.
  const site_status* find(std::string_view name) const;
  source_state state_of(const site_status& x) const;
};

using site_view_ptr = std::shared_ptr<const site_view>;

/// Sums over lists.
struct foreign_totals {
  /// Lists with instances that callers can get.
  std::int64_t services = 0;
  std::int64_t instances = 0;
  // As in `foreign_list`:
  std::int64_t waiting = 0;
  std::int64_t outside = 0;
  std::int64_t invalid = 0;
  std::int64_t too_many = 0;
  /// An estimate that counts shared metadata for each instance.
  std::int64_t bytes = 0;

  /// @param sign -1 to remove the list
  void add(const foreign_list& x, std::int64_t sign = 1);
  std::int64_t left_out() const { return waiting + outside + invalid + too_many; }
};

/// The lists that this node has of other sites. Only `site_follower` changes them, and they survive
/// its restarts. Thread-safe.
class site_table {
public:
  using row = std::pair<service_ref, foreign_list_ptr>;

  /// Never null.
  cell<site_view_ptr> view{std::make_shared<const site_view>()};

  /// The input of `choose_sources`. Empty if no other site has the service.
  std::optional<source_choice> sources_of(const service_ref& service) const;

  /// Null if there is none.
  foreign_list_ptr find(std::string_view site, const service_ref& service) const;

  /// @param list null to remove it
  void set(const std::string& site, const service_ref& service, foreign_list_ptr list);

  /// The lists of a site, sorted by service.
  /// @param after null to start with the first
  std::vector<row> lists_of(std::string_view site, const service_ref& after = nullptr) const;

  /// Those with `foreign_list::waiting`.
  std::vector<row> waiting_lists_of(std::string_view site) const;

  /// The services of which a site has instances, all of which are left out.
  std::vector<service_ref> left_out_services_of(std::string_view site) const;

  foreign_totals totals() const;
  foreign_totals totals_of(std::string_view site) const;

  /// The number of services that any site has. Takes no lock.
  std::size_t services() const { return services_; }
  bool has(const service_ref& service) const;

  /// Counts the services whose callers get instances of a site. Called by their actors.
  void count_use(const std::string& site, std::int64_t change);
  std::int64_t services_using(std::string_view site) const;

private:
  struct site_lists {
    std::map<service_ref, foreign_list_ptr> all;
    std::set<service_ref> waiting;
    std::set<service_ref> left_out;
    foreign_totals totals;
  };

  bool any_site_has(const service_ref& service) const;

  mutable std::shared_mutex lock_;
  std::map<std::string, site_lists, std::less<>> sites_;
  std::map<std::string, std::int64_t, std::less<>> uses_;
  foreign_totals totals_;
  std::atomic<std::size_t> services_{0};
};

} // namespace nacre
