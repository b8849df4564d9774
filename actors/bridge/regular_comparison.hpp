#pragma once

#include <map>
#include <string>
#include <vector>

#include "actors/bridge/copy_export.hpp"
#include "actors/bridge/offline_instances.hpp"
#include "actors/bridge/reading_pause.hpp"
#include "actors/bridge/settings_import.hpp"
#include "actors/bridge/side_comparison.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

/// Compares the instances of both sides again and again, and repairs what differs. Each node does
/// so for its own services. One node also reports the result, and copies settings. Part of an
/// actor.
class regular_comparison {
public:
  regular_comparison(const node_context& node, std::string link, nacos_requests& requests,
                     copy_import& from_nacos, copy_export& to_nacos, offline_instances& offline);

  /// Call this regularly while Nacos is connected, once the names of the services are known.
  /// @param namespaces those in which Nacos may have services
  void check(const std::vector<std::string>& namespaces, steady_time now);

  void compare_now() { next_ = never; }

  /// Nothing if another node reports them, or before the first result.
  std::optional<std::size_t> differences() const;
  /// Writes null in these cases.
  void write(json_writer& out) const;

  /// Why the last comparison is incomplete. Empty if it is not.
  std::string problem() const;

  const settings_import& settings() const { return settings_; }

private:
  bool leads() const { return bridge_duty(node_).leads(link_); }
  void take(const nacos_catalog& found, steady_time started);
  void repair(const nacos_catalog& found);

  const node_context& node_;
  const std::string link_;
  nacos_requests& requests_;
  copy_import& from_nacos_;
  copy_export& to_nacos_;
  offline_instances& offline_;
  settings_import settings_;
  reading_pause pause_;
  steady_time next_ = never;
  bool is_reading_ = false;
  std::string problem_;
  /// When the last complete comparison started, or `never`.
  steady_time compared_ = never;
  /// The differences of the last comparison. Each is reported once it has lasted for a while.
  std::map<side_difference, steady_time> suspected_;
  std::vector<side_difference> differences_;
  std::size_t instances_in_nacos_ = 0;
};

} // namespace nacre
