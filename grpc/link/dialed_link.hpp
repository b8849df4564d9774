#pragma once

#include <memory>
#include <mutex>
#include <string>

#include <boost/asio/steady_timer.hpp>

#include "actors/cluster/peer_network.hpp"
#include "grpc/link/link_frames.hpp"
#include "grpc/link/link_protocol.hpp"
#include "grpc/link/peer_proof.hpp"
#include "net/http2_connection.hpp"
#include "net/tls/watched_tls.hpp"

namespace nacre {

/// Settings of all links that this node dials.
struct dial_settings {
  cluster_identity identity;
  /// `host:port` of this node.
  std::string self;
  link_limits limits;
  /// The settings of TLS, which must outlive the links.
  const watched_tls& tls;
  /// Identifies this run of the node.
  std::uint64_t run_id = 0;
};

/// The dialing side of a link. The public functions may be called on any thread. Everything else
/// happens on the link's I/O thread.
class dialed_link final : public http2_call, public posted {
public:
  /// @param worker must exist until `on_done` is called
  /// @param on_done called once after the link has closed and the listener was notified
  dialed_link(std::shared_ptr<const dial_settings> settings, http2_worker& worker,
              std::string address, std::shared_ptr<peer_listener> listener,
              std::function<void(const dialed_link&)> on_done);

  /// Starts to connect. Must be called before all other functions.
  void start() { inbox_->post(self()); }

  /// @returns false if the frame is dropped
  bool send_frame(std::string frame);
  bool is_open() const { return frames_.is_open(); }

  /// Closes the link. @param why the reason for the listener
  void end(std::string why, link_end how = link_end::closed);

private:
  class user;

  void on_posted() override;
  void on_message(std::string_view bytes) override;
  void on_half_close() override {}
  void on_sent(const outgoing_message& message) override;
  void on_end(const call_status& status) override;

  std::shared_ptr<dialed_link> self();
  void connect();
  void limit_handshake();
  void say_hello();
  void on_part(wire::Payload& message);
  /// Whether the node with this name can be the one that was dialled.
  bool is_expected(const std::string& name) const;
  void on_challenge(const wire::Payload& message);
  void on_welcome();
  void on_late();
  /// The connection has closed, or could not be opened.
  /// @param cause `closed` unless the connection itself shows another
  void on_closed(link_end cause, const std::string& why);

  const std::shared_ptr<const dial_settings> settings_;
  http2_worker& worker_;
  const std::shared_ptr<http2_inbox> inbox_;
  std::shared_ptr<peer_listener> listener_;
  std::function<void(const dialed_link&)> on_done_;
  frame_sender frames_;
  frame_reader received_;
  /// Limits the time for the handshake. Released when the link closes, because its thread may stop
  /// after that.
  std::unique_ptr<boost::asio::steady_timer> handshake_timer_;
  std::shared_ptr<http2_connection> connection_;
  link_handshake said_;
  peer_info peer_;
  bool started_ = false;
  /// The acceptor has proved that it knows the secret.
  bool proved_ = false;
  bool was_open_ = false;

  std::mutex lock_;
  // Needs the lock.
  bool ending_ = false;
  std::string why_;
  link_end how_ = link_end::closed;
};

} // namespace nacre
