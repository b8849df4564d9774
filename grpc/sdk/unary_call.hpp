#pragma once

#include <atomic>
#include <cstdint>
#include <optional>

#include "grpc/sdk/client_channel.hpp"
#include "grpc/sdk/rpc_call.hpp"
#include "net/http2/http2_call.hpp"

namespace nacre {

/// A unary call. Any thread may send its response.
class unary_call final : public http2_call, public unary_answer, public posted {
public:
  explicit unary_call(client_channel_ptr channel);

private:
  void on_begin() override { ++calls(); }
  bool is_unary() const override { return true; }
  void on_message(std::string_view bytes) override;
  void on_half_close() override;
  void on_end(const call_status&) override {
    --calls();
    has_ended.store(true, std::memory_order_relaxed);
  }
  void deliver(rpc_reply reply) override;
  void deliver_failure(call_status status) override;
  void on_posted() override;
  /// Calls `answer` on the I/O thread: immediately if this is it, otherwise through the inbox.
  void give();
  void answer();
  /// The number of calls that are being handled.
  std::atomic<std::int64_t>& calls() const;

  const client_channel_ptr channel_;
  rpc_reply reply_;
  call_status failure_;
  std::chrono::steady_clock::time_point began_{};
  bool handled_ = false;
};

} // namespace nacre
