#include "grpc/sdk/rpc_call.hpp"

#include "logging/logs.hpp"

namespace nacre {

namespace {

/// Sends the response once an actor has completed the ticket.
class rpc_ticket final : public ticket {
public:
  rpc_ticket(unary_answer_ptr answer, std::function<rpc_reply(const outcome&)> render,
             audited_call audit)
    : answer_(std::move(answer)), render_(std::move(render)), audit_(std::move(audit)) {}

  ~rpc_ticket() override { complete_if_dropped(); }

private:
  /// Runs on the thread of an actor, which must not get an exception from here.
  void deliver(outcome result) override {
    audit_.finish(result);
    try {
      answer_->send(render_(result));
    } catch (const std::exception& failure) {
      logs::api.error("answer-failed: {}", failure.what());
      answer_->send(error_response(500, rpc_error::server_error, "server error"));
    }
  }

  unary_answer_ptr answer_;
  std::function<rpc_reply(const outcome&)> render_;
  audited_call audit_;
};

} // namespace

void rpc_call::refuse(rpc_reply error, std::string_view why) const {
  reply(std::move(error));
  throw refused_call{std::string(why)};
}

ticket_ptr rpc_call::later(std::function<rpc_reply(const outcome&)> render) const {
  return std::make_shared<rpc_ticket>(answer_, std::move(render), audit);
}

void rpc_call::complete_in(const background_queue& queue, const ticket_ptr& answer) const {
  if (!queue)
    return complete(answer);
  auto bytes = body.size();
  for (auto& [key, value] : headers)
    bytes += value.size();
  auto memory = context().memory.hold_request(client->info.remote_ip, bytes);
  if (!memory)
    return complete(answer, {ec::unavailable, "too many requests are waiting, try again later"});
  if (auto taken = queue(client->info.remote_ip, [answer, memory] { complete(answer); });
      !taken.ok())
    complete(answer, taken);
}

std::string_view rpc_call::header(const std::string& key) const {
  auto i = headers.find(key);
  return i == headers.end() ? std::string_view() : std::string_view(i->second);
}

} // namespace nacre
