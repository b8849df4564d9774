#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "actors/messages/distro.hpp"

namespace nacre {

/// Both sides of a link report this, so it must make sense on either.
inline constexpr const char* below_baseline = "a node from before 0.3.0 can't work with one after "
                                              "it. Upgrade all nodes to 0.3.0 first, or stop "
                                              "them all for the upgrade";

/// How a peer introduces itself while a link opens.
struct peer_info {
  /// `host:port`, as the peer's own member list spells it.
  std::string address;
  /// Newest level of messages that it understands.
  wire_level level = baseline_level;
  /// Its release, as in `build_name`.
  std::string release = {};
  /// The address at which it was reached. Only for dialled links.
  std::string ip = {};
};

/// The likely cause of a refused link, which selects the remedy. It is not sent to the peer.
enum class link_refusal_kind { settings, load, removal, certificate, release };

/// Receives the events of a link that this node dialled. Any thread.
class peer_listener {
public:
  virtual ~peer_listener() = default;

  /// Whether the node with this name can be the one that was dialled. If not, the link fails.
  virtual bool expects(const std::string& /*name*/) const { return true; }

  /// Both sides have proved their identity. Frames may be sent.
  virtual void on_open(const peer_info& peer) = 0;

  /// The peer sent a frame over this link.
  virtual void on_frame(std::string frame) = 0;

  /// The link has closed, or could not be opened. No further calls follow.
  virtual void on_closed(link_end end, const std::string& why) = 0;
};

/// Sends frames to a peer. They arrive in order, but may get lost. Any thread, never blocks.
class peer_link {
public:
  virtual ~peer_link() = default;

  /// @returns false if the frame is dropped, because the link is not open or its queue is full
  virtual bool send(std::string frame) = 0;

  virtual bool is_open() const = 0;

  /// Closes the link. `on_closed` may or may not be called.
  virtual void close() = 0;
};

/// Connects a node to its peers. Implemented by `grpc_peer_network`, and simulated in tests.
class peer_network {
public:
  virtual ~peer_network() = default;

  /// Starts to connect to a peer. @param address `host:port` with the peer's main port
  virtual std::shared_ptr<peer_link> dial(const std::string& address,
                                          std::shared_ptr<peer_listener> listener) = 0;
};

/// Handles links that other nodes open. The functions are called on any thread and never block.
struct link_handlers {
  /// Identifies this run of the process, so that the node notices when it dials itself.
  std::uint64_t run_id = 0;
  /// Whether the node at `address` may join. Only removed members may not.
  std::function<bool(const std::string& address)> admits;
  /// A link opened. `back` sends frames to the peer over the same link.
  std::function<void(const peer_info& peer, std::shared_ptr<peer_link> back)> on_accepted;
  /// That link has closed.
  std::function<void(const std::string& address)> on_closed = [](const std::string&) {};
  /// A frame arrived. @returns false if the sender has been removed since the link opened
  std::function<bool(const std::string& from, std::string frame)> on_frame;
  /// A link was refused. `claimed` is the address that the dialer gave, without proof.
  std::function<void(const std::string& claimed, const std::string& ip, std::string_view why,
                     link_refusal_kind kind)>
    on_refused;
  /// If set, only nodes on this machine can connect, and it gets the addresses of all others.
  std::function<void(const std::string& ip)> on_remote;
};

struct node_context;

/// Passes a frame to the actor of the peer that sent it. Any thread.
/// @returns false if the peer was removed from the cluster
bool receive_frame(const node_context& node, const std::string& from, std::string frame);

/// The handlers that connect the links of a node with its actors.
link_handlers handlers_of(std::shared_ptr<const node_context> node);

} // namespace nacre
