#pragma once

#include "actors/messages/changes.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre {

/// Creates a user, and gives them a role with the same name, unless others have that role.
inline propose user_with_role(access::create_user x, std::vector<permission> grant, std::string by,
                              ticket_ptr answer) {
  return {.what =
            replicated::change_role{
              {.first = {x}, .role = x.name, .add_users = {x.name}, .grant = std::move(grant)}},
          .by = std::move(by),
          .answer = std::move(answer),
          .if_version = std::string(no_version)};
}

} // namespace nacre
