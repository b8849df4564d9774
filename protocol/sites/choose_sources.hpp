#pragma once

#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "protocol/model/instance.hpp"
#include "protocol/sites/site_state.hpp"

/// Decides which sites the callers of a service get. Pure, any thread.
namespace nacre {

/// Instances of another site that callers never get.
struct left_out_counts {
  /// Their addresses are not in the site's networks.
  std::uint32_t outside = 0;
  /// A client could not have registered them here.
  std::uint32_t invalid = 0;
  /// Their list exceeds a limit.
  std::uint32_t too_many = 0;

  friend bool operator==(const left_out_counts&, const left_out_counts&) = default;
};

/// The usable instances of one service at another site. Immutable once it is shared.
struct foreign_list {
  shared_text site;
  std::vector<instance> instances{};
  /// Providers of Dubbo whose metadata this node doesn't have yet.
  std::vector<instance> waiting{};
  left_out_counts left_out{};
};

using foreign_list_ptr = std::shared_ptr<const foreign_list>;

/// Better ones come first.
enum class source_state : std::uint8_t { preferred, evacuated, stale };

std::string_view to_string(source_state x);

struct foreign_source {
  foreign_list_ptr list;
  source_state state = source_state::preferred;
  // Set by `choose_sources`:
  /// Its instances whose addresses no better source has.
  std::uint32_t counted = 0;
  /// Those of them that callers get.
  std::uint32_t listed = 0;
  /// They get these only because an evacuation would otherwise empty their clusters.
  bool is_kept = false;

  bool is_used() const { return listed > 0; }
};

/// An IP address and a port.
using source_address = std::pair<std::string_view, std::uint16_t>;

/// An instance of this site. Two connections may register the same one.
struct own_instance {
  source_address address;
  std::string_view cluster;
  /// Lists contain it, even if it is unhealthy.
  bool is_enabled = true;
  bool is_usable = true;
};

/// The other sites of a service, and what callers get of them. Immutable once it is shared.
struct source_choice {
  /// In the operator's order.
  std::vector<foreign_source> sources;
  min_rule min{};
  /// Whether this site is evacuated.
  bool is_evacuated = false;

  // Set by `choose_sources`:
  std::uint32_t own_usable = 0;
  /// The usable instances of all preferred sources.
  std::uint32_t preferred_usable = 0;
  /// The evacuation of this site hides at least one of its instances.
  bool hides_own = false;
  /// The clusters of this site that it doesn't hide, because callers get no other ones. Sorted.
  std::vector<std::string> kept_clusters{};
  /// The instances from `sources` that callers get, sorted by address.
  std::vector<const instance*> added{};

  /// Whether callers don't get this site's instances of a cluster.
  bool hides(std::string_view cluster) const;
};

using source_choice_ptr = std::shared_ptr<const source_choice>;

/// Fills in the results. They don't depend on earlier ones, so nodes with the same data agree.
void choose_sources(source_choice& x, std::vector<own_instance> own);

/// The names of the sites whose instances callers get. @param x may be null
std::set<std::string> used_sites(const source_choice* x);

/// Whether callers get the same list with both. Null stands for no other sites.
bool same_for_callers(const source_choice* a, const source_choice* b);

} // namespace nacre
