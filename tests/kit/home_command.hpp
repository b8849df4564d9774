#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>

#include "protocol/text/json_reader.hpp"
#include "tests/kit/simulated_sites.hpp"

namespace nacre::test {

/// Sends the requests of `nacre sites home --yes` in virtual time.
class home_command {
public:
  enum class state : std::uint8_t { running, done, refused, failed };

  /// @param home the name of a site, or `this_site`
  home_command(simulated_sites& world, std::size_t node, std::string home, config_group group,
               bool may_drop = false);

  /// Uses the last answer, and sends the next request.
  state step();

private:
  std::string parameters(std::string_view group) const;
  void queue_change(const json_value& group, bool keeps_changes);
  state take_preview(const json_value& preview);

  simulated_sites& world_;
  const std::size_t node_;
  const std::string home_;
  const config_group group_;
  const bool may_drop_;
  const std::int64_t began_ms_;
  std::deque<std::string> changes_;
  bool has_changed_ = false;
  /// Null unless a request is under way.
  std::shared_ptr<std::optional<simulated_sites::response>> answer_;
};

} // namespace nacre::test
