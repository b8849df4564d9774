#pragma once

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <set>
#include <string>
#include <thread>
#include <utility>

#include <doctest/doctest.h>
#include <fcntl.h>
#include <nacre/client.hpp>
#include <sys/file.h>
#include <unistd.h>

/// The server that tests/system/peers/client_test.py has started. Variables describe it.
namespace real {

using namespace std::chrono_literals;

/// Only ends a test that would hang.
constexpr std::chrono::milliseconds patience = 60s;

inline std::string variable(const std::string& name) {
  auto* value = std::getenv(("SCENARIO_" + name).c_str());
  REQUIRE_MESSAGE(value, "SCENARIO_", name, " is not set");
  return value;
}

inline bool is_at_least(int major, int minor) {
  std::pair version(0, 0);
  REQUIRE(std::sscanf(variable("VERSION").c_str(), "%d.%d", &version.first, &version.second) == 2);
  return version >= std::pair(major, minor);
}

/// These versions check less, and have faults that docs/applications/cpp-client.md lists.
inline bool is_early_version_2() { return is_at_least(2, 0) && !is_at_least(2, 3); }

inline bool uses_http() { return variable("PROTOCOL") == "http" || !is_at_least(2, 0); }

inline nacre::client_options options() {
  nacre::client_options x(variable("SERVER"));
  if (variable("PROTOCOL") != "any")
    x.set("nacre.protocol", variable("PROTOCOL"));
  x.namespace_id(variable("NAMESPACE")).login(variable("USER"), variable("PASSWORD"));
  return x.timeout(patience);
}

/// Programs that share the server and a namespace have different protocols.
inline std::string own(const std::string& name) { return variable("PROTOCOL") + "-" + name; }

/// Only one program changes configurations at a time. Nacos' embedded database sometimes fails if
/// several different ones are stored together.
class turn_to_write {
public:
  turn_to_write() : file_(open(variable("LOCK").c_str(), O_CREAT | O_RDWR, 0600)) {
    REQUIRE(flock(file_, LOCK_EX) == 0);
  }
  ~turn_to_write() { close(file_); }
  turn_to_write(const turn_to_write&) = delete;
  turn_to_write& operator=(const turn_to_write&) = delete;

private:
  const int file_;
};

inline nacre::error publish_in_turn(nacre::client& registry, const std::string& key,
                                    const std::string& content) {
  turn_to_write turn;
  return registry.publish_config(key, content).wait();
}

inline bool eventually(const std::function<bool()>& is_true) {
  auto deadline = std::chrono::steady_clock::now() + patience;
  while (!is_true()) {
    if (std::chrono::steady_clock::now() > deadline)
      return false;
    std::this_thread::sleep_for(20ms);
  }
  return true;
}

using ports = std::set<int>;

inline ports ports_of(const nacre::instance_list& list) {
  ports found;
  for (auto& x : list)
    found.insert(x.port);
  return found;
}

inline bool comes_to_list(const nacre::subscription& x, const ports& wanted) {
  return eventually([&] { return ports_of(x.instances().all()) == wanted; });
}

inline bool comes_to_show(const nacre::config_watch& x, const std::string& content) {
  return eventually([&] {
    auto version = x.current();
    return version && version->content == content;
  });
}

/// Nacos answers queries from a cache, which follows a change a moment later.
inline nacre::config read_when_it_is(nacre::client& registry, const nacre::config_key& key,
                                     const std::string& content) {
  nacre::config version;
  auto has_arrived = eventually([&] {
    if (auto found = registry.get_config(key).wait())
      version = *found;
    return version.content == content;
  });
  REQUIRE_MESSAGE(has_arrived, key.data_id, " is ", version.content, " instead of ", content);
  return version;
}

} // namespace real

/// Shows the message of the error.
#define REQUIRE_OK(...) REQUIRE(nacre::error(__VA_ARGS__).message == "")

#define CHECK_FAILS(wanted, ...)                                                                   \
  do {                                                                                             \
    nacre::error problem = __VA_ARGS__;                                                            \
    CHECK_MESSAGE(problem.code == nacre::error_code::wanted, problem.message);                     \
  } while (false)
