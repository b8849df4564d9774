// The part of `http2_session` that answers pings.
//
// Some clients measure their bandwidth with a ping whenever they receive data, unless the previous
// one is still unanswered. The answer to such a probe travels with the next message, which saves a
// packet for each message.
#include <algorithm>
#include <array>
#include <utility>

#include "net/http2/http2_session.hpp"

namespace nacre {

namespace {

/// The probes of grpc-go and of grpc-java, which use these payloads for nothing else, and don't
/// mind a late answer. Other libraries close a connection whose ping stays unanswered.
constexpr std::array<std::array<std::uint8_t, 8>, 2> probes{
  {{2, 4, 16, 16, 9, 14, 7, 7}, {0, 0, 0, 0, 0, 0, 0x04, 0xD2}}};

/// A client that gets this much data needs its answer to enlarge its window.
constexpr std::size_t bulk_bytes = std::size_t{16} * 1024;

/// HTTP/2 demands an answer. This is longer than the interval of the SDKs' health checks.
constexpr milliseconds probe_wait_max{8'000};

} // namespace

void http2_session::on_ping(const nghttp2_ping& ping) {
  auto has_payload = [&](auto& x) { return std::ranges::equal(x, ping.opaque_data); };
  if ((ping.hd.flags & NGHTTP2_FLAG_ACK) != 0) {
    if (leaving_ && has_payload(leaving_ping))
      go_away_now();
    return;
  }
  const auto* probe = std::ranges::find_if(probes, has_payload);
  // .NET numbers its keepalives, so one of them looks like a probe.
  sends_keepalives_ = sends_keepalives_ || probe == probes.end();
  if (!handler_ || sends_keepalives_ || probe_)
    return answer_ping(static_cast<const std::uint8_t*>(ping.opaque_data));
  probe_ = probe->data();
  probe_arrived_ = now_;
  answer_probe_if_due();
}

void http2_session::answer_ping(const std::uint8_t* payload) {
  auto result = nghttp2_submit_ping(session_, NGHTTP2_FLAG_ACK, payload);
  require_memory(result);
  flooded_ = flooded_ || result == NGHTTP2_ERR_FLOODED;
}

void http2_session::answer_probe() {
  answer_ping(std::exchange(probe_, nullptr));
  sent_since_probe_ = 0;
  note_output();
}

void http2_session::answer_probe_if_due() {
  if (probe_ && !failed_
      && (sent_since_probe_ + unsent_ >= bulk_bytes || now_ - probe_arrived_ >= probe_wait_max))
    answer_probe();
}

} // namespace nacre
