#include "net/tcp_listener.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <stdexcept>

#include <sys/socket.h>

#include <boost/asio/ip/v6_only.hpp>

#include "net/own_address.hpp"
#include "net/plain_address.hpp"

namespace nacre {

namespace net = boost::asio;
using tcp = net::ip::tcp;
using namespace std::chrono_literals;
using std::chrono::milliseconds;

namespace {

/// Maximum number of connections accepted in one batch, so that other events don't wait.
constexpr int accepted_max = 32;

constexpr int backlog = 4096;

} // namespace

accept_failure accept_failure_of(int error) {
  switch (error) {
    case EAGAIN:
      return accept_failure::none_pending;
    case ECONNABORTED:
    case EINTR:
      return accept_failure::connection_lost;
    case EMFILE:
    case ENFILE:
      return accept_failure::no_descriptors;
    case EINVAL:
      return accept_failure::paused;
    default:
      return accept_failure::try_later;
  }
}

tcp_listener::tcp_listener(io_threads& threads, listen_options options, connection_handler& handler)
  : threads_(threads),
    options_(std::move(options)),
    handler_(handler),
    places_(std::make_shared<connection_places>(options_.connections_per_address_max)) {}

void tcp_listener::start() {
  if (auto failed = listen_as_configured())
    throw std::runtime_error(listen_failure(failed));
  for (auto& x : entrances_)
    wait(*x);
}

/// A socket that is shut down stays bound, and can listen again.
std::string tcp_listener::set_paused(bool is_paused) {
  std::lock_guard guard(lock_);
  if (stopped_)
    return {};
  for (auto& x : entrances_)
    if (is_paused)
      ::shutdown(x->acceptor.native_handle(), SHUT_RD);
    else if (::listen(x->acceptor.native_handle(), backlog) != 0)
      return listen_failure({errno, boost::system::system_category()});
  return {};
}

std::string tcp_listener::listen_failure(boost::system::error_code why) const {
  auto text = "can't listen on " + (options_.address.empty() ? "port " : options_.address + ':')
              + std::to_string(options_.port) + ": " + why.message();
  if (why == boost::asio::error::address_in_use)
    text += ". Stop the process that uses it, or choose another port";
  return text;
}

void tcp_listener::stop() {
  if (std::lock_guard guard(lock_); stopped_.exchange(true))
    return;
  threads_.on_front([this] {
    boost::system::error_code ec;
    for (auto& x : entrances_) {
      // Closing resets the connections that the kernel has already accepted.
      for (int turn = 0; turn < backlog && !is_full() && accept(*x) == 0; ++turn) {
      }
      x->acceptor.close(ec);
      x->pause.cancel();
    }
  });
}

boost::system::error_code tcp_listener::listen_as_configured() {
  port_ = options_.port;
  bool on_both = options_.address.empty() || options_.address == "::";
  if (!on_both)
    return listen({net::ip::make_address(options_.address), port_});
  if (auto failed = listen({tcp::v4(), port_}))
    return failed;
  auto failed = listen({tcp::v6(), port_});
  // The kernel has no IPv6, or it is disabled.
  if (failed == net::error::address_family_not_supported
      || failed == boost::system::errc::address_not_available)
    return {};
  return failed;
}

boost::system::error_code tcp_listener::listen(const tcp::endpoint& endpoint) {
  auto x = std::make_unique<entrance>(threads_.front());
  auto& acceptor = x->acceptor;
  boost::system::error_code ec;
  acceptor.open(endpoint.protocol(), ec);
  if (!ec)
    acceptor.set_option(net::socket_base::reuse_address(true), ec);
  if (!ec)
    acceptor.set_option(tcp::no_delay(true), ec); // connections inherit it
  if (!ec && endpoint.protocol() == tcp::v6())
    acceptor.set_option(net::ip::v6_only(true), ec);
  if (!ec)
    acceptor.bind(endpoint, ec);
  if (!ec)
    acceptor.listen(backlog, ec);
  if (!ec)
    acceptor.native_non_blocking(true, ec);
  if (ec)
    return ec;
  port_ = acceptor.local_endpoint().port();
  entrances_.push_back(std::move(x));
  return {};
}

void tcp_listener::wait(entrance& at) {
  at.acceptor.async_wait(tcp::acceptor::wait_read,
                         [self = shared_from_this(), &at](boost::system::error_code ended) {
                           if (!ended && !self->stopped_)
                             self->on_waiting(at);
                         });
}

void tcp_listener::on_waiting(entrance& at) {
  for (int turn = 0; turn < accepted_max; ++turn) {
    if (is_full())
      return continue_after(at, 1ms);
    auto error = accept(at);
    if (error == 0)
      continue;
    switch (accept_failure_of(error)) {
      case accept_failure::none_pending:
        handler_.on_descriptors_available(); // the kernel reports their lack first
        return wait(at);
      case accept_failure::connection_lost:
        break;
      case accept_failure::no_descriptors:
        handler_.on_descriptors_exhausted(std::strerror(error));
        return continue_after(at, 100ms);
      case accept_failure::paused:
        return continue_after(at, 100ms);
      case accept_failure::try_later:
        return continue_after(at, 1ms); // not immediately: some errors persist
    }
  }
  wait(at);
}

int tcp_listener::accept(entrance& at) {
  tcp::endpoint from;
  auto size = static_cast<socklen_t>(from.capacity());
  stream_socket socket(
    ::accept4(at.acceptor.native_handle(), from.data(), &size, SOCK_NONBLOCK | SOCK_CLOEXEC));
  if (!socket.is_open())
    return errno;
  from.resize(size);
  handler_.on_descriptors_available();
  take(std::move(socket), from);
  return 0;
}

void tcp_listener::take(stream_socket socket, const tcp::endpoint& from) {
  bool at_limit = connections() >= options_.connections_max;
  auto address = plain_address(from.address()).to_string();
  // Calls to a secondary address come from the primary one. Listing all addresses is slow.
  bool is_refused = options_.on_remote && !from.address().is_loopback()
                    && address != socket.local_ip()
                    && !std::ranges::contains(system_addresses().own, address);
  if (is_refused)
    options_.on_remote(address);
  auto place = places_->take(address, from.port());
  auto thread = next_thread_++ % threads_.size();
  if (!place)
    handler_.refuse(std::move(socket), address);
  else if (!is_refused)
    handler_.take(thread, std::move(socket), std::move(*place), at_limit);
  else if (!at_limit) // it must not displace a caller on this machine
    handler_.refuse_remote(thread, std::move(socket), std::move(*place));
}

bool tcp_listener::is_full() const {
  // Each connection above the limit makes another one close, on that connection's thread.
  auto max = options_.connections_max;
  return connections() > max + max / 8;
}

void tcp_listener::continue_after(entrance& at, milliseconds pause) {
  at.pause.expires_after(pause);
  at.pause.async_wait([self = shared_from_this(), &at](boost::system::error_code cancelled) {
    if (!cancelled && !self->stopped_)
      self->on_waiting(at);
  });
}

} // namespace nacre
