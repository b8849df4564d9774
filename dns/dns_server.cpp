#include "dns/dns_server.hpp"

#include <stdexcept>

#include <boost/asio/dispatch.hpp>

#include "protocol/text/text.hpp"

namespace nacre {

namespace {

listen_options dns_listen_options(const dns_options& opts) {
  return {opts.address, opts.port, opts.connections_max, (opts.connections_max + 1) / 2};
}

} // namespace

dns_server::dns_server(io_threads& threads, node_context_ptr context)
  : threads_(threads),
    context_(std::move(context)),
    listener_(
      std::make_shared<tcp_listener>(threads, dns_listen_options(context_->options.dns), *this)),
    sessions_(threads.size()) {}

dns_server::~dns_server() {
  listener_->stop();
  threads_.on_each([this](std::size_t i) {
    for (auto& x : sessions_[i])
      if (auto session = x.lock())
        session->close();
  });
}

void dns_server::start() {
  listener_->start();
  try {
    listen_to_udp();
  } catch (const boost::system::system_error& failed) {
    throw std::runtime_error("can't listen on UDP "
                             + join_host_port(context_->options.dns.address, listener_->port())
                             + ": " + failed.code().message());
  }
}

void dns_server::listen_to_udp() {
  using boost::asio::ip::udp;
  auto& address = context_->options.dns.address;
  auto port = listener_->port();
  if (address != "::") {
    udp_.emplace_back(udp::endpoint(boost::asio::ip::make_address(address), port), context_);
    return;
  }
  udp_.emplace_back(udp::endpoint(udp::v4(), port), context_);
  if (listener_->has_both_families())
    udp_.emplace_back(udp::endpoint(udp::v6(), port), context_);
}

void dns_server::take(std::size_t thread, stream_socket socket, connection_place place,
                      bool at_limit) {
  if (at_limit)
    return refuse(std::move(socket), place.address());
  auto session = std::make_shared<dns_tcp_session>(threads_.at(thread), context_, std::move(socket),
                                                   std::move(place));
  boost::asio::dispatch(threads_.at(thread).io, [&all = sessions_[thread], session] {
    std::erase_if(all, [](auto& x) { return x.expired(); });
    all.push_back(session);
    session->start();
  });
}

void dns_server::refuse(stream_socket socket, const std::string& address) {
  context_->discovery.dns.refused.add(
    context_->clock.steady(),
    "DNS connection limit reached (nacre.dns.connections-max), last from " + address);
  socket.close();
}

} // namespace nacre
