#include "grpc/link/accepted_link.hpp"

#include <utility>

#include "actors/cluster/cluster_view.hpp"
#include "actors/runtime/clocks.hpp"
#include "config/version.hpp"
#include "logging/logs.hpp"
#include "net/tls/verify_client.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/text/text.hpp"
#include "protocol/wire/cluster_codec.hpp"

namespace nacre {

namespace {

constexpr link_refusal too_many{status_code::resource_exhausted,
                                "too many links that have not proved their identity",
                                link_refusal_kind::load};
constexpr link_refusal stopping{status_code::unavailable, "the node is stopping"};
constexpr link_refusal late{status_code::deadline_exceeded, "no proof of identity in time",
                            link_refusal_kind::load};
constexpr link_refusal replaced{status_code::aborted, "replaced by a newer link of the same node"};
constexpr link_refusal out_of_turn{status_code::invalid_argument, "unexpected message"};
constexpr link_refusal other_version{status_code::invalid_argument,
                                     "incompatible version of the cluster protocol"};
constexpr link_refusal same_name{status_code::invalid_argument,
                                 "its own address is the same as that of the node it dialled"};
constexpr link_refusal itself{status_code::already_exists, "this is the node itself"};
constexpr link_refusal bad_address{status_code::invalid_argument, "invalid address"};
constexpr link_refusal bad_nonce{status_code::invalid_argument, "invalid nonce"};
constexpr link_refusal removed{status_code::permission_denied,
                               "it was removed from the member list", link_refusal_kind::removal};
constexpr link_refusal bad_proof{status_code::unauthenticated, "it has another cluster secret"};
constexpr link_refusal other_certificate{status_code::unauthenticated, certificate_lacks_address,
                                         link_refusal_kind::certificate};
constexpr link_refusal too_old{status_code::unauthenticated, below_baseline,
                               link_refusal_kind::release};
constexpr link_refusal too_long{status_code::resource_exhausted, "frame too long"};

constexpr std::size_t address_max = 256;

bool is_address(const std::string& text) { return !text.empty() && text.size() <= address_max; }

/// @param address `host:port`. The host of an IPv6 address is in brackets
bool contains_host_of(X509* certificate, const std::string& address) {
  auto x = split_host_port(address);
  return x && names_host(certificate, std::string(without_brackets(x->host)));
}

/// Sends frames to a peer over the link that the peer dialled. Destroying this object does not
/// close the link.
class return_link final : public peer_link {
public:
  explicit return_link(const accepted_link_ptr& link) : link_(link) {}

