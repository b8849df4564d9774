#include "dns/udp_responder.hpp"

#include <array>
#include <cstring>
#include <random>

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/v6_only.hpp>

#include "config/thread_name.hpp"
#include "dns/zone.hpp"
#include "protocol/discovery/dns_message.hpp"

namespace nacre {

using boost::asio::ip::udp;

namespace {

int open_udp_socket(const udp::endpoint& where) {
  constexpr int receive_buffer_bytes = 1024 * 1024; // nginx asks for all targets of a list at once
  boost::asio::io_context io(1);
  udp::socket socket(io, where.protocol());
  bool is_v6 = where.address().is_v6();
  if (is_v6)
    socket.set_option(boost::asio::ip::v6_only(true));
  socket.set_option(udp::socket::receive_buffer_size(receive_buffer_bytes));
  socket.bind(where);
  const int on = 1;
  if (where.address().is_unspecified()
      && ::setsockopt(socket.native_handle(), is_v6 ? IPPROTO_IPV6 : IPPROTO_IP,
                      is_v6 ? IPV6_RECVPKTINFO : IP_PKTINFO, &on, sizeof on)
           != 0)
    throw boost::system::system_error(errno, boost::system::system_category());
  return socket.release();
}

ip_address bytes_of(const boost::asio::ip::address& x) {
  using namespace boost::asio::ip;
  return (x.is_v4() ? make_address_v6(v4_mapped, x.to_v4()) : x.to_v6()).to_bytes();
}

/// Clients ignore a response from another address than the one that they have asked. The received
/// message contains that address. This lets the routes choose the interface.
void keep_only_own_address(msghdr& message) {
  auto* control = CMSG_FIRSTHDR(&message);
  if (!control || control->cmsg_level != IPPROTO_IP)
    return;
  in_pktinfo info{};
  std::memcpy(&info, CMSG_DATA(control), sizeof info);
  info.ipi_ifindex = 0;
  std::memcpy(CMSG_DATA(control), &info, sizeof info);
}

} // namespace

udp_responder::udp_responder(const udp::endpoint& where, node_context_ptr context)
  : context_(std::move(context)), socket_(open_udp_socket(where)), thread_([this] { run(); }) {}

udp_responder::~udp_responder() {
  is_stopping_ = true;
  ::shutdown(socket_, SHUT_RD); // wakes the thread
  thread_.join();
  ::close(socket_);
}

void udp_responder::run() {
  name_thread("nacre-dns");
  std::minstd_rand random(std::random_device{}());
  std::array<char, dns_udp_bytes_max> query{};
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(in6_pktinfo))> control{};
  std::string response;
  while (!is_stopping_) {
    udp::endpoint from;
    iovec data{query.data(), query.size()};
    msghdr message{};
    message.msg_name = from.data();
    message.msg_namelen = static_cast<socklen_t>(from.capacity());
    message.msg_iov = &data;
    message.msg_iovlen = 1;
    message.msg_control = control.data();
    message.msg_controllen = control.size();
    auto size = ::recvmsg(socket_, &message, 0);
    if (size <= 0)
      continue;
    dns_client client{bytes_of(from.address()), false, static_cast<std::uint32_t>(random())};
    if (!answer_dns_query(*context_, {query.data(), static_cast<std::size_t>(size)}, client,
                          response))
      continue;
    data = {response.data(), response.size()};
    keep_only_own_address(message);
    ::sendmsg(socket_, &message, MSG_DONTWAIT); // if it is lost, the client asks again
  }
}

} // namespace nacre
