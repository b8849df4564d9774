#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <string_view>

#include <boost/asio/steady_timer.hpp>

#include "actors/cluster/peer_network.hpp"
#include "grpc/link/link_frames.hpp"
#include "grpc/link/link_protocol.hpp"
#include "grpc/link/peer_proof.hpp"
#include "net/http2_connection.hpp"
#include "protocol/log_limiter.hpp"

namespace nacre {

class accepted_link;
using accepted_link_ptr = std::shared_ptr<accepted_link>;

/// Why this node refuses or closes a link.
struct link_refusal {
  status_code code;
  const char* text;
  link_refusal_kind kind = link_refusal_kind::settings;
};

/// Settings and list of all links that this node has accepted. Any thread.
class link_acceptor {
public:
  link_acceptor(cluster_identity identity, std::string self, link_handlers handlers,
                const link_limits& limits);

  const cluster_identity identity;
  /// `host:port` of this node.
  const std::string self;
  const link_handlers handlers;
  const link_limits limits;
  log_limiter refusals;

  /// Adds a new link, which has not proved its identity yet.
  /// @returns null, or why the link is refused
  const link_refusal* admit(const accepted_link_ptr& link, const std::string& ip);

  /// `link` has proved that it comes from the node at `address`.
  /// @returns the previous link from that node, or null
  accepted_link_ptr install(const std::string& address, const accepted_link_ptr& link,
                            const std::string& ip);

  /// An admitted link has closed. @param address empty if the link never proved its identity
  void remove(const accepted_link_ptr& link, const std::string& address, const std::string& ip);

  /// Closes all links, and refuses new ones.
  void stop();

private:
  /// Decreases the number of unproved links from `ip`. Needs the lock.
  void count_proved(const std::string& ip);

  std::mutex lock_;
  std::set<accepted_link_ptr> links_;
  std::map<std::string, accepted_link_ptr> proved_;
  std::size_t unproved_ = 0;
  std::map<std::string, std::size_t> unproved_by_ip_;
  bool stopped_ = false;
};

/// The accepting side of a link. Used only on the thread of its connection, except where stated
/// otherwise.
class accepted_link final : public http2_call, public posted {
public:
  accepted_link(std::shared_ptr<link_acceptor> desk, const http2_connection& connection);

  /// Any thread.
  void close(const link_refusal& why);

  /// Sends a frame to the dialer. Any thread. @returns false if the frame is dropped
  bool send_frame(std::string frame);
  bool is_open() const { return frames_.is_open(); }

  /// Whether the dialer has proved that it belongs to this cluster, and the link is still open.
  bool is_proved() const { return phase_ == phase::proved && !left_; }

private:
  enum class phase : std::uint8_t { greeting, proving, proved };

  void on_begin() override;
  void on_message(std::string_view bytes) override;
  void on_half_close() override;
  void on_sent(const outgoing_message& message) override { frames_.on_sent(message); }
  void on_end(const call_status& status) override;
  void on_posted() override;

  accepted_link_ptr self();
  // These four return null, or why the link has to close.
  const link_refusal* on_payload(wire::Payload& message);
  const link_refusal* on_hello(const wire::Payload& message);
  const link_refusal* on_proof(const wire::Payload& message);
  const link_refusal* on_part(wire::Payload& message);
  /// Closes the link and logs the reason, unless the same was logged recently.
  /// @param claimed the address that the dialer gave, without proof
  void refuse(const link_refusal& why, std::string_view claimed);
  void end(const link_refusal& why);
  /// Stops timer and sending, and removes the link from `desk_`. Does nothing if called again.
  void leave();

  const std::shared_ptr<link_acceptor> desk_;
  const std::shared_ptr<http2_inbox> inbox_;
  const std::string ip_;
  /// The dialer's certificate if it is valid only for servers. Otherwise null.
  const std::shared_ptr<X509> server_certificate_;
  /// Null without TLS.
  certificate_state* const own_certificate_;
  boost::asio::steady_timer handshake_timer_;
  link_handshake said_;
  peer_info peer_;
  /// The one of the cluster's two secrets that the dialer uses.
  const std::string* secret_ = nullptr;
  frame_sender frames_;
  frame_reader received_;
  phase phase_ = phase::greeting;
  bool admitted_ = false;
  bool left_ = false;
  /// Set by `close`, which may run on another thread.
  std::atomic<const link_refusal*> closing_{nullptr};
};

} // namespace nacre
