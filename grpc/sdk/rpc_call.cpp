#include "grpc/sdk/rpc_call.hpp"

#include "grpc/sdk/rpc_handler.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

/// Sends the response once an actor has completed the ticket.
class rpc_ticket final : public ticket {
public:
  rpc_ticket(unary_answer_ptr answer, std::function<rpc_reply(const outcome&)> render,
             audited_call audit, const work_slot* slot)
    : answer_(std::move(answer)),
      render_(std::move(render)),
      audit_(std::move(audit)),
      slot_(slot ? *slot : nullptr) {}

  ~rpc_ticket() override { complete_if_dropped(); }

  bool is_awaited() const override { return !answer_->has_ended; }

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
  const work_slot slot_;
};

} // namespace

void rpc_call::refuse(rpc_reply error, std::string_view why) const {
  reply(std::move(error));
  throw refused_call{std::string(why)};
}

ticket_ptr rpc_call::later(std::function<rpc_reply(const outcome&)> render) const {
  return std::make_shared<rpc_ticket>(answer_, std::move(render), audit, slot_);
}

bool rpc_call::may_defer() const {
  return !slot_ && env.api.queues && row_->costs().queue != queue_kind::none;
}

void rpc_call::defer(int error_code) const { row_->enqueue(*this, error_code); }

std::string_view rpc_call::header(const std::string& key) const {
  auto i = headers.find(key);
  return i == headers.end() ? std::string_view() : std::string_view(i->second);
}

} // namespace nacre
