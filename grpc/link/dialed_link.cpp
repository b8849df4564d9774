#include "grpc/link/dialed_link.hpp"

#include <limits>
#include <optional>
#include <utility>

#include "actors/cluster/cluster_view.hpp"
#include "config/version.hpp"
#include "grpc/rpc_routes.hpp"
#include "protocol/model/pod_name.hpp"
#include "protocol/text/text.hpp"
#include "protocol/wire/cluster_codec.hpp"

namespace nacre {

namespace {

constexpr std::size_t reason_max = 256;

/// Where the `cluster_server` of a node listens.
struct target {
  std::string host;
  std::uint16_t port = 0;
};

/// @param address `host:port` with the main port
std::optional<target> target_of(const std::string& address) {
  constexpr auto port_max = std::numeric_limits<std::uint16_t>::max() - cluster_port_offset;
  auto x = split_host_port(address);
  if (!x || x->port < 1 || x->port > port_max)
    return std::nullopt;
  return target{std::string(without_brackets(x->host)),
                static_cast<std::uint16_t>(x->port + cluster_port_offset)};
}

/// Converts the status with which the acceptor closed the link.
link_end meaning_of(const call_status& x) {
  if (x.text == certificate_lacks_address)
    return link_end::tls_failed;
  switch (x.code) {
    case status_code::permission_denied:
      return link_end::not_a_member;
    case status_code::already_exists:
      return link_end::itself;
    case status_code::unauthenticated:
    case status_code::invalid_argument:
      return link_end::unproved;
    default: // the acceptor is stopping or overloaded, which is temporary
      return link_end::closed;
  }
}

/// A container has another address after each start. Until the name server knows it, the old
/// address may belong to another member.
std::string outdated_address(const std::string& owner) {
  return "the name server returns an old address, which is now that of "
         + loggable(owner, reason_max);
}

} // namespace

/// Receives the events of the connection below a link.
class dialed_link::user final : public connection_user {
public:
  explicit user(std::shared_ptr<dialed_link> link) : link_(std::move(link)) {}

