#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "actors/configs/listener_counts.hpp"
#include "actors/messages/configs.hpp"

namespace nacre {

/// Long polls that wait for a change. Has no clock, timer or sockets.
class config_polls {
public:
  struct poll {
    std::string ip;
    std::string tag;
    std::vector<config_and_version> configs;
    steady_time until{};
    ticket_ptr answer;
    std::shared_ptr<const void> memory = nullptr;
  };

  void add(poll x);

  /// Removes and returns the polls with `key` for which `has_changed(poll, config)` returns true.
  std::vector<poll>
  take_changed(const config_key& key,
               const std::function<bool(const poll&, const config_and_version&)>& has_changed);

  std::vector<poll> take_expired(steady_time now);
  /// Removes and returns the polls whose clients have gone.
  std::vector<poll> take_abandoned();
  std::optional<steady_time> next_due() const;

  std::size_t size() const { return polls_.size(); }

  /// How many polls wait for a change of a configuration, or of any in a namespace.
  listener_count count(const config_key& key) const;
  listener_count count(const std::string& namespace_id) const {
    return counts_.of_namespace(namespace_id);
  }

  template <class F>
  void for_each(F f) const {
    for (auto& [number, x] : polls_)
      f(x);
  }

private:
  poll take(std::uint64_t number);

  std::uint64_t last_number_ = 0;
  std::map<std::uint64_t, poll> polls_;
  std::map<config_key, std::set<std::uint64_t>> by_key_;
  std::set<std::pair<steady_time, std::uint64_t>> due_;
  listener_counts counts_;
};

} // namespace nacre
