#pragma once

#include <cstdint>

#include "actors/base/site_network.hpp"
#include "actors/base/ticket.hpp"
#include "actors/runtime/local_message.hpp"

/// Messages of joined sites.
namespace nacre {

/// `site_part::settings` has changed. `answer` is completed once queries show that.
struct sites_changed {
  ticket_ptr answer{};
};

/// INTERNAL: the request of a `site_client` has ended.
struct site_answered {
  std::uint64_t client = 0;
  server_response response;
};

/// INTERNAL: the changes that a `site_client` has proposed have ended.
struct site_changes_finished {
  std::uint64_t client = 0;
  outcome result;
};

/// The `site_table` has something new for a service: a list, the state of a site, or a rule.
struct foreign_lists_changed {
  ticket_ptr answer{};
};

} // namespace nacre
