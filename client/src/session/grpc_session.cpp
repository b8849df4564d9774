#include "session/grpc_session.hpp"

#include <algorithm>
#include <chrono>

#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"
#include "session/envelope.hpp"
#include "session/message_fields.hpp"
#include "session/nacos_codes.hpp"

namespace nacre::sdk {

using namespace std::chrono_literals;
using namespace std::string_literals;

namespace {

constexpr std::string_view unary_path = "/Request/request";
constexpr std::string_view stream_path = "/BiRequestStream/requestBiStream";

// The times of Nacos' Java client.
constexpr auto check_patience = 3s;
constexpr auto acknowledgement_patience = 5s;
/// Servers before 2.3.0 need this time to register a connection.
constexpr auto setup_time = 100ms;

/// Large answers delay each other and all others. No request is late while they continue to arrive.
constexpr auto stall_patience = 3s;

/// Fits the largest configuration of Nacos, even if JSON has to escape each of its characters.
constexpr std::size_t answer_bytes_max = 64 * 1024 * 1024;

constexpr int unreadable_max = 3;
constexpr std::size_t shown_bytes_max = 300;

http2_limits answer_limits() {
  http2_limits x;
  x.partial_bytes_max = answer_bytes_max;
  return x;
}

nacre::steady_time http2_time(steady_time x) {
  return nacre::steady_time(std::chrono::duration_cast<milliseconds>(x.time_since_epoch()));
}

/// Servers have one code for invalid names and for configurations that they can't serve at the
/// moment. Only the text for invalid names is always the same (Nacos `RemoteParamCheckFilter`).
bool means_try_later(const answer& x, std::string_view reason) {
  return (x.type == "ConfigQueryResponse" || x.type == "ConfigChangeBatchListenResponse")
         && !reason.starts_with("Param check invalid");
}

error_code meaning_of(const answer& x, std::string_view reason) {
  switch (x.server_code) {
    case nacos_code::server_is_starting:
    case nacos_code::connection_is_unregistered:
      // Other types of answers use these numbers for something else.
      return x.type == "ErrorResponse" ? error_code::unavailable : error_code::server_error;
    case 400:
      return means_try_later(x, reason) ? error_code::conflict : error_code::invalid_argument;
    case 403:
      return error_code::access_denied;
    case 404:
      return error_code::not_found;
    case 409:
      return error_code::conflict;
    default:
      return error_code::server_error;
  }
}

error_code meaning_of(status_code x) {
  switch (x) {
    case status_code::cancelled:
    case status_code::unavailable:
      return error_code::unavailable;
    case status_code::deadline_exceeded:
      return error_code::timeout;
    case status_code::permission_denied:
    case status_code::unauthenticated:
      return error_code::access_denied;
    default:
      return error_code::server_error;
  }
}

/// The type of an acknowledgement: `ClientDetectionResponse` for `ClientDetectionRequest`.
std::string response_type(std::string_view request) {
  constexpr std::string_view end = "Request";
  return std::string(request.substr(0, request.size() - end.size())) + "Response";
}

bool is_push(std::string_view type) {
  return type == "NotifySubscriberRequest" || type == "ConfigChangeNotifyRequest";
}

std::string setup_body(const session_options& x) {
  json_writer out;
  out.begin_object().key("headers").begin_object().end_object();
  out.field("clientVersion", x.client_version).field("tenant", x.namespace_id);
  out.key("labels").begin_object();
  // Nacos handles naming requests only on connections of this module, and others on all.
  out.field("source", "sdk").field("module", "naming").field("AppName", x.app_name);
  out.field("tls.enable", x.origin.uses_tls ? "true" : "false").end_object();
  // Without this object, there is no acknowledgement.
  out.key("abilityTable").begin_object().end_object();
  return out.field("module", "internal").end_object().take();
}

} // namespace

// --- calls ---

class grpc_session::call : public http2_call {
public:
  call(grpc_session& session, std::size_t bytes_max) : http2_call(bytes_max), session(session) {}

  void send_envelope(const envelope& x) {
    outgoing_message message;
    message.body = to_bytes(x);
    send(std::move(message));
  }

protected:
  grpc_session& session;

private:
  void on_half_close() override {}
};

/// A request and its answer.
class grpc_session::unary_call final : public call {
public:
  unary_call(grpc_session& session, grpc_session::done done)
    : call(session, answer_bytes_max), done(std::move(done)) {}

