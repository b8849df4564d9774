#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "protocol/model/watch_pattern.hpp"

/// The requests with which a node reports to a fuzzy watch (Nacos `NamingFuzzyWatchSyncNotifier`,
/// `ConfigFuzzyWatchSyncNotifier`). Pure, any thread.
namespace nacre {

struct watch_message {
  std::string_view type;
  /// JSON without braces, request id and module.
  std::string fields;
  /// Its pattern is empty if the message is for all watches of this kind.
  watch_id watch{};
};

/// A key that has started or stopped to match.
struct watch_change {
  std::string key;
  bool added = true;
};

/// Reports one change to all watches of the client that match it.
watch_message change_message(watch_kind kind, const watch_change& x);

/// Reports how the matching keys differ from those that the client knows.
/// @param initializing the client waits for a last message, after which it has the whole list
std::vector<watch_message> sync_messages(const watch_id& watch, bool initializing,
                                         std::vector<watch_change> changes);

} // namespace nacre
