#include "net/http2/http2_session.hpp"

#include <algorithm>
#include <charconv>

#include "net/gzip.hpp"
#include "net/http2/header_text.hpp"
#include "net/http2/http2_callbacks.hpp"
#include "net/http2/queued_message.hpp"
#include "net/http2/sent_header.hpp"
#include "protocol/request_sizes.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// How much data a peer may send before this node has processed it, per call and in total.
constexpr std::uint32_t stream_window = 256 * 1024;
constexpr std::int32_t connection_window = 1024 * 1024;

/// A session pauses after it has decompressed or queued this much.
constexpr std::size_t turn_bytes = 256 * 1024;

constexpr std::string_view not_http2 =
  "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\nContent-Length: 67\r\n"
  "Connection: close\r\n\r\nThis port is for gRPC: it speaks HTTP/2 only, with prior knowledge.";

/// A GOAWAY frame, written without nghttp2, which can't be used after a fatal error. An empty
/// SETTINGS frame precedes it, because a connection must start with one.
std::string go_away_frames(std::int32_t last_stream, std::uint32_t error) {
  std::string frames("\0\0\0\x04\0\0\0\0\0"
                     "\0\0\x08\x07\0\0\0\0\0",
                     18);
  for (auto number : {static_cast<std::uint32_t>(last_stream), error})
    for (int shift : {24, 16, 8, 0})
      frames += static_cast<char>(number >> shift);
  return frames;
}

call_status status_of_reset(std::uint32_t error) {
  switch (error) {
    case NGHTTP2_CANCEL:
      return {status_code::cancelled, "cancelled"};
    case NGHTTP2_REFUSED_STREAM:
      return {status_code::unavailable, "the call was refused"};
    case NGHTTP2_ENHANCE_YOUR_CALM:
      return {status_code::resource_exhausted, "too many requests"};
    default:
      return {status_code::internal, "the stream was reset: " + std::to_string(error)};
  }
}

} // namespace

// --- start and end ---

http2_session::http2_session(http2_common& common, call_handler& handler, session_owner& owner,
                             steady_time now)
  : common_(common),
    owner_(owner),
    handler_(&handler),
    now_(now),
    last_call_(now),
    allowance_(now) {
  require_memory(
    nghttp2_session_server_new2(&session_, callbacks::table(), this, callbacks::options()));
  const nghttp2_settings_entry settings[] = {
    {NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, common.limits.streams_max},
    {NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, stream_window},
    {NGHTTP2_SETTINGS_MAX_FRAME_SIZE, stream_window}, // large messages come in few frames
    {NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE,
     static_cast<std::uint32_t>(common.limits.header_bytes_max)},
  };
  begin(settings);
}

http2_session::http2_session(http2_common& common, session_owner& owner, steady_time now)
  : common_(common), owner_(owner), now_(now), last_call_(now), allowance_(now) {
  require_memory(
    nghttp2_session_client_new2(&session_, callbacks::table(), this, callbacks::options()));
  const nghttp2_settings_entry settings[] = {
    {NGHTTP2_SETTINGS_ENABLE_PUSH, 0},
    // Few calls receive much, and a long message needs a round trip for each half of the window.
    {NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, connection_window},
  };
  begin(settings);
}

void http2_session::begin(std::span<const nghttp2_settings_entry> settings) {
  require_memory(
    nghttp2_submit_settings(session_, NGHTTP2_FLAG_NONE, settings.data(), settings.size()));
  require_memory(
    nghttp2_session_set_local_window_size(session_, NGHTTP2_FLAG_NONE, 0, connection_window));
}

http2_session::~http2_session() {
  end({status_code::unavailable, "the connection was closed"});
  nghttp2_session_del(session_);
}

void http2_session::end(const call_status& why) {
  failed_ = true;
  paused_.clear();
  while (first_call_)
    end_call(*first_call_, why);
}

