#include "http/server/session.hpp"

#include <algorithm>
#include <utility>

#include <boost/asio/post.hpp>

#include "actors/access/remote_callers.hpp"
#include "actors/tables/request_times.hpp"
#include "http/server/api_table.hpp"
#include "http/server/outgoing_response.hpp"
#include "http/server/server.hpp"
#include "http/server/web_pages.hpp"
#include "protocol/request_sizes.hpp"

namespace nacre {

namespace {

/// Maximum number of bytes read at once. Limits how much of the next requests a session keeps.
constexpr std::size_t read_bytes = 16 * 1024;

/// The budget counts longer responses before they are sent. Shorter ones usually fit into the
/// kernel's buffer.
constexpr std::size_t long_answer_bytes = 64 * 1024;

/// How much data of a refused client is read and ignored, so that it can receive the response.
constexpr std::size_t discarded_bytes_max = 8 * 1024 * 1024;
constexpr milliseconds discarding_patience{5'000};

} // namespace

/// A response that the client has not read completely, and its share of the budget.
struct http_session::unsent {
  outgoing_response response;
  address_budget::share share;
};

http_session::http_session(tls_socket socket, connection_place place, http_server& server,
                           io_thread& thread, std::shared_ptr<inbox<pending_reply>> answers)
  : server_(server),
    thread_(thread),
    answers_(std::move(answers)),
    socket_(std::move(socket)),
    place_(std::move(place)),
    counted_(server.routes().connections().http),
    remote_ip_(place_.address()) {
  counted_ += 1;
}

http_session::~http_session() { counted_ += -1; }

void http_session::run() {
  begin_request();
  if (!socket_.watch(thread_.sockets, shared_from_this()))
    do_close();
}

void http_session::set_deadline(milliseconds from_now) { deadline_ = steady_now() + from_now; }

void http_session::check_deadline(steady_time now) {
  if (!deadline_ || now <= *deadline_)
    return;
  if (answering_ || refused_)
    return do_close();
  if (has_unread_data())
    return; // the node is slow, not the client
  has_part_ || !has_asked_ ? do_close() : finish();
}

session_stage http_session::stage() const {
  if (!socket_.is_open())
    return session_stage::closed;
  if (answering_)
    return session_stage::busy;
  if (!has_asked_ || refused_)
    return session_stage::silent;
  return leaving_ ? session_stage::leaving : session_stage::idle;
}

// --- receiving ---

void http_session::begin_request() {
  auto& bounds = server_.options();
  request_.emplace(bounds.header_bytes_max, bounds.body_bytes_max, remote_ip_);
  page_origin_ = {};
  has_part_ = false;
  waits_since_ = steady_tick();
  deadline_ = waits_since_ + bounds.read_timeout;
}

std::size_t http_session::on_ready(readiness what, std::span<char> space) {
  socket_.note(what);
  if (what.ending)
    client_has_left_ = true;
  if (what.writable && unsent_)
    send_rest();
  return goes_on_later_ ? 0 : read(space);
}

std::size_t http_session::read(std::span<char> space) {
  if (!may_read())
    return 0;
  boost::system::error_code failed;
  auto size = socket_.read(space.first(std::min(space.size(), read_bytes)), failed);
  if (would_block(failed))
    return 0;
  if (failed || size == 0)
    do_close(); // nobody would receive the response to an incomplete request
  return size;
}

void http_session::on_read(std::string_view bytes) {
  if (!socket_.is_open())
    return; // closed since it was read, to make room for another connection
  if (refused_)
    discard(bytes.size());
  else if (socket_.has_failed())
    end_tls();
  else
    take(bytes);
  if (may_read())
    resume_later();
}

void http_session::resume_later() {
  if (!std::exchange(goes_on_later_, true))
    boost::asio::post(thread_.io, [self = shared_from_this()] { self->resume(); });
}

void http_session::resume() {
  goes_on_later_ = false;
  if (!unread_.empty() && !answering_ && socket_.is_open())
    take({});
  auto space = thread_.sockets.space();
  if (auto size = read(space))
    on_read({space.data(), size});
}

void http_session::take(std::string_view bytes) {
  if (unread_.empty())
    return parse(bytes);
  constexpr std::string_view head_end = "\r\n\r\n";
  auto searched = unread_.size() - std::min(unread_.size(), head_end.size());
  unread_ += bytes;
  // Parsing a long head after each of its pieces would take quadratic time.
  bool is_long_part = has_part_ && !request_->has_head() && unread_.size() > free_request_bytes
                      && unread_.size() <= server_.options().header_bytes_max;
  if (is_long_part && unread_.find(head_end, searched) == unread_.npos)
    return hold_or_refuse();
  auto all = std::exchange(unread_, {});
  parse(all);
}

void http_session::parse(std::string_view bytes) {
  if (is_remote_)
    return refuse(text_error(503, only_own_machine_text()));
  unsigned refused = 0;
  bytes.remove_prefix(request_->take(bytes, refused));
  // All bytes that the reader can't use yet belong to a head.
  if (!refused && !request_->is_done() && bytes.size() > server_.options().header_bytes_max)
    refused = 431;
  if (refused)
    return refuse(container_error(refused, reason_phrase(refused), ""));
  unread_ = bytes;
  if (request_->is_done())
    return handle();
  if (!std::exchange(has_part_, true))
    waits_since_ = steady_tick();
  hold_or_refuse();
  if (!refused_ && request_->wants_to_go_on()) {
    constexpr std::string_view go_on = "HTTP/1.1 100 Continue\r\n\r\n";
    boost::system::error_code ignored;
    if (socket_.write(go_on, ignored) < go_on.size())
      do_close(); // it has not read its last responses, and the next one can't follow a part
  }
}

void http_session::handle() {
  keep_alive_ = request_->keep_alive();
  answering_ = true;
  has_asked_ = true;
  deadline_.reset();
  route_path = {};
  began_ = std::chrono::steady_clock::now();
  auto& request = request_->request();
  page_origin_ = allowed_origin_of(request, server_.options().allowed_origins);
  held_.reset(); // a handler that keeps a copy of the request reserves it again
  auto answer = server_.routes().handle(request, shared_from_this());
  drop_request(); // the client may read the response slowly
  if (answer)
    answers_->post_here({shared_from_this(), std::move(*answer)});
}

void http_session::hold_or_refuse() {
  if (unread_.size() + request_->held_length() <= free_request_bytes)
    return;
  auto size = unread_.capacity() + request_->held_bytes();
  if (!held_)
    held_ = std::make_unique<address_budget::share>();
  if (size > held_->size() && !server_.routes().bodies().resize(*held_, remote_ip_, size))
    refuse(container_error(503, "too many incomplete requests", ""));
}

void http_session::drop_request() {
  request_->drop_texts();
  held_.reset();
}

void http_session::refuse(reply answer) {
  drop_request();
  keep_alive_ = false;
  answering_ = true;
  refused_ = true;
  unread_.clear();
  answers_->post_here({shared_from_this(), std::move(answer)});
}

void http_session::end_tls() {
  server_.log_fault(remote_ip_, socket_.problem());
  finish();
}

void http_session::discard(std::size_t bytes) {
  discarded_ += bytes;
  if (discarded_ > discarded_bytes_max)
    do_close();
}

// --- sending ---

void http_session::post(reply&& answer) { answers_->post({shared_from_this(), std::move(answer)}); }

void http_session::run_there(std::function<void()> task) {
  boost::asio::post(thread_.io, std::move(task));
}

void http_session::deliver(reply&& answer) {
  if (!socket_.is_open())
    return;
  auto& budget = server_.routes().answers();
  address_budget::amount memory = answer.body_size();
  if (auto* part = answer.long_part)
    memory = {answer.body_size() - part->text.size(), part->text};
  address_budget::share share;
  if (answer.body_size() >= long_answer_bytes) {
    share = budget.take(remote_ip_, memory);
    if (!share)
      answer = container_error(503, "too many unsent responses", "");
  }
  auto took = std::chrono::steady_clock::now() - began_;
  if (auto* times = server_.routes().times(); times && !refused_)
    times->http.add(route_path, http_result(request_->method(), answer.status), took,
                    steady_tick());
  if (auto request = std::move(logged))
    server_.routes().requests()->add(*request, answer.status, answer.content_length(), took);
  if (!page_origin_.empty())
    answer.more_headers += readable_by(page_origin_);
  keep_alive_ = keep_alive_ && !leaving_ && !answer.close;
  outgoing_response response(std::move(answer),
                             {.in_http10 = request_->speaks_http10(),
                              .keep_alive = keep_alive_,
                              .without_body = request_->method() == http_method::head});
  if (response.unread_body()) {
    unsent_ = std::make_unique<unsent>(unsent{std::move(response), {}});
    set_deadline(server_.options().write_timeout);
    return send_rest();
  }
  if (!response.send(socket_))
    return do_close();
  if (response.unsent_bytes() == 0)
    return on_sent();
  if (!share)
    share = budget.take(remote_ip_, memory.shared.id ? memory : response.unsent_bytes());
  if (!share)
    return do_close(); // an error can't follow a part of another response
  unsent_ = std::make_unique<unsent>(unsent{std::move(response), std::move(share)});
  set_deadline(server_.options().write_timeout);
}

void http_session::send_rest() {
  auto& response = unsent_->response;
  if (response.unsent_bytes() == 0)
    return; // the next part is being read
  if (!response.send(socket_))
    return do_close();
  if (response.unsent_bytes() != 0)
    return;
  if (!response.unread_body())
    return on_sent();
  deadline_.reset();
  response.unread_body()->read([self = shared_from_this()](std::string part) {
    self->run_there([self, next = std::move(part)]() mutable { self->send_part(std::move(next)); });
  });
}

void http_session::send_part(std::string part) {
  if (!socket_.is_open() || !unsent_->response.continue_with(std::move(part)))
    return do_close();
  set_deadline(server_.options().write_timeout);
  send_rest();
}

void http_session::on_sent() {
  answering_ = false;
  unsent_.reset();
  if (refused_ || (!keep_alive_ && has_unread_data()))
    finish();
  else if (!keep_alive_)
    return do_close();
  else
    begin_request();
  // Other connections come first if the client has already sent its next request.
  if (socket_.may_read() || !unread_.empty())
    resume_later();
}

void http_session::finish() {
  // Closing a socket with unread data resets the connection, and the client may lose the response.
  refused_ = true;
  unread_.clear();
  socket_.shutdown_send();
  set_deadline(discarding_patience);
}

void http_session::turn_away(std::string_view response) {
  boost::system::error_code ignored;
  socket_.write(response, ignored);
  do_close();
}

void http_session::do_close() {
  socket_.shutdown_send();
  socket_.close();
}

void http_session::stop(bool awaits_request) {
  leave();
  bool is_awaited = awaits_request && (!has_asked_ || has_part_);
  if (!answering_ && !has_unread_data() && !is_awaited)
    do_close();
}

} // namespace nacre
