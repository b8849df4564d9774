#include "http/api/confirmation.hpp"

#include <utility>

#include "actors/base/joined_tickets.hpp"

namespace nacre {

void after_confirmation(const http_call& c, ticket_ptr answer, std::function<void()> then) {
  auto resume = [sink = c.sink(), answer = std::move(answer),
                 then = std::move(then)](const outcome& result) {
    if (result.ok())
      sink->run_there(then);
    else
      complete(answer, result);
  };
  caf::anon_send(c.context().store.raft.get(), confirm_reads{ticket_for(std::move(resume))});
}

} // namespace nacre