  bool send(std::string frame) override {
    auto link = link_.lock();
    return link && link->send_frame(std::move(frame));
  }
  bool is_open() const override {
    auto link = link_.lock();
    return link && link->is_open();
  }
  void close() override {}

private:
  const std::weak_ptr<accepted_link> link_;
};

} // namespace

// --- all links ---

link_acceptor::link_acceptor(cluster_identity who, std::string own_address, link_handlers node,
                             const link_limits& bounds)
  : identity(std::move(who)),
    self(std::move(own_address)),
    handlers(std::move(node)),
    limits(bounds) {}

const link_refusal* link_acceptor::admit(const accepted_link_ptr& link, const std::string& ip) {
  std::lock_guard guard(lock_);
  if (stopped_)
    return &stopping;
  auto from_there = unproved_by_ip_.find(ip);
  if (unproved_ >= limits.unproved_max
      || (from_there != unproved_by_ip_.end() && from_there->second >= limits.unproved_per_ip_max))
    return &too_many;
  ++unproved_;
  ++unproved_by_ip_[ip];
  links_.insert(link);
  return nullptr;
}

accepted_link_ptr link_acceptor::install(const std::string& address, const accepted_link_ptr& link,
                                         const std::string& ip) {
  std::lock_guard guard(lock_);
  count_proved(ip);
  return std::exchange(proved_[address], link);
}

void link_acceptor::remove(const accepted_link_ptr& link, const std::string& address,
                           const std::string& ip) {
  std::lock_guard guard(lock_);
  links_.erase(link);
  if (address.empty())
    return count_proved(ip);
  if (auto i = proved_.find(address); i != proved_.end() && i->second == link)
    proved_.erase(i);
}

void link_acceptor::count_proved(const std::string& ip) {
  --unproved_;
  if (auto i = unproved_by_ip_.find(ip); --i->second == 0)
    unproved_by_ip_.erase(i);
}

void link_acceptor::stop() {
  std::set<accepted_link_ptr> links;
  {
    std::lock_guard guard(lock_);
    stopped_ = true;
    links = links_;
  }
  for (auto& x : links)
    x->close(stopping);
}

// --- one link ---

accepted_link::accepted_link(std::shared_ptr<link_acceptor> desk,
                             const http2_connection& connection)
  : http2_call(link_message_bytes_max),
    desk_(std::move(desk)),
    inbox_(connection.worker().inbox),
    ip_(connection.address()),
    server_certificate_(connection.server_certificate()),
    own_certificate_(connection.uses_tls() ? &connection.worker().common.counters.certificate
                                           : nullptr),
    handshake_timer_(connection.worker().io),
    frames_(desk_->limits) {}

accepted_link_ptr accepted_link::self() {
  return std::static_pointer_cast<accepted_link>(shared_from_this());
}

void accepted_link::on_begin() {
  send_headers();
  if (auto why = desk_->admit(self(), ip_))
    return refuse(*why, {});
  admitted_ = true;
  handshake_timer_.expires_after(desk_->limits.handshake_timeout);
  handshake_timer_.async_wait([weak = weak_from_this()](boost::system::error_code cancelled) {
    auto link = std::static_pointer_cast<accepted_link>(weak.lock());
    if (!cancelled && link && !link->left_ && link->phase_ != phase::proved)
      link->refuse(late, {});
  });
}

void accepted_link::on_message(std::string_view bytes) {
  if (left_)
    return;
  auto message = parse_payload(bytes);
  auto why = message ? on_payload(*message) : &out_of_turn;
  if (why)
    refuse(*why, said_.dialer);
}

const link_refusal* accepted_link::on_payload(wire::Payload& message) {
  if (phase_ == phase::proved)
    return on_part(message);
  auto awaited = phase_ == phase::greeting ? link_message::hello : link_message::proof;
  if (type_of(message) != awaited)
    return &out_of_turn;
  return phase_ == phase::greeting ? on_hello(message) : on_proof(message);
}

const link_refusal* accepted_link::on_hello(const wire::Payload& message) {
  said_ = {header(message, link_header::from), header(message, link_header::to),
           header(message, link_header::nonce), make_nonce()};
  if (header(message, link_header::version) != std::to_string(cluster_codec_version))
    return &other_version;
  if (!is_address(said_.dialer) || !is_address(said_.acceptor))
    return &bad_address;
  if (said_.dialer == desk_->self)
    return header(message, link_header::run) == std::to_string(desk_->handlers.run_id) ? &itself
                                                                                       : &same_name;
  if (!is_nonce(said_.dialer_nonce))
    return &bad_nonce;
  auto& identity = desk_->identity;
  bool has_previous = !identity.previous_value.empty()
                      && header(message, link_header::hint)
                           == secret_hint(identity.previous_value, said_.dialer_nonce);
  secret_ = has_previous ? &identity.previous_value : &identity.value;
  peer_ = {said_.dialer, level_of(message), release_of(message)};
  auto reply = make_link_message(link_message::challenge);
  set_header(reply, link_header::nonce, said_.acceptor_nonce);
  set_header(reply, link_header::proof, link_proof(link_role::acceptor, identity, *secret_, said_));
  set_header(reply, link_header::name, desk_->self);
  set_header(reply, link_header::level, std::to_string(std::to_underlying(node_level)));
  set_header(reply, link_header::release, own_build().text());
  phase_ = phase::proving;
  frames_.send_message(*this, serialized(reply));
  return nullptr;
}

const link_refusal* accepted_link::on_proof(const wire::Payload& message) {
  auto expected = link_proof(link_role::dialer, desk_->identity, *secret_, said_);
  if (!same_secret(header(message, link_header::proof), expected))
    return &bad_proof;
  if (own_certificate_)
    own_certificate_->note_acceptance();
  if (server_certificate_ && !contains_host_of(server_certificate_.get(), said_.dialer))
    return &other_certificate;
  // Check this after the proof, so that strangers can't find out which nodes belong to the cluster.
  if (!desk_->handlers.admits(said_.dialer))
    return &removed;
  if (peer_.level < baseline_level)
    return &too_old;
  phase_ = phase::proved;
  handshake_timer_.cancel();
  if (auto older = desk_->install(said_.dialer, self(), ip_))
    older->close(replaced);
  logs::cluster.info("link-accepted from {}", said_.dialer);
  frames_.send_message(*this, serialized(make_link_message(link_message::welcome)));
  frames_.open();
  desk_->handlers.on_accepted(peer_, std::make_shared<return_link>(self()));
  return nullptr;
}

const link_refusal* accepted_link::on_part(wire::Payload& message) {
  switch (received_.add(message)) {
    case frame_reader::result::incomplete:
      return nullptr;
    case frame_reader::result::complete:
      return desk_->handlers.on_frame(said_.dialer, received_.take()) ? nullptr : &removed;
    case frame_reader::result::not_a_frame:
      return &out_of_turn;
    case frame_reader::result::too_long:
      break;
  }
  return &too_long;
}

bool accepted_link::send_frame(std::string frame) {
  auto result = frames_.add(std::move(frame));
  if (result == frame_sender::result::added_first)
    inbox_->post(self());
  return result != frame_sender::result::dropped;
}

void accepted_link::refuse(const link_refusal& why, std::string_view claimed) {
  if (&why == &itself)
    return end(why);
  if (desk_->refusals.admit(ip_, why.text, steady_now()))
    logs::cluster.warn("link-refused from {} as \"{}\": {}", ip_, loggable(claimed, 64), why.text);
  desk_->handlers.on_refused(loggable(claimed, 64), ip_, why.text, why.kind);
  end(why);
}

void accepted_link::close(const link_refusal& why) {
  const link_refusal* none = nullptr;
  if (closing_.compare_exchange_strong(none, &why))
    inbox_->post(self());
}

void accepted_link::on_posted() {
  if (auto* why = closing_.load())
    return end(*why);
  if (!left_)
    frames_.send_waiting(*this);
}

void accepted_link::end(const link_refusal& why) {
  leave();
  fail({why.code, why.text});
}

void accepted_link::on_half_close() {
  leave();
  finish();
}

void accepted_link::on_end(const call_status&) { leave(); }

void accepted_link::leave() {
  if (std::exchange(left_, true))
    return;
  frames_.close();
  handshake_timer_.cancel();
  if (!admitted_)
    return;
  bool proved = phase_ == phase::proved;
  desk_->remove(self(), proved ? said_.dialer : std::string(), ip_);
  if (!proved)
    return;
  logs::cluster.debug("link-closed from {}", said_.dialer);
  desk_->handlers.on_closed(said_.dialer);
}

} // namespace nacre
