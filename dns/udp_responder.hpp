#pragma once

#include <atomic>
#include <thread>

#include <boost/asio/ip/udp.hpp>

#include "actors/node_context.hpp"

namespace nacre {

/// Answers the queries of one UDP socket, on a thread of its own.
class udp_responder {
public:
  /// @throws boost::system::system_error if the socket can't be opened
  udp_responder(const boost::asio::ip::udp::endpoint& where, node_context_ptr context);
  ~udp_responder();

private:
  void run();

  const node_context_ptr context_;
  const int socket_;
  std::atomic<bool> is_stopping_{false};
  std::thread thread_;
};

} // namespace nacre
