#pragma once

#include <list>
#include <memory>
#include <vector>

#include "dns/tcp_session.hpp"
#include "dns/udp_responder.hpp"
#include "net/tcp_listener.hpp"

namespace nacre {

/// The DNS port, over UDP and TCP. The main thread creates and destroys it.
class dns_server final : public connection_handler {
public:
  /// @param threads must run until this object is destroyed
  dns_server(io_threads& threads, node_context_ptr context);
  ~dns_server() override;

  /// @throws std::runtime_error if the port can't be opened
  void start();

private:
  void take(std::size_t thread, stream_socket socket, connection_place place,
            bool at_limit) override;
  void refuse(stream_socket socket, const std::string& address) override;
  void on_descriptors_exhausted(const std::string&) override {}
  void on_descriptors_available() override {}

  void listen_to_udp();

  io_threads& threads_;
  const node_context_ptr context_;
  const std::shared_ptr<tcp_listener> listener_;
  std::list<udp_responder> udp_;
  /// For each I/O thread, which alone uses them.
  std::vector<std::vector<std::weak_ptr<dns_tcp_session>>> sessions_;
};

} // namespace nacre
