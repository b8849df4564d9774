#pragma once

#include <string>
#include <string_view>

#include <boost/system/error_code.hpp>

#include "actors/base/prober.hpp"

/// Functions that create the result of a probe, without its number and duration. `why` has at most
/// 64 bytes of printable ASCII. Pure, any thread.
namespace nacre {

probe_answer well(std::string_view why);

/// The result for a failure that may be temporary. Several consecutive ones make an instance
/// unhealthy. The interval until the next probe doubles.
probe_answer failed_slower(std::string_view why);
/// Like `failed_slower`, but the next probe follows after the maximum interval.
probe_answer failed_slowest(std::string_view why);

/// The result for a failure that makes an instance unhealthy immediately.
probe_answer failed_for_sure(std::string_view why);

/// The target did not respond within `span`.
probe_answer timed_out(milliseconds span);

/// The result for a failed socket operation.
probe_answer failure_of(const boost::system::error_code& ec);

} // namespace nacre
