#include "http/server/server.hpp"

#include <thread>

#include <boost/asio/dispatch.hpp>
#include <boost/asio/post.hpp>

#include "actors/access/remote_callers.hpp"
#include "http/server/http_date.hpp"
#include "http/server/make_room.hpp"
#include "http/server/outgoing_response.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace net = boost::asio;
using namespace std::chrono_literals;

namespace {

/// How late a slow client may be noticed.
constexpr auto deadline_interval = 1s;

/// For clients that have just connected when the server stops. Some SDKs try another server after a
/// refused connection or a 503, but not after a reset.
constexpr auto first_request_patience = 1s;

listen_options port_of(const http_options& options, node_context& node) {
  return {options.address, options.port, options.connections_max,
          options.connections_per_address_max, remote_caller_report_of(node)};
}

/// The response to a connection that is refused before its first request was read.
std::string refusal_of(std::string_view why) {
  return std::string("HTTP/1.1 503 Service Unavailable\r\n")
    .append(date_header())
    .append(no_sniffing)
    .append("Content-Type: ")
    .append(text_plain)
    .append("\r\nContent-Length: ")
    .append(std::to_string(why.size()))
    .append("\r\nConnection: close\r\n\r\n")
    .append(why);
}

void deliver(std::vector<pending_reply>& replies) {
  for (auto& x : replies)
    x.session->deliver(std::move(x.answer));
}

} // namespace

http_server::worker::worker(io_thread& of)
  : thread(of),
    answers(std::make_shared<inbox<pending_reply>>(of, deliver)),
    deadline_timer(of.io) {}

http_server::http_server(io_threads& threads, const http_options& opts, router routes)
  : threads_(threads),
    options_(opts),
    routes_(std::move(routes)),
    tls_(threads.front(), tls_settings_of(opts), server_tls,
         &routes_.connections().http_certificate),
    workers_([&] {
      std::vector<std::unique_ptr<worker>> workers;
      for (std::size_t i = 0; i < threads.size(); ++i)
        workers.push_back(std::make_unique<worker>(threads.at(i)));
      return workers;
    }()),
    listener_(std::make_shared<tcp_listener>(threads, port_of(opts, routes_.context()), *this)) {}

http_server::~http_server() {
  stop(0ms);
  // Actors may still answer sessions that have ended.
  threads_.on_each([this](std::size_t i) { workers_[i]->answers->close(); });
}

void http_server::start() {
  listener_->start();
  threads_.on_front([this] { tls_.start(); });
}

void http_server::watch_deadlines(worker& x) {
  x.deadline_timer.expires_after(deadline_interval);
  x.deadline_timer.async_wait([this, &x](boost::system::error_code cancelled) {
    if (cancelled || stopping_)
      return;
    auto now = steady_now();
    std::erase_if(x.sessions, [now](const std::weak_ptr<http_session>& weak) {
      auto session = weak.lock();
      if (session)
        session->check_deadline(now);
      return !session;
    });
    if (!x.sessions.empty())
      watch_deadlines(x);
  });
}

tls_socket http_server::with_tls(stream_socket socket) const {
  return {std::move(socket), tls_.get(), options_.tls_compatibility};
}

void http_server::log_fault(const std::string& address, std::string_view fault) {
  if (faults_.admit(address, fault, steady_now()))
    logs::api.warn("http-connection-aborted from {}: {}", address, fault);
}

void http_server::take(std::size_t thread, stream_socket socket, connection_place place,
                       bool at_limit) {
  add_session(thread, std::move(socket), std::move(place), at_limit, false);
}

/// A session waits for the request and speaks TLS. A browser would miss an earlier answer.
void http_server::refuse_remote(std::size_t thread, stream_socket socket, connection_place place) {
  add_session(thread, std::move(socket), std::move(place), false, true);
}

void http_server::add_session(std::size_t thread, stream_socket socket, connection_place place,
                              bool at_limit, bool is_refused) {
  auto& owner = *workers_[thread];
  auto session = std::make_shared<http_session>(with_tls(std::move(socket)), std::move(place),
                                                *this, owner.thread, owner.answers);
  if (is_refused)
    session->refuse_as_remote();
  net::dispatch(owner.thread.io, [this, &owner, session, at_limit] {
    if (stopping_)
      session->leave();
    if (at_limit && !make_room(owner.sessions, false)) {
      auto why = "HTTP connection limit reached (" + std::to_string(options_.connections_max) + ')';
      routes_.connections().refused.http.add(steady_now(), why);
      return session->turn_away(refusal_of(why));
    }
    owner.sessions.push_back(session);
    if (owner.sessions.size() == 1 && !stopping_)
      watch_deadlines(owner);
    session->run();
  });
}

void http_server::on_descriptors_exhausted(const std::string& why) {
  if (!routes_.connections().descriptors_scarce.exchange(true))
    logs::api.warn("accept-failed: {}; closing idle connections until descriptors are free", why);
  for (auto& x : workers_)
    net::post(x->thread.io, [&x = *x] { make_room(x.sessions, true); });
}

void http_server::on_descriptors_available() { routes_.connections().descriptors_scarce = false; }

void http_server::refuse(stream_socket socket, const std::string& address) {
  auto why = "HTTP connection limit per address reached ("
             + std::to_string(options_.connections_per_address_max) + ')';
  routes_.connections().refused.http_per_address.add(steady_now(), why + " by " + address);
  // A client with TLS could not read the reason, and only sees that the connection is closed.
  auto refused = with_tls(std::move(socket));
  boost::system::error_code ignored;
  refused.write(refusal_of(why), ignored);
  refused.shutdown_send();
}

void http_server::stop(milliseconds grace) {
  if (stopping_.exchange(true))
    return;
  listener_->stop();
  auto began = std::chrono::steady_clock::now();
  auto stop_sessions = [&](bool awaits_requests, milliseconds until) {
    for (auto& x : workers_)
      net::post(x->thread.io, [&x = *x, awaits_requests] {
        for (auto& weak : x.sessions)
          if (auto session = weak.lock())
            session->stop(awaits_requests);
      });
    while (connections() > 0 && std::chrono::steady_clock::now() < began + until)
      std::this_thread::sleep_for(2ms);
  };
  stop_sessions(true, std::min<milliseconds>(grace, first_request_patience));
  stop_sessions(false, grace);
  threads_.end_on_each(
    [this](std::size_t i) {
      if (i == 0)
        tls_.stop();
      return end_all(*workers_[i]);
    },
    1s);
}

bool http_server::end_all(worker& x) {
  x.deadline_timer.cancel();
  bool found = false;
  for (auto& weak : x.sessions)
    if (auto session = weak.lock()) {
      session->end();
      found = true;
    }
  return found;
}

} // namespace nacre
