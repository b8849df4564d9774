#pragma once

#include <list>
#include <map>
#include <string>
#include <vector>

#include "tests/kit/home_command.hpp"

namespace nacre::test {

/// The authors and operators of shared configurations. They publish anywhere, and move the home at
/// random, several at a time. In half of the runs, they share a whole namespace. Checks C4.
class home_moves {
public:
  home_moves(simulated_sites& world, config_group group)
    : world_(world), group_(std::move(group)) {}

  /// Makes a site a mirror of `a`.
  sites::change first_mirror(const std::string& store);

  /// A site that accepts changes, if there is one.
  std::size_t any_home();
  /// No two versions have the same content, and each one names the version that it replaces.
  void change_config(const node_context& node);
  void start_command();

  /// From now on, moves the home of all sites to `last_home`. Drops changes only after a refusal.
  void finish();
  bool is_finished() const { return is_finishing_ && last_commands_.empty(); }
  /// The sites at which the last move has not ended.
  std::size_t sites_left() const { return last_commands_.size(); }

  /// @returns an acknowledged change that is lost, or an empty text
  std::string step();

  std::size_t last_home = 0;

private:
  struct change {
    config_key key;
    /// Empty for a removal.
    std::string md5;
    std::string replaced_md5;
    pending_write write;
  };

  home_command command_at(std::size_t site, std::size_t home, bool may_drop = false);
  /// Whether the nodes of each site agree.
  bool is_settled() const;
  /// The MD5 that each site has which doesn't copy this key. Empty if it has none.
  std::vector<std::string> versions_at_homes(const config_key& key) const;
  bool descends(std::string md5, const std::string& ancestor) const;
  std::string first_loss() const;

  simulated_sites& world_;
  const config_group group_;
  /// `group_`, or its namespace.
  std::optional<config_group> shared_;
  std::vector<change> changes_;
  std::map<std::string, std::string> replaced_md5s_;
  std::list<home_command> commands_;
  bool is_finishing_ = false;
  /// By then, the requests of interrupted commands have ended.
  std::int64_t quiet_ms_ = 0;
  /// The sites that still have to name `last_home`.
  std::deque<std::size_t> last_commands_;
  bool may_drop_ = false;
};

} // namespace nacre::test
