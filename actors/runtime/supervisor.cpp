#include "actors/runtime/supervisor.hpp"

#include "config/visible_text.hpp"
#include "logging/logs.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

caf::error error_of_exception(caf::scheduled_actor*, std::exception_ptr& thrown) {
  constexpr std::size_t bytes_max = 500;
  std::string what;
  try {
    std::rethrow_exception(thrown);
  } catch (const std::exception& x) {
    what = shortened(x.what(), bytes_max);
  } catch (...) {
    what = "unknown type";
  }
  make_valid_utf8(what);
  return caf::make_error(caf::sec::runtime_error, with_visible_characters(what));
}

caf::error requested_failure() {
  caf::error kill = caf::exit_reason::kill;
  return {kill.code(), kill.category(),
          caf::make_message(std::string("requested by an administrator"))};
}

std::string failure_text(const caf::actor_system& system, const caf::error& reason) {
  if (!reason.context().match_elements<std::string>())
    return system.render(reason);
  auto& text = reason.context().get_as<std::string>(0);
  if (reason == caf::sec::runtime_error)
    return std::string(exception_prefix) + ": " + text;
  return reason == caf::exit_reason::kill ? text : system.render(reason);
}

void log_failure(const std::string& kind, const std::string& key, const std::string& reason,
                 std::chrono::milliseconds delay) {
  logs::node.warn("actor-failed {}{}{}: {}; restarting in {} ms", kind, key.empty() ? "" : " ", key,
                  reason, delay.count());
}

} // namespace nacre