void http2_session::on_fatal_error(ssize_t error, bool is_http1) {
  if (error == NGHTTP2_ERR_BAD_CLIENT_MAGIC) {
    ++common_.counters.broken;
    fault_ = "it does not speak HTTP/2";
    if (is_http1)
      final_bytes_ = not_http2;
  } else {
    bool is_flood = flooded_ || error == NGHTTP2_ERR_FLOODED;
    ++(is_flood ? common_.counters.floods : common_.counters.broken);
    fault_ = is_flood ? "it sent too many frames" : "it sent invalid frames";
    final_bytes_ =
      go_away_frames(last_stream_, is_flood ? NGHTTP2_ENHANCE_YOUR_CALM : NGHTTP2_PROTOCOL_ERROR);
  }
  end({status_code::unavailable, std::string(fault_)});
}

bool http2_session::wants_to_send() const {
  return !final_bytes_.empty() || !paused_.empty()
         || (!failed_ && nghttp2_session_want_write(session_) != 0);
}

bool http2_session::is_over() const {
  return failed_
         || (nghttp2_session_want_read(session_) == 0 && nghttp2_session_want_write(session_) == 0);
}

void http2_session::ping() {
  if (failed_)
    return;
  require_memory(nghttp2_submit_ping(session_, NGHTTP2_FLAG_NONE, nullptr));
  note_output();
}

void http2_session::go_away() {
  if (!handler_)
    return go_away_now();
  if (failed_ || std::exchange(leaving_, true))
    return;
  require_memory(nghttp2_submit_shutdown_notice(session_));
  require_memory(nghttp2_submit_ping(session_, NGHTTP2_FLAG_NONE, leaving_ping));
  note_output();
}

void http2_session::go_away_now() {
  if (failed_)
    return;
  require_memory(nghttp2_submit_goaway(session_, NGHTTP2_FLAG_NONE,
                                       nghttp2_session_get_last_proc_stream_id(session_),
                                       NGHTTP2_NO_ERROR, nullptr, 0));
  note_output();
}

void http2_session::check_deadlines(steady_time now, bool data_waits) {
  now_ = now;
  answer_probe_if_due();
  if (!has_deadlines_)
    return;
  has_deadlines_ = false;
  for (auto* call = first_call_; call;) {
    auto* next = call->next_;
    if (data_waits && call->message_due_ != steady_time::max())
      call->message_due_ = now + common_.limits.message_timeout;
    if (call->deadline_ && *call->deadline_ <= now)
      fail_call(*call, {status_code::deadline_exceeded, "the deadline has passed"});
    else if (call->message_due_ <= now && !call->ignores_input_)
      fail_call(*call, {status_code::deadline_exceeded, "the message has not arrived in time"});
    else
      has_deadlines_ =
        has_deadlines_ || call->deadline_ || call->message_due_ != steady_time::max();
    call = next;
  }
}

// --- bytes ---

bool http2_session::receive(std::string_view bytes, steady_time now) {
  now_ = now;
  taken_ = unpacked_ = 0;
  if (failed_)
    return false;
  bool first = !begun_;
  has_paused_ = false;
  unsent_before_ = unsent_;
  busy_ = true;
  auto used = nghttp2_session_mem_recv(
    session_, reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size());
  busy_ = false;
  if (used >= 0) {
    taken_ = static_cast<std::size_t>(used);
    return nghttp2_session_want_read(session_) != 0;
  }
  if (!failed_) // otherwise a call closed the connection in the meantime
    on_fatal_error(used, first && !bytes.empty() && bytes.front() >= 'A' && bytes.front() <= 'Z');
  return false;
}

void http2_session::collect(std::string& out, std::size_t bytes_max) {
  out += std::exchange(final_bytes_, {});
  if (failed_)
    return;
  out_ = &out;
  out_max_ = out.size() + bytes_max;
  busy_ = true;
  for (auto& weak : std::exchange(paused_, {}))
    if (auto call = weak.lock(); call && !call->is_over())
      wake(*call);
  const std::uint8_t* bytes = nullptr;
  while (!failed_ && out.size() < out_max_) {
    auto size = nghttp2_session_mem_send(session_, &bytes);
    if (size < 0)
      end({status_code::unavailable, "the connection is broken"});
    if (size <= 0)
      break;
    out.append(reinterpret_cast<const char*>(bytes), static_cast<std::size_t>(size));
  }
  busy_ = false;
  out_ = nullptr;
}

