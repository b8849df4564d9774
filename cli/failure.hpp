#pragma once

#include <stdexcept>
#include <string>

namespace nacre::cli {

/// The exit status of a command. Scripts depend on these numbers.
enum class exit_status { success = 0, failed = 1, wrong_usage = 2, not_found = 3, unhealthy = 10 };

/// Ends a command. `what()` is one line for the user.
class failure : public std::runtime_error {
public:
  explicit failure(const std::string& text, exit_status status = exit_status::failed)
    : std::runtime_error(text), status_(status) {}

  exit_status status() const { return status_; }

private:
  exit_status status_;
};

/// A request got no answer, and has changed nothing.
class unreachable : public failure {
  using failure::failure;
};

/// The node has checked a login, and refuses it.
class wrong_password : public failure {
  using failure::failure;
};

/// The request needs a login, or a permission that the user lacks.
class not_permitted : public failure {
  using failure::failure;
};

/// The answer has a status of 500 or more, for example because the node has no current data.
class server_failure : public failure {
  using failure::failure;
};

/// The node's state doesn't allow this at the moment.
class state_conflict : public failure {
  using failure::failure;
};

} // namespace nacre::cli
