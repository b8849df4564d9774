#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "actors/tables/service_view.hpp"

/// Why consumers see an instance as they do. Pure, any thread.
namespace nacre {

struct instance_state {
  const publication& published_by;
  const instance& reported;
  /// Null if no operator has changed the instance.
  const instance_override* changed;
  /// The instance as consumers see it.
  instance effective;
  /// Differs from `effective.healthy` if the protect threshold is reached.
  bool shown_healthy;
  /// This site is evacuated, and callers get other sites instead.
  bool is_avoided = false;

  /// One word for scripts: `available`, `offline`, `unhealthy` or `unweighted`.
  std::string_view name() const;
  /// The reason for people.
  std::string why() const;
};

/// Calls `f` with each instance of the service that `address` (`ip` or `ip:port`) means. Empty: all
/// of them.
void for_each_state(const service_view& service, std::string_view address,
                    const std::function<void(const instance_state&)>& f);

} // namespace nacre
