#pragma once

#include <map>
#include <string>
#include <vector>

#include "tests/kit/simulated_sites.hpp"

namespace nacre::test {

/// Watches when nodes take a site for current: S9 and S10 of actors/sites/README.md. It measures
/// the outages on the line. Part of `site_judge`.
class site_trust_judge {
public:
  explicit site_trust_judge(simulated_sites& world);
  ~site_trust_judge();
  site_trust_judge(const site_trust_judge&) = delete;
  site_trust_judge& operator=(const site_trust_judge&) = delete;

  /// All nodes of the site have stopped.
  void note_lost_site(std::size_t site) { lost_ms_[site] = world_.now_ms(); }
  /// An answer of the site has named the service.
  void note_named(std::size_t site, const std::string& service);
  /// The node won't learn how the requests end that it has sent so far.
  void forget_requests(std::size_t node);

  /// @returns the invariant that the node breaks, or an empty text
  std::string check(std::size_t node, const site_status& status);

private:
  struct seen_line {
    unsigned start = 0;
    /// Earlier requests don't count.
    std::int64_t counts_after_ms = 0;
    /// -1 while requests succeed.
    std::int64_t failing_since_ms = -1;
    /// The begin and the end of each.
    std::vector<std::pair<std::int64_t, std::int64_t>> outages{};
    bool was_stale = false;
  };

  void note_poll(seen_line& x, std::int64_t asked_ms, bool is_ok) const;
  bool is_flapping(const seen_line& x) const;
  bool holds_lost_lists(std::size_t node, std::size_t site);

  simulated_sites& world_;
  /// By node and site.
  std::map<std::pair<std::size_t, std::size_t>, seen_line> lines_;
  std::map<std::size_t, std::int64_t> lost_ms_;
  std::map<std::pair<std::size_t, std::string>, std::int64_t> named_ms_;
};

} // namespace nacre::test
