// Runs the commands of the tests with the C++ library. Commands are lines of JSON on stdin, answers
// and events on stdout (see ../README.md). The log of the library goes to stderr.
#include <atomic>
#include <chrono>
#include <cstdlib>
#include <iostream>
#include <string>
#include <thread>

#include "configs.hpp"
#include "services.hpp"

using namespace std::chrono_literals;

namespace {

nacre::client_options options_of(char** arguments) {
  nacre::client_options options(arguments[1]);
  options.namespace_id(arguments[2]);
  if (auto user = std::getenv("DRIVER_USER"))
    options.login(user, std::getenv("DRIVER_PASSWORD"));
  if (auto protocol = std::getenv("DRIVER_PROTOCOL"))
    options.set("nacre.protocol", protocol);
  options.log_to(
    [](nacre::log_level, std::string_view message) { std::cerr << std::string(message) + "\n"; });
  return options;
}

/// Reports each new connection.
void watch_connection(const nacre::client& registry, const std::atomic<bool>& ends) {
  std::chrono::system_clock::time_point known;
  for (; !ends; std::this_thread::sleep_for(10ms))
    if (auto status = registry.status(); status.connected && status.since != known) {
      known = status.since;
      write_line([&](json_writer& out) {
        out.Key("event");
        out.String("connected");
        out.Key("to");
        write(out, status.server);
      });
    }
}

/// Returns whether the last command was `quit`.
bool run_commands(nacre::client& registry) {
  services services(registry);
  configs configs(registry);
  for (std::string line; std::getline(std::cin, line);) {
    rapidjson::Document command;
    command.Parse(line.c_str(), line.size());
    if (text(command, "do") == "quit")
      return true;
    if (command.HasMember("dataId"))
      configs.run(command);
    else
      services.run(command);
  }
  return false;
}

} // namespace

int main(int, char** arguments) {
  nacre::client registry(options_of(arguments));
  std::atomic<bool> ends = false;
  std::thread connection([&] { watch_connection(registry, ends); });
  write_answer([](json_writer& out) { out.String("ready"); });
  bool is_done = run_commands(registry);
  ends = true;
  connection.join();
  registry.close();
  if (!is_done)
    return 3; // The test has ended.
  write_answer([](json_writer& out) { out.String("bye"); });
}
