#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "http/server/http_call.hpp"
#include "protocol/access/access_change.hpp"

/// Parameters and answers of the calls that manage users, roles and permissions.
namespace nacre {

/// A name for a new user or role. Refuses it if it is blank or too long, or contains control
/// characters.
std::string new_name(const http_call& c, std::string_view key);

/// The answer to a change: `text` if it succeeded, otherwise the error.
reply change_reply(dialect how, const outcome& result, std::string_view text);

/// A ticket that sends this answer.
ticket_ptr later_text(const http_call& c, std::string text);

/// Changes anything but passwords, and answers `text`.
std::optional<reply> change_and_answer(const http_call& c, access::change what, std::string text);

/// Selects the rows of a list by one of their names.
class name_filter {
public:
  /// Reads the parameter `key`. Without it, the list contains all rows. With `search=blur`, `*` in
  /// it stands for any text.
  name_filter(const http_call& c, std::string_view key);

  bool matches(std::string_view name) const;

private:
  std::string_view wanted_;
  bool has_wildcards_;
};

/// Answers with those `names` that contain the text of the parameter `key`.
reply matching_names(const http_call& c, std::string_view key,
                     const std::set<std::string_view>& names);

} // namespace nacre
