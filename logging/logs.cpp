#include "logging/logs.hpp"

#include <algorithm>
#include <array>
#include <memory>

#include "logging/log_output.hpp"

namespace nacre::logs {

namespace {

/// Never destroyed, because threads may log until the process ends.
logger& create(const char* subject) { return *new logger(subject, log_output()); }

} // namespace

logger& node = create("node");
logger& cluster = create("cluster");
logger& store = create("store");
logger& clients = create("clients");
logger& health = create("health");
logger& api = create("api");
logger& auth = create("auth");
logger& bridge = create("bridge");
logger& sites = create("sites");

void logger::write(spdlog::level::level_enum level, fmt::string_view event, fmt::format_args args) {
  if (should_log(level))
    spdlog::logger::log(level, spdlog::string_view_t(fmt::vformat(event, args)));
}

std::span<logger* const> all() {
  static const std::array loggers{&node, &cluster, &store,  &clients, &health,
                                  &api,  &auth,    &bridge, &sites};
  return loggers;
}

bool set_level(std::string_view subject, std::string_view level) {
  auto lowest = spdlog::level::from_str(std::string(level));
  // `from_str` returns `off` for unknown levels.
  if (lowest == spdlog::level::off && level != "off")
    return false;
  bool found = false;
  for (auto* x : all())
    if (subject.empty() || subject == x->name()) {
      x->set_level(lowest);
      found = true;
    }
  return found;
}

} // namespace nacre::logs
