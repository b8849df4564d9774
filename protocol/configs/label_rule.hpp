#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "protocol/configs/config_entry.hpp"
#include "protocol/model/metadata.hpp"
#include "protocol/model/naming_rules.hpp"

/// Gray versions for clients with certain labels (Nacos' gray type `tagv2`). A rule looks like
/// `zone=a,b && app=web || env=test`, where `&&` binds stronger than `||`. Pure, any thread.
namespace nacre {

/// The name and the clients of such a version, not checked yet.
struct labelled_clients {
  std::string name;
  std::string rule;
  /// If the rules of several versions match, a client sees the version with the highest priority.
  std::int32_t priority = 0;
};

complaint check_labelled_clients(const labelled_clients& x);

bool has_several_conditions(std::string_view rule);

/// The priority of a version with a rule.
std::int32_t priority_of(const config_version& x);

/// The name that rules use for a label of a connection. Empty if they can't use it. Rules see
/// `AppName` and the application's own labels, to which SDKs add `app_` (Nacos `ConnectionMeta`).
std::string_view name_in_rules(std::string_view label);

/// Whether the labels of a connection fulfil a valid rule.
bool matches_labels(std::string_view rule, const metadata_map& labels);

} // namespace nacre
