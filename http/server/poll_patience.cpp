#include "http/server/poll_patience.hpp"

#include <algorithm>

#include "protocol/text/text.hpp"

namespace nacre {

milliseconds poll_patience(const http_request& x) {
  constexpr milliseconds answer_earlier{500}; // than the client's own timeout
  constexpr milliseconds patience_min{10'000};
  constexpr milliseconds patience_max{600'000};
  if (x.poll_timeout.empty() || equals_ignore_case(x.poll_without_waiting, "true"))
    return milliseconds(0);
  milliseconds timeout(parse_int64(x.poll_timeout).value_or(0));
  return std::clamp(timeout, patience_min + answer_earlier, patience_max + answer_earlier)
         - answer_earlier;
}

} // namespace nacre
