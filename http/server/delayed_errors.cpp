#include "http/server/delayed_errors.hpp"

#include "http/server/complete_after.hpp"
#include "http/server/router.hpp"

namespace nacre {

namespace {

constexpr milliseconds delay{3'000};
/// Anyone can provoke an error without a login, so most places are reserved for real long polls.
constexpr std::size_t share_of_polls = 10;

} // namespace

void delay_error_of_poll(const http_call& c, std::optional<reply>& answer) {
  if (!answer || answer->status < 400 || c.request.poll_timeout.empty())
    return;
  auto& node = c.context();
  if (!node.configs.listeners.get() || c.routes->port() != main_api)
    return;
  auto& delayed = node.configs.delayed_errors;
  if (++delayed > node.options.configs.polls_max / share_of_polls) {
    --delayed;
    return;
  }
  std::shared_ptr<void> place(
    nullptr, [context = c.env.context](void*) { --context->configs.delayed_errors; });
  complete_after(node, delay,
                 c.later([place, answer = std::move(*answer)](const outcome&) { return answer; }));
  answer = c.end();
}

} // namespace nacre