  int route_of(std::string_view) const override { return -1; }
  http2_call_ptr take_call(int) override { return nullptr; }
  bool is_known() const override { return true; }
  void on_connected() override { link_->limit_handshake(); }
  void on_closed(connect_failure failure, const call_status& why) override {
    bool is_tls = why.code == status_code::unauthenticated;
    link_->on_closed(failure == connect_failure::refused      ? link_end::refused
                     : failure == connect_failure::unresolved ? link_end::unresolved
                     : is_tls                                 ? link_end::tls_failed
                                                              : link_end::closed,
                     why.text);
  }

private:
  const std::shared_ptr<dialed_link> link_;
};

dialed_link::dialed_link(std::shared_ptr<const dial_settings> settings, http2_worker& worker,
                         std::string address, std::shared_ptr<peer_listener> listener,
                         std::function<void(const dialed_link&)> on_done)
  : http2_call(link_message_bytes_max),
    settings_(std::move(settings)),
    worker_(worker),
    inbox_(worker.inbox),
    listener_(std::move(listener)),
    on_done_(std::move(on_done)),
    frames_(settings_->limits),
    handshake_timer_(std::make_unique<boost::asio::steady_timer>(worker.io)) {
  said_.dialer = settings_->self;
  said_.acceptor = std::move(address);
  said_.dialer_nonce = make_nonce();
}

std::shared_ptr<dialed_link> dialed_link::self() {
  return std::static_pointer_cast<dialed_link>(shared_from_this());
}

// --- any thread ---

bool dialed_link::send_frame(std::string frame) {
  auto result = frames_.add(std::move(frame));
  if (result == frame_sender::result::added_first)
    inbox_->post(self());
  return result != frame_sender::result::dropped;
}

void dialed_link::end(std::string why, link_end how) {
  std::lock_guard guard(lock_);
  if (std::exchange(ending_, true))
    return;
  why_ = std::move(why);
  how_ = how;
  frames_.close();
  inbox_->post(self());
}

// --- the link's I/O thread ---

void dialed_link::on_posted() {
  bool ends = false;
  {
    std::lock_guard guard(lock_);
    ends = ending_;
  }
  if (!listener_)
    return;
  if (!std::exchange(started_, true) && !ends)
    return connect();
  if (!ends)
    return frames_.send_waiting(*this);
  if (connection_)
    connection_->close({status_code::cancelled, "closed by this node"});
  else
    on_closed(link_end::closed, {});
}

void dialed_link::connect() {
  auto to = target_of(said_.acceptor);
  if (!to)
    return on_closed(link_end::closed, "its address is not a valid host:port");
  connection_ = std::make_shared<http2_connection>(worker_);
  auto tls = settings_->tls.get();
  connection_->connect(to->host, to->port, tls, settings_->limits.connect_timeout,
                       std::make_shared<user>(self()));
  connection_->session().open(
    shared_from_this(), stream_path,
    {to->host + ':' + std::to_string(to->port), "nacre/" NACRE_VERSION, tls != nullptr});
  say_hello();
}

void dialed_link::limit_handshake() {
  handshake_timer_->expires_after(settings_->limits.handshake_timeout);
  handshake_timer_->async_wait([weak = weak_from_this()](boost::system::error_code cancelled) {
    if (auto link = std::static_pointer_cast<dialed_link>(weak.lock()); link && !cancelled)
      link->on_late();
  });
}

void dialed_link::say_hello() {
  auto hello = make_link_message(link_message::hello);
  set_header(hello, link_header::version, std::to_string(cluster_codec_version));
  set_header(hello, link_header::from, said_.dialer);
  set_header(hello, link_header::to, said_.acceptor);
  set_header(hello, link_header::nonce, said_.dialer_nonce);
  set_header(hello, link_header::level, std::to_string(std::to_underlying(node_level)));
  set_header(hello, link_header::release, own_build().text());
  set_header(hello, link_header::run, std::to_string(settings_->run_id));
  set_header(hello, link_header::hint, secret_hint(settings_->identity.value, said_.dialer_nonce));
  frames_.send_message(*this, serialized(hello));
}

void dialed_link::on_sent(const outgoing_message& message) { frames_.on_sent(message); }

void dialed_link::on_message(std::string_view bytes) {
  auto message = parse_payload(bytes);
  auto type = message ? std::string_view(type_of(*message)) : std::string_view();
  if (type == link_message::challenge && said_.acceptor_nonce.empty())
    return on_challenge(*message);
  if (type == link_message::welcome && proved_ && !frames_.is_open())
    return on_welcome();
  if (message && frames_.is_open())
    return on_part(*message);
  end("it sent an unexpected message", link_end::unproved);
}

void dialed_link::on_part(wire::Payload& message) {
  switch (received_.add(message)) {
    case frame_reader::result::incomplete:
      return;
    case frame_reader::result::complete:
      if (listener_)
        listener_->on_frame(received_.take());
      return;
    case frame_reader::result::not_a_frame:
      return end("it sent an unexpected message", link_end::unproved);
    case frame_reader::result::too_long:
      return end("it sent a frame that is too long", link_end::unproved);
  }
}

bool dialed_link::is_expected(const std::string& name) const {
  return !are_different_pods(name, said_.acceptor) && (!listener_ || listener_->expects(name));
}

void dialed_link::on_challenge(const wire::Payload& message) {
  said_.acceptor_nonce = header(message, link_header::nonce);
  auto& identity = settings_->identity;
  auto* secret = is_nonce(said_.acceptor_nonce) ? secret_of(header(message, link_header::proof),
                                                            link_role::acceptor, identity, said_)
                                                : nullptr;
  if (!secret)
    return end("it has another cluster secret (nacos.core.auth.server.identity.key and .value)",
               link_end::unproved);
  proved_ = true;
  if (level_of(message) < baseline_level)
    return end(std::string(below_baseline), link_end::too_old);
  auto name = header(message, link_header::name);
  if (!is_expected(name))
    return end(outdated_address(name));
  peer_ = {name, level_of(message), release_of(message),
           connection_ ? connection_->remote_ip() : ""};
  auto proof = make_link_message(link_message::proof);
  set_header(proof, link_header::proof, link_proof(link_role::dialer, identity, *secret, said_));
  frames_.send_message(*this, serialized(proof));
}

void dialed_link::on_welcome() {
  handshake_timer_->cancel();
  bool opens = false;
  {
    std::lock_guard guard(lock_);
    opens = !ending_;
  }
  if (!opens)
    return;
  frames_.open();
  was_open_ = true;
  listener_->on_open(peer_);
}

void dialed_link::on_late() {
  if (!was_open_)
    end("handshake not finished within "
        + std::to_string(settings_->limits.handshake_timeout.count()) + " ms");
}

void dialed_link::on_end(const call_status& status) {
  if (meaning_of(status) == link_end::itself && !is_expected(settings_->self))
    return end(outdated_address(settings_->self));
  end(loggable(status.text, reason_max), meaning_of(status));
}

void dialed_link::on_closed(link_end cause, const std::string& why) {
  handshake_timer_ = nullptr;
  connection_ = nullptr;
  auto listener = std::exchange(listener_, nullptr);
  if (!listener)
    return;
  std::string said;
  auto how = link_end::closed;
  frames_.close();
  {
    std::lock_guard guard(lock_);
    if (!was_open_)
      how = cause == link_end::closed ? how_ : cause;
    ending_ = true;
    said = how == link_end::refused || why_.empty() ? loggable(why, reason_max) : why_;
  }
  listener->on_closed(how, said.empty() ? "the connection closed" : said);
  listener = nullptr;
  std::exchange(on_done_, nullptr)(*this);
}

} // namespace nacre
