#include "actors/access/remote_callers.hpp"

#include "logging/logs.hpp"

namespace nacre {

std::string only_own_machine_text() {
  return "this nacre node serves only its own machine, and not through a proxy or a domain name. "
         "To open it, "
         + std::string(choice_of_authentication);
}

void note_remote_caller(node_context& node, const std::string& caller) {
  auto now = node.clock.steady();
  node.access.last_remote_caller.set({now, caller});
  if (node.access.login_notes.admit(caller, "remote", now))
    logs::auth.warn("remote-refused {}: {}", caller, only_own_machine_text());
}

std::function<void(const std::string&)> remote_caller_report_of(node_context& node) {
  if (!node.options.access.is_unset)
    return {};
  return [&node](const std::string& address) { note_remote_caller(node, address); };
}

} // namespace nacre
