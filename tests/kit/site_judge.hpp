#pragma once

#include <map>
#include <string>
#include <vector>

#include "tests/kit/site_trust_judge.hpp"

namespace nacre::test {

/// Watches simulated sites for the invariants that hold at all times. actors/sites/README.md lists
/// them. No two versions of a configuration may have the same content.
class site_judge {
public:
  site_judge(simulated_sites& world, std::vector<std::string> services, config_group group);
  ~site_judge();
  site_judge(const site_judge&) = delete;
  site_judge& operator=(const site_judge&) = delete;

  /// A restarted actor renews its list, whatever other sites do.
  void note_killed_actor(std::size_t node);

  void complain(const std::string& invariant, const std::string& what);

  /// The first complaint for each broken invariant.
  std::map<std::string, std::string> complaints;
  site_trust_judge trust;

private:
  struct held_lists {
    std::vector<site_table::row> rows{};
    std::shared_ptr<const site_state> settings{};
    bool is_loaded = false;
    bool has_new_answer = false;
  };

  struct seen_config {
    std::uint64_t number = 0;
    std::uint64_t number_at_home = 0;
    std::string source{};
    bool is_removed = false;
    config_key key{};
    /// The `mirror::set_at` of its group.
    std::uint64_t set_at = 0;
  };

  /// What a node has shown since its start.
  struct seen_node {
    unsigned start = 0;
    std::map<std::string, held_lists> lists{};
    std::map<std::string, service_view_ptr> views{};
    std::int64_t killed_ms = -1'000'000;
    std::map<std::string, seen_config> configs{};
    std::uint64_t configs_version = 0;
    /// The `mirror::set_at` of `group_`, if it is a mirror.
    std::optional<std::uint64_t> mirror{};
  };

  void check_answer(std::size_t node, const std::string& target, const std::string& body);
  void check_node(std::size_t i);
  void check_held_lists(std::size_t i, const followed_site& site);
  void check_choice(std::size_t i, const service_view& view);
  void check_clusters(std::size_t i, const service_view& view);
  void check_revision(std::size_t i, const service_view& before, const service_view& now);
  void check_configs(std::size_t i);
  void check_new_version(std::size_t i, const config_entry& x, bool stayed_a_mirror);

  simulated_sites& world_;
  const std::vector<std::string> services_;
  const config_group group_;
  std::vector<seen_node> seen_;
  /// The number of each version that a home had when it answered, by `site a`, data id and MD5.
  std::map<std::string, std::uint64_t> committed_;
};

} // namespace nacre::test