bool http2_session::spend(std::int64_t price) {
  if (allowance_.spend(price, now_))
    return true;
  flooded_ = true;
  return false;
}

// --- headers ---

bool http2_session::on_header(std::string_view name, std::string_view value) {
  if (!incoming_)
    return false;
  constexpr std::size_t bytes_of_entry = 32; // as defined by HTTP/2
  incoming_->bytes += name.size() + value.size() + bytes_of_entry;
  if (incoming_->bytes > common_.limits.header_bytes_max)
    return false;
  if (!handler_) {
    on_response_header(name, value);
    return false;
  }
  on_request_header(name, value);
  has_paused_ = incoming_->packs && !std::exchange(peer_compresses_, true);
  return has_paused_;
}

void http2_session::on_request_header(std::string_view name, std::string_view value) {
  auto& head = *incoming_;
  if (name == ":path") {
    constexpr std::size_t shown_max = 256;
    head.route = handler_->route_of(value);
    if (head.route < 0)
      head.unknown_path = value.substr(0, shown_max);
  } else if (name == ":method") {
    head.is_post = value == "POST";
  } else if (name == "content-type") {
    head.is_grpc = is_grpc_content(value);
  } else if (name == "grpc-timeout") {
    head.timeout = parse_timeout(value).value_or(milliseconds(-1));
  } else if (name == "grpc-encoding") {
    head.packs = equals_ignore_case(value, "gzip");
    head.has_unknown_encoding = !head.packs && !equals_ignore_case(value, "identity");
  } else if (name == "grpc-accept-encoding") {
    head.takes_gzip = names_encoding(value, "gzip");
  }
}

void http2_session::on_response_header(std::string_view name, std::string_view value) {
  auto& head = *incoming_;
  if (name == ":status") {
    std::from_chars(value.data(), value.data() + value.size(), head.http_status);
  } else if (name == "grpc-encoding") {
    head.packs = equals_ignore_case(value, "gzip");
  } else if (name == "grpc-status") {
    head.has_status = true;
    head.status.code = parse_status(value);
  } else if (name == "grpc-message") {
    head.status.text = percent_decoded(value);
  }
}

void http2_session::on_request(std::int32_t stream, bool has_ended) {
  auto head = std::exchange(incoming_, nullptr);
  if (!head)
    return;
  last_stream_ = stream;
  if (head->bytes > common_.limits.header_bytes_max) {
    spend(frame_allowance::excessive_headers);
    return refuse(stream, {status_code::resource_exhausted, "the headers are too large"}, "431");
  }
  if (!head->is_post)
    return refuse(stream, {status_code::internal, "the method is not POST"}, "405");
  if (!head->is_grpc)
    return refuse(stream, {status_code::internal, "the content type is not application/grpc"},
                  "415");
  if (head->route < 0) {
    auto path = std::string_view(head->unknown_path);
    path.remove_prefix(path.starts_with('/') ? 1 : 0);
    return refuse(stream, {status_code::unimplemented, "Method not found: " + std::string(path)});
  }
  if (head->has_unknown_encoding)
    return refuse(stream, {status_code::unimplemented, "grpc-encoding must be gzip or identity"});
  if (!hold(calls_ + 1, partial_))
    return refuse(stream, {status_code::resource_exhausted, "too many requests in flight"});
  auto call = handler_->take_call(head->route);
  attach(call, stream);
  if (call->is_unary())
    await_message(*call);
  if (head->packs)
    call->reader_.expect_gzip();
  call->sends_gzip_ = head->packs;
  call->takes_gzip_ = head->takes_gzip && common_.limits.compresses;
  if (head->timeout.count() >= 0) {
    call->deadline_ = now_ + head->timeout;
    has_deadlines_ = true;
  }
  call->on_begin();
  if (has_ended)
    on_half_close(stream);
}

