#include "dns/tcp_session.hpp"

#include <array>

#include <boost/asio/post.hpp>

namespace nacre {

namespace {

/// Each message follows its length.
constexpr std::size_t length_bytes = 2;

std::size_t length_in(std::string_view bytes) {
  return std::size_t{static_cast<std::uint8_t>(bytes[0])} << 8
         | static_cast<std::uint8_t>(bytes[1]);
}

} // namespace

dns_tcp_session::dns_tcp_session(io_thread& thread, node_context_ptr context, stream_socket socket,
                                 connection_place place)
  : thread_(thread),
    context_(std::move(context)),
    socket_(std::move(socket)),
    place_(std::move(place)),
    timeout_(thread.io) {
  client_.address = peer_ip_address(place_.address());
  client_.uses_tcp = true;
  ++context_->discovery.dns.connections;
}

dns_tcp_session::~dns_tcp_session() { --context_->discovery.dns.connections; }

void dns_tcp_session::start() {
  if (socket_.watch(thread_.sockets, shared_from_this()))
    restart_timeout();
}

void dns_tcp_session::close() {
  auto self = shared_from_this(); // the socket may hold the last reference
  socket_.close();
}

void dns_tcp_session::restart_timeout() {
  timeout_.expires_after(context_->options.dns.idle_timeout);
  timeout_.async_wait([weak = weak_from_this()](boost::system::error_code restarted) {
    if (auto self = weak.lock(); self && !restarted)
      self->close();
  });
}

std::size_t dns_tcp_session::on_ready(readiness what, std::span<char>) {
  socket_.note(what);
  if (!has_yielded_)
    proceed();
  return 0;
}

void dns_tcp_session::proceed() {
  constexpr int steps_max = 8; // then other connections get their turn
  auto self = shared_from_this();
  has_yielded_ = false;
  for (int step = 0; step < steps_max; ++step)
    if (!socket_.is_open() || !take_step())
      return;
  has_yielded_ = true;
  boost::asio::post(thread_.io, [self] { self->proceed(); });
}

bool dns_tcp_session::take_step() {
  if (!unsent_.empty())
    return send();
  return has_query() ? answer() : receive();
}

bool dns_tcp_session::has_query() const {
  return received_.size() >= length_bytes
         && received_.size() >= length_bytes + length_in(received_);
}

bool dns_tcp_session::receive() {
  if (!socket_.may_read())
    return false;
  std::array<char, 2'048> space{};
  boost::system::error_code failed;
  auto size = socket_.read(space, failed);
  if (size == 0 && !would_block(failed))
    close();
  received_.append(space.data(), size);
  return size > 0;
}

bool dns_tcp_session::answer() {
  auto query = std::string_view(received_).substr(length_bytes, length_in(received_));
  client_.random = static_cast<std::uint32_t>(random_());
  if (!answer_dns_query(*context_, query, client_, unsent_)) {
    close();
    return false;
  }
  unsent_.insert(0, {static_cast<char>(unsent_.size() >> 8), static_cast<char>(unsent_.size())});
  received_.erase(0, length_bytes + query.size());
  restart_timeout();
  return true;
}

bool dns_tcp_session::send() {
  boost::system::error_code failed;
  unsent_.erase(0, socket_.write(unsent_, failed));
  if (failed && !would_block(failed))
    close();
  return !failed;
}

} // namespace nacre
