#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "nacos1/http_configs.hpp"

namespace nacre::sdk {

/// Listens to configurations of one namespace with long polls. Their connections wait until
/// something changes.
class http_listeners {
public:
  using done = std::function<void(answer)>;
  using push = std::function<void(const char* type, const std::string& body)>;

  /// @param address of the server, for errors
  http_listeners(http_server& server, std::string address, push push)
    : server_(server), address_(std::move(address)), push_(std::move(push)) {}

  /// Compares versions, and listens to those that are the latest ones. The answer has the others.
  /// The caller queries them, and then repeats this.
  void listen(const std::string& tenant, const std::vector<known_version>& known,
              steady_time deadline, done done);

  /// Stops listening.
  void leave(const std::vector<known_version>& known);

private:
  void on_compared(const std::vector<known_version>& known, const std::vector<config_key>& changed);
  /// Replaces the polls under way, so that they contain all configurations.
  void restart();
  void restart_later(milliseconds delay);
  void on_poll(steady_time start, const result<http_response>& got);

  http_server& server_;
  const std::string address_;
  const push push_;
  std::string tenant_;
  /// Those that have not changed since the last answer or push, by their name.
  std::map<std::string, known_version> known_;
  std::vector<std::uint64_t> polls_;
  std::shared_ptr<void> restart_;
};

} // namespace nacre::sdk