void http2_session::on_response(std::int32_t stream) {
  auto head = std::exchange(incoming_, nullptr);
  auto* call = call_of(stream);
  if (!head || !call)
    return;
  if (head->packs)
    call->reader_.expect_gzip();
  if (head->has_status) {
    call->has_status_ = true;
    call->status_ = std::move(head->status);
  } else if (head->http_status != 0 && head->http_status != 200) {
    call->has_status_ = true;
    call->status_ = {status_code::unavailable, "HTTP status " + std::to_string(head->http_status)};
  }
}

void http2_session::refuse(std::int32_t stream, const call_status& status,
                           const char* http_status) {
  auto code = std::to_string(static_cast<unsigned>(status.code));
  auto text = percent_encoded(status.text);
  const nghttp2_nv headers[] = {
    constant_header(":status", http_status), constant_header("content-type", "application/grpc"),
    sent_header("grpc-status", code), sent_header("grpc-message", text, NGHTTP2_NV_FLAG_NO_INDEX),
    constant_header("grpc-accept-encoding", "identity,gzip")};
  require_memory(nghttp2_submit_response(session_, stream, headers, std::size(headers), nullptr));
}

// --- receiving ---

bool http2_session::hold(std::size_t calls, std::size_t partial) {
  constexpr std::size_t bytes_of_call = 640; // with the stream of nghttp2
  // In steps, so that a client with many calls at a time rarely changes the result.
  constexpr std::size_t step = 4 * 1024;
  auto used = calls * bytes_of_call + partial;
  auto bytes =
    used <= free_request_bytes ? 0 : (used - free_request_bytes + step - 1) / step * step;
  if (bytes != held_ && handler_ && !handler_->hold(bytes))
    return false;
  held_ = bytes;
  return true;
}

bool http2_session::hold_partial(http2_call& call, std::size_t bytes) {
  auto partial = partial_ - call.held_ + bytes;
  if (bytes > call.held_) {
    auto& limits = common_.limits;
    bool known = !handler_ || handler_->is_known();
    if (partial > (known ? limits.partial_bytes_max : limits.stranger_partial_bytes_max))
      return false;
  }
  if (!hold(calls_, partial))
    return false;
  call.held_ = bytes;
  partial_ = partial;
  return true;
}

void http2_session::await_message(http2_call& call) {
  call.message_due_ = std::min(call.message_due_, now_ + common_.limits.message_timeout);
  has_deadlines_ = true;
}

bool http2_session::on_data(std::int32_t stream, std::string_view bytes) {
  auto* call = call_of(stream);
  if (call && !call->ignores_input_) // otherwise the call is over
    take_data(*call, bytes);
  has_paused_ = handler_ && (unsent_ > unsent_before_ + turn_bytes || unpacked_ > turn_bytes);
  return has_paused_;
}

void http2_session::take_data(http2_call& of, std::string_view bytes) {
  auto* call = &of;
  auto alive = call->shared_from_this();
  auto wrong = call->reader_.read(bytes, [&](std::string_view message) {
    unpacked_ += call->reader_.was_packed() ? message.size() : 0;
    call->message_due_ = steady_time::max();
    if (!call->is_over() && !call->ignores_input_)
      call->on_message(message);
  });
  if (wrong && call->reader_.was_packed())
    unpacked_ += turn_bytes + 1; // it may have failed at the end of a long decompression
  if (call->is_over() || call->ignores_input_)
    return call->reader_.clear();
  if (handler_ && call->reader_.is_inside_message())
    await_message(*call);
  if (!wrong && !hold_partial(*call, call->reader_.kept())) {
    ++common_.counters.partial_refused;
    wrong = {status_code::resource_exhausted, "too much data in incomplete messages"};
  }
  if (wrong) {
    call->reader_.clear();
    hold_partial(*call, 0);
    fail_call(*call, *wrong);
  }
}

static call_status without_status() { return {status_code::unknown, "the response has no status"}; }

