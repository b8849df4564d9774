#pragma once

#include <span>
#include <string_view>

#include <spdlog/logger.h>

/// The log of the node: one logger per subject, so that operators can change their levels
/// separately. Each event starts with its name, followed by its object, as in
/// `store-leader 10.0.0.1:8848 of term 3`. docs/reference/log-events.md lists them. Any thread.
namespace nacre::logs {

/// Formats all events in one place. With spdlog's own functions, the compiler would repeat the code
/// that formats text in each file that logs.
class logger : public spdlog::logger {
public:
  using spdlog::logger::logger;

  template <class... Args>
  void log(spdlog::level::level_enum level, fmt::format_string<Args...> event, Args&&... args) {
    write(level, event, fmt::make_format_args(args...));
  }

  template <class... Args>
  void debug(fmt::format_string<Args...> event, Args&&... args) {
    write(spdlog::level::debug, event, fmt::make_format_args(args...));
  }

  template <class... Args>
  void info(fmt::format_string<Args...> event, Args&&... args) {
    write(spdlog::level::info, event, fmt::make_format_args(args...));
  }

  template <class... Args>
  void warn(fmt::format_string<Args...> event, Args&&... args) {
    write(spdlog::level::warn, event, fmt::make_format_args(args...));
  }

  template <class... Args>
  void error(fmt::format_string<Args...> event, Args&&... args) {
    write(spdlog::level::err, event, fmt::make_format_args(args...));
  }

private:
  void write(spdlog::level::level_enum level, fmt::string_view event, fmt::format_args args);
};

/// The process: start and stop, options, limits and internal errors.
extern logger& node;
/// Members of the cluster, and the links between them.
extern logger& cluster;
/// Replicated data, and the disk.
extern logger& store;
/// Services, and the clients that register, subscribe and listen.
extern logger& clients;
/// Health checks of persistent instances.
extern logger& health;
/// The ports for HTTP and gRPC: connections, TLS and failed requests.
extern logger& api;
/// Logins, permissions and the audit log.
extern logger& auth;

/// The exchange of services and configurations with Nacos clusters.
extern logger& bridge;
/// Other sites that this one follows.
extern logger& sites;

/// The loggers of all subjects.
std::span<logger* const> all();

/// Sets the level of a subject, or of all if `subject` is empty.
/// @param level trace, debug, info, warn, error or off
/// @returns false, and changes nothing, if there is no such subject or level
bool set_level(std::string_view subject, std::string_view level);

} // namespace nacre::logs
