#include "grpc/sdk/unary_call.hpp"

#include <utility>

#include "actors/tables/request_times.hpp"
#include "grpc/sdk/request_service.hpp"
#include "logging/access_log.hpp"

namespace nacre {

namespace {

/// The call that this thread is handling. Its response can be sent without the inbox.
thread_local const unary_call* handled_here = nullptr;

} // namespace

unary_call::unary_call(client_channel_ptr channel)
  : http2_call(channel->service().message_bytes_max()), channel_(std::move(channel)) {}

std::atomic<std::int64_t>& unary_call::calls() const {
  return channel_->service().env().api.context->connections.grpc_port.calls;
}

void unary_call::on_message(std::string_view bytes) {
  if (std::exchange(handled_, true))
    return http2_call::fail({status_code::internal, "more than one request in a unary call"});
  auto payload = parse_payload(bytes);
  if (!payload)
    return http2_call::fail({status_code::internal, "invalid request"});
  began_ = std::chrono::steady_clock::now();
  auto before = std::exchange(handled_here, this);
  channel_->service().handle(channel_, *payload,
                             std::static_pointer_cast<unary_call>(shared_from_this()));
  handled_here = before;
}

void unary_call::on_half_close() {
  if (!handled_)
    http2_call::fail({status_code::internal, "the stream ended without a request"});
}

void unary_call::deliver(rpc_reply reply) {
  reply_ = std::move(reply);
  give();
}

void unary_call::deliver_failure(call_status status) {
  failure_ = std::move(status);
  give();
}

void unary_call::give() {
  if (handled_here == this)
    answer();
  else
    channel_->inbox()->post(std::static_pointer_cast<unary_call>(shared_from_this()));
}

void unary_call::on_posted() { answer(); }

void unary_call::answer() {
  if (is_over())
    return;
  if (!failure_.ok())
    return finish(std::move(failure_));
  auto took = std::chrono::steady_clock::now() - began_;
  if (auto& times = channel_->service().env().api.times)
    times->rpc.add(request_type, static_cast<std::uint32_t>(reply_.error), took, steady_tick());
  auto message = enveloped(reply_.type, std::move(reply_.body));
  if (auto& log = channel_->service().env().api.requests)
    log->add({channel_->ip(), user, "GRPC", std::string(request_type)},
             reply_.error == 0 ? 200 : static_cast<unsigned>(reply_.error), message.size(), took);
  if (session()->is_behind(message.size())) {
    message.held = channel_->service().share_for_answer(*channel_, message.body, takes_gzip());
    if (!message.held) {
      auto refusal = error_response(503, rpc_error::over_threshold, "too many unsent responses");
      message = enveloped(refusal.type, std::move(refusal.body));
    }
  }
  http2_call::reply(std::move(message));
}

} // namespace nacre