void http2_session::on_half_close(std::int32_t stream) {
  auto* call = call_of(stream);
  if (call && !handler_) {
    // The call is over, but its stream would stay open until this side ends too.
    if (nghttp2_session_get_stream_local_close(session_, stream) == 0)
      cut_off(*call, call->has_status_ ? call->status_ : without_status());
    return;
  }
  if (!call || call->ignores_input_)
    return;
  auto alive = call->shared_from_this();
  if (call->reader_.is_inside_message())
    return fail_call(*call, {status_code::internal, "the stream ended within a message"});
  call->on_half_close();
}

void http2_session::on_stream_close(std::int32_t stream, std::uint32_t error) {
  auto* call = call_of(stream);
  if (!call)
    return;
  if (handler_)
    return end_call(*call, error == NGHTTP2_NO_ERROR && call->finishing_ ? call->status_
                                                                         : status_of_reset(error));
  auto status = call->has_status_           ? call->status_
                : error != NGHTTP2_NO_ERROR ? status_of_reset(error)
                                            : without_status();
  end_call(*call, status);
}

// --- calls ---

http2_call* http2_session::call_of(std::int32_t stream) const {
  if (failed_)
    return nullptr;
  return static_cast<http2_call*>(nghttp2_session_get_stream_user_data(session_, stream));
}

void http2_session::attach(const http2_call_ptr& call, std::int32_t stream) {
  call->session_ = this;
  call->self_ = call;
  call->stream_ = stream;
  call->next_ = first_call_;
  if (first_call_)
    first_call_->previous_ = call.get();
  first_call_ = call.get();
  ++calls_;
  nghttp2_session_set_stream_user_data(session_, stream, call.get());
}

void http2_session::end_call(http2_call& call, const call_status& status) {
  auto self = std::move(call.self_);
  if (!failed_)
    nghttp2_session_set_stream_user_data(session_, call.stream_, nullptr);
  (call.previous_ ? call.previous_->next_ : first_call_) = call.next_;
  if (call.next_)
    call.next_->previous_ = call.previous_;
  --calls_;
  last_call_ = now_;
  drop_queue(call);
  hold_partial(call, 0);
  call.session_ = nullptr;
  auto said = status;
  call.on_end(said);
}

void http2_session::fail_call(http2_call& call, const call_status& status) {
  auto stream = call.stream_;
  auto alive = call.shared_from_this();
  if (!handler_ || (call.headers_sent_ && (call.offset_ > 0 || window_of(stream) == 0))) {
    cut_off(call, status);
  } else if (!call.headers_sent_) {
    end_call(call, status);
    refuse(stream, status);
  } else { // the headers were sent, so the status goes into the trailers
    drop_queue(call);
    call.ignores_input_ = true;
    call.finishing_ = true;
    call.status_ = status;
    wake(call);
  }
  note_output();
}

std::size_t http2_session::window_of(std::int32_t stream) const {
  auto of_all = nghttp2_session_get_remote_window_size(session_);
  auto of_stream = nghttp2_session_get_stream_remote_window_size(session_, stream);
  return static_cast<std::size_t>(std::max(0, std::min(of_all, of_stream)));
}

void http2_session::drop_queue(http2_call& call) {
  unsent_ -= call.unsent_;
  call.unsent_ = call.offset_ = 0;
  while (call.first_) // one by one, as destroying a long list recursively could overflow the stack
    call.first_ = std::move(call.first_->next);
  call.last_ = nullptr;
}

void http2_session::cancel(http2_call& call) {
  cut_off(call, {status_code::cancelled, "cancelled"});
}

void http2_session::cut_off(http2_call& call, const call_status& status) {
  auto stream = call.stream_;
  auto alive = call.shared_from_this();
  end_call(call, status);
  if (failed_)
    return;
  require_memory(nghttp2_submit_rst_stream(session_, NGHTTP2_FLAG_NONE, stream, NGHTTP2_CANCEL));
  note_output();
}

} // namespace nacre
