#pragma once

#include <map>
#include <set>
#include <string>

#include "cli/naming/offline_watch.hpp"
#include "cli/naming/override_guard.hpp"

namespace nacre::cli {

/// `nacre offline --wait`, for any number of services.
class offline_wait {
public:
  /// Call it before the change. @param preview the answer to its preview
  offline_wait(call& c, const json_value& preview);

  /// Returns when all subscribers have confirmed. Fails with their names after `--timeout`.
  /// @param change, parameters the answer to the change, and its request
  /// @param guard is checked during the wait. May be null
  void finish(const json_value& change, const fields& parameters, override_guard* guard);

private:
  offline_watch& watch_of(const json_value& service);
  std::string traces_of(const json_value& service);
  std::vector<std::string> missing_in(const json_value& service);
  /// @returns a line for each node or subscriber that has not confirmed in time
  std::vector<std::string> await_subscribers(const json_value& change, override_guard* guard);
  /// Goes on guarding while callers use the lists that they have cached.
  void await_grace(override_guard* guard);

  call& call_;
  const std::chrono::seconds grace_;
  std::map<std::string, offline_watch> watches_;
  /// The nodes that the output has named as ignored.
  std::set<std::string> ignored_;
  bool lacks_only_down_nodes_ = false;
};

} // namespace nacre::cli
