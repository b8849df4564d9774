#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "io/poll_loop.hpp"

namespace nacre::sdk {

/// Finds the addresses of hosts. Each name is looked up on a short-lived thread, because name
/// servers can take long, and the operating system offers no other way.
class name_lookup {
public:
  struct result {
    std::vector<socket_address> addresses = {};
    /// Why there are none.
    std::string problem = {};
  };
  using done = std::function<void(const result&)>;

  explicit name_lookup(const poll_loop& loop) : posts_(loop.posts()) {}

  /// `done` is called once, in the thread of the loop, unless this object is destroyed before. For
  /// an IP address, and after a slow lookup of this host, that happens inside this function.
  /// @param port added to the addresses
  void find(const std::string& host, std::uint16_t port, done done);

private:
  using target = std::pair<std::string, std::uint16_t>;

  struct slow_answer {
    result found;
    std::chrono::steady_clock::time_point ends;
  };

  struct lookups {
    /// Those whose threads run, with the functions that wait for them.
    std::map<target, std::vector<done>> waiting;
    /// Each use also starts a new lookup, which replaces the answer.
    std::map<target, slow_answer> slow;
  };

  void start(const target& key);

  const std::shared_ptr<inbox> posts_;
  const std::shared_ptr<lookups> all_ = std::make_shared<lookups>();
};

} // namespace nacre::sdk
