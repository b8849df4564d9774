#include "logging/unblocked_output.hpp"

#include <utility>

#include <poll.h>

#include <spdlog/details/log_msg.h>

namespace nacre {

namespace {

/// A reader that is only busy loses no line.
constexpr int patience_ms = 500;

} // namespace

bool unblocked_output::has_room() const {
  pollfd output{descriptor_, POLLOUT, 0};
  return ::poll(&output, 1, lost_ == 0 ? patience_ms : 0) != 0;
}

void unblocked_output::log(const spdlog::details::log_msg& line) {
  if (lost_ > 0 && has_room()) {
    auto text = "log-lines-lost standard output: " + std::to_string(std::exchange(lost_, 0))
                + " lines were dropped, because nothing read them";
    writer_->log({"node", spdlog::level::warn, text});
  }
  if (lost_ == 0 && has_room())
    writer_->log(line);
  else
    ++lost_;
}

} // namespace nacre