  grpc_session::done done;
  deadlines::iterator deadline;
  bool is_late = false;
  /// Nothing if the server has sent none, or one that can't be read.
  std::optional<answer> received;

private:
  void on_message(std::string_view bytes) override { received = session.read_answer(bytes); }
  void on_end(const call_status& status) override { session.on_answer(*this, status); }
};

/// Carries requests of the server.
class grpc_session::push_stream final : public call {
public:
  explicit push_stream(grpc_session& session) : call(session, http2_limits().message_bytes_max) {}

private:
  void on_message(std::string_view bytes) override { session.on_stream_message(bytes); }
  void on_end(const call_status& status) override { session.on_stream_end(status); }
};

// --- start and end ---

grpc_session::grpc_session(session_options options, session_events& events, steady_time now)
  : options_(std::move(options)),
    events_(events),
    now_(now),
    common_(answer_limits(), counters_),
    http2_(common_, *this, http2_time(now)) {
  check_server();
}

grpc_session::~grpc_session() {
  is_over_ = true;
  for (auto& [time, call] : deadlines_)
    call->done = nullptr;
  http2_.end({});
}

void grpc_session::end(const error& why) {
  if (std::exchange(is_over_, true))
    return;
  end_ = why;
  phase_end_ = steady_time::max();
  http2_.end({});
  events_.on_over(why);
}

void grpc_session::fail(error_code code, const std::string& why) {
  end({code, options_.server + ": " + why});
}

// --- introduction ---

void grpc_session::check_server() {
  send({"ServerCheckRequest", R"({"headers":{},"module":"internal"})"}, {}, now_ + check_patience,
       [this](const answer& x) { set_up(x); });
}

void grpc_session::set_up(const answer& checked) {
  if (is_over_)
    return;
  if (checked.problem)
    return end(checked.problem);
  acknowledges_setup_ = message_fields(checked.body).is_true("supportAbilityNegotiation");
  phase_ = phase::waiting_for_setup;
  phase_end_ = now_ + (acknowledges_setup_ ? milliseconds(acknowledgement_patience) : setup_time);
  stream_ = std::make_shared<push_stream>(*this);
  http2_.open(stream_, stream_path, options_.origin);
  stream_->send_envelope({"ConnectionSetupRequest", setup_body(options_), {}, options_.local_ip});
}

void grpc_session::on_set_up() {
  phase_ = phase::trying_batches;
  phase_end_ = steady_time::max();
  // Servers that acknowledge the setup are newer than batches.
  if (acknowledges_setup_)
    finish_introduction(true);
  else
    try_batches();
}

/// Sends a request that changes nothing, because it contains neither a service nor instances.
void grpc_session::try_batches() {
  send({"BatchInstanceRequest", R"({"headers":{},"instances":[],"module":"naming"})"}, {},
       now_ + check_patience, [this](const answer& x) {
         if (is_over_)
           return;
         if (x.problem.code == error_code::timeout || x.problem.code == error_code::unavailable)
           return end(x.problem);
         finish_introduction(x.server_code != nacos_code::has_no_handler);
       });
}

void grpc_session::finish_introduction(bool takes_batches) {
  phase_ = phase::open;
  events_.on_open(takes_batches);
}

// --- time ---

steady_time grpc_session::next_check() const {
  return deadlines_.empty() ? phase_end_ : std::min(phase_end_, deadlines_.begin()->first);
}

void grpc_session::check(steady_time now) {
  now_ = now;
  while (!deadlines_.empty() && deadlines_.begin()->first <= now) {
    auto late =
      std::static_pointer_cast<unary_call>(deadlines_.begin()->second->shared_from_this());
    if (now < arriving_until_) {
      deadlines_.erase(late->deadline);
      late->deadline = deadlines_.emplace(arriving_until_, late.get());
      continue;
    }
    late->is_late = true;
    late->cancel(); // removes it from `deadlines_`
  }
  if (is_over_ || phase_end_ > now)
    return;
  if (acknowledges_setup_)
    fail(error_code::timeout, "did not accept the connection in time");
  else
    on_set_up();
}

// --- bytes ---

void grpc_session::receive(std::string_view bytes, steady_time now) {
  now_ = now;
  if (is_over_ || bytes.empty())
    return;
  // The first frame contains settings. It is short, so its length starts with 0.
  if (!has_received_ && bytes.front() != 0)
    return fail(error_code::unavailable, options_.origin.uses_tls
                                           ? "does not speak gRPC"
                                           : "does not speak gRPC, or requires TLS");
  has_received_ = true;
  auto before = incomplete_bytes();
  http2_.receive(bytes, http2_time(now));
  // Pushes and complete answers don't count, or a busy server could drop a request unnoticed.
  if (incomplete_bytes() != before)
    arriving_until_ = now + stall_patience;
  check_connection();
}

std::size_t grpc_session::incomplete_bytes() const {
  std::size_t sum = 0;
  for (auto& [time, each] : deadlines_)
    sum += each->incomplete_bytes();
  return sum;
}

void grpc_session::collect(std::string& out, std::size_t bytes_max) {
  http2_.collect(out, bytes_max);
  check_connection();
}

void grpc_session::check_connection() {
  if (!is_over_ && http2_.is_over())
    fail(error_code::unavailable, http2_.fault().empty()
                                    ? "ended the connection"
                                    : "ended the connection: " + std::string(http2_.fault()));
}

// --- requests ---

void grpc_session::send(const request& x, const headers& more, steady_time deadline, done done) {
  auto call = std::make_shared<unary_call>(*this, std::move(done));
  call->deadline = deadlines_.emplace(deadline, call.get());
  http2_.open(call, unary_path, options_.origin);
  envelope message{x.type, x.body, {more.begin(), more.end()}, options_.local_ip};
  call->send_envelope(message);
  call->finish();
}

std::optional<answer> grpc_session::read_answer(std::string_view bytes) const {
  auto message = parse_envelope(bytes);
  message_fields fields(message ? message->body : "");
  if (!fields.is_object())
    return std::nullopt;
  answer x{{}, 0, std::string(message->type), std::string(message->body)};
  auto code = static_cast<int>(fields.integer("errorCode").value_or(0));
  if (fields.integer("resultCode").value_or(nacos_code::success) == nacos_code::success)
    return x;
  x.server_code = code != 0 ? code : nacos_code::internal_error;
  auto reason = shortened(fields.text("message").value_or("error"), shown_bytes_max);
  x.problem = {meaning_of(x, reason),
               options_.server + ": " + reason + " (" + std::to_string(x.server_code) + ")"};
  return x;
}

void grpc_session::on_answer(unary_call& from, const call_status& status) {
  deadlines_.erase(from.deadline);
  auto done = std::exchange(from.done, nullptr);
  if (!done)
    return;
  answer x;
  bool is_readable = true;
  if (is_over_) {
    x.problem = {error_code::unavailable, end_.message};
  } else if (from.is_late) {
    x.problem = {error_code::timeout, options_.server + " did not answer in time"};
  } else if (!status.ok()) {
    auto reason = status.text.empty() ? "gRPC status " + std::to_string(int(status.code))
                                      : shortened(status.text, shown_bytes_max);
    x.problem = {meaning_of(status.code), options_.server + ": " + reason};
  } else if (from.received) {
    x = std::move(*from.received);
  } else {
    is_readable = false;
    x.problem = {error_code::server_error, options_.server + " sent an unreadable answer"};
  }
  // The server accepts no more requests, or does not know the connection.
  bool must_leave = x.problem.code == error_code::unavailable;
  auto problem = x.problem;
  done(std::move(x));
  note_readable(is_readable);
  if (must_leave)
    end(problem);
}

void grpc_session::note_readable(bool is_readable) {
  unreadable_ = is_readable ? 0 : unreadable_ + 1;
  if (unreadable_ == unreadable_max)
    fail(error_code::server_error, "sends messages that can't be read");
}

// --- requests of the server ---

void grpc_session::on_stream_message(std::string_view bytes) {
  auto message = parse_envelope(bytes);
  message_fields fields(message ? message->body : "");
  note_readable(fields.is_object());
  if (!fields.is_object() || is_over_)
    return;
  auto request_id = fields.text("requestId").value_or("");
  auto type = message->type;
  if (type == "SetupAckRequest") {
    if (acknowledges_setup_ && phase_ == phase::waiting_for_setup)
      on_set_up();
  } else if (type == "ClientDetectionRequest") {
    acknowledge(type, request_id);
  } else if (type == "ConnectResetRequest") {
    acknowledge(type, request_id);
    auto ip = fields.text("serverIp").value_or("");
    events_.on_move(ip.empty() ? "" : ip + ':' + fields.text("serverPort").value_or("8848"));
  } else if (phase_ == phase::open && is_push(type)) {
    // Servers repeat earlier pushes, because these are not acknowledged.
    acknowledge(type, request_id);
    events_.on_push(std::string(type), std::string(message->body));
  }
}

void grpc_session::acknowledge(std::string_view request, const std::string& request_id) {
  json_writer out;
  out.begin_object()
    .field("resultCode", nacos_code::success)
    .field("errorCode", 0)
    .field("success", true);
  auto body = out.field("requestId", request_id).end_object().take();
  stream_->send_envelope({response_type(request), body, {}, options_.local_ip});
}

void grpc_session::on_stream_end(const call_status& status) {
  if (!is_over_)
    fail(error_code::unavailable,
         status.text.empty() ? "closed the connection" : shortened(status.text, shown_bytes_max));
}

} // namespace nacre::sdk
