#include "grpc/sdk/client_channel.hpp"

#include <algorithm>
#include <utility>

#include <boost/asio/steady_timer.hpp>

#include "actors/cluster/client_loads.hpp"
#include "actors/cluster/readiness.hpp"
#include "grpc/rpc_routes.hpp"
#include "grpc/sdk/connection_stream.hpp"
#include "grpc/sdk/request_service.hpp"
#include "grpc/sdk/unary_call.hpp"
#include "logging/logs.hpp"
#include "protocol/nacos/naming_request.hpp"
#include "protocol/text/json_outline.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Maximum number of bytes and messages that wait until the client reads them.
constexpr std::size_t outgoing_bytes_max = 4 * 1024 * 1024;
constexpr std::size_t outgoing_max = 1024;

/// Longer texts of a setup are shortened, because they are only displayed.
constexpr std::size_t text_max = 256;
/// The client's address is stored with its writes, also in replicated data.
constexpr std::size_t claimed_address_max = 64;
constexpr std::size_t labels_max = 32;

/// The body of a setup or an answer. These need no login, so they get a lower limit than requests.
/// @throws unreadable_request
const std::string& stream_body_of(const wire::Payload& message) {
  constexpr std::size_t values_max = 100'000;
  auto& body = body_of(message);
  if (body.size() > values_max && count_json_values(body) > values_max)
    throw unreadable_request{};
  return body;
}

metadata_map shortened_labels(const metadata_map& labels) {
  metadata_map result;
  for (auto& [key, value] : labels)
    if (result.size() < labels_max)
      set_metadata(result, shortened(key, text_max), shortened(value, text_max));
  return result;
}

std::string label(const metadata_map& labels, std::string_view key) {
  auto value = find_metadata(labels, key);
  return value ? *value : std::string();
}

} // namespace

client_channel::client_channel(request_service& service, const http2_connection_ptr& connection)
  : service_(service),
    connection_(connection),
    inbox_(connection->worker().inbox),
    io_(connection->worker().io),
    ip_(connection->address()),
    port_(connection->port()) {}

const std::string& client_channel::id() {
  expected_ = true;
  if (id_.empty())
    id_ = service_.env().next_id(ip_, port_);
  return id_;
}

// --- connection_user ---

int client_channel::route_of(std::string_view path) const { return rpc_route_of(path); }

http2_call_ptr client_channel::take_call(int route) {
  auto self = shared_from_this();
  if (route == unary_route)
    return std::make_shared<unary_call>(std::move(self));
  id();
  return std::make_shared<connection_stream>(std::move(self));
}

bool client_channel::hold(std::size_t bytes) {
  return service_.env().api.context->memory.bodies.resize(held_, ip_, bytes);
}

void client_channel::on_data_waits() {
  if (live_)
    live_->active = service_.env().api.context->clock.steady();
}

void client_channel::on_go_away() { end_streams("the node is stopping"); }

void client_channel::on_closed(connect_failure, const call_status&) {
  expected_ = false;
  resume_waiting();
  moved_ = nullptr; // it refers to this channel, so neither would be freed
}

// --- setup ---

void client_channel::when_set_up(milliseconds patience, std::function<void()> resume) {
  auto waiter = ++last_waiter_;
  waiting_.emplace(waiter, std::move(resume));
  auto alarm = std::make_shared<boost::asio::steady_timer>(io_, patience);
  alarm->async_wait([weak = weak_from_this(), waiter, alarm](boost::system::error_code) {
    auto self = weak.lock();
    if (!self)
      return;
    if (auto node = self->waiting_.extract(waiter))
      node.mapped()();
  });
}

void client_channel::resume_waiting() {
  for (auto& [waiter, resume] : std::exchange(waiting_, {}))
    resume();
}

void client_channel::on_stream_message(const std::shared_ptr<connection_stream>& stream,
                                       const wire::Payload& message) {
  auto& type = type_of(message);
  if (type == "ConnectionSetupRequest")
    return on_setup(stream, message);
  if (!live_ || !type.ends_with("Response"))
    return;
  auto& node = *service_.env().api.context;
  live_->active = node.clock.steady();
  if (unanswered_ == 0) {
    ++node.connections.grpc_port.answers_unasked;
    return;
  }
  try {
    auto answer = parse_client_answer(stream_body_of(message));
    auto id = parse_int64(answer.request_id);
    if (!id || *id <= 0)
      return;
    --unanswered_;
    request_answered msg{static_cast<std::uint64_t>(*id), answer.ok && type != "ErrorResponse"};
    if (type == "ClientConfigMetricResponse")
      msg.body = body_of(message);
    caf::anon_send(live_->actor.get(), std::move(msg));
  } catch (const unreadable_request&) {
    logs::api.debug("answer-unreadable from {}: {}", live_->info.id, loggable(type, text_max));
  }
}

void client_channel::on_setup(const std::shared_ptr<connection_stream>& stream,
                              const wire::Payload& message) {
  setup_request setup;
  try {
    setup = parse_setup_request(stream_body_of(message));
  } catch (const unreadable_request&) {
    logs::api.debug("setup-unreadable from {}", id());
    return; // the client may send another one
  }
  auto module = label(setup.labels, "module");
  if (!live_) {
    live_ = open_connection_of(setup, message);
    if (!live_) {
      expected_ = false;
      return stream->finish({status_code::unavailable, "the node accepts no new connections"});
    }
  }
  bool known = std::ranges::any_of(streams_, [&](auto& x) { return x.stream == stream; });
  if (!known)
    streams_.push_back({stream, module == "naming"});
  {
    std::lock_guard guard(lock_);
    has_streams_ = true;
    takes_gzip_ = std::ranges::all_of(streams_, [](auto& x) { return x.stream->takes_gzip(); });
    receiver_ = live_;
  }
  resume_waiting();
  acknowledge_setup(*stream, setup);
}

void client_channel::acknowledge_setup(connection_stream& stream, const setup_request& setup) {
  if (!setup.has_abilities)
    return;
  json_writer out;
  out.begin_object().key("headers").begin_object().end_object();
  out.key("abilityTable").begin_object();
  out.field("supportPersistentInstanceByGrpc", true).field("fuzzyWatch", true);
  // Clients take a missing key for an older server, and then try some requests anyway.
  out.field("mcp", true).field("agent", true).field("agentCardV1", true);
  for (auto missing : {"mcpDraftRelease", "radV1", "radWatchV1", "lock"})
    out.field(missing, false);
  out.end_object().field("module", "internal").end_object();
  auto message = enveloped("SetupAckRequest", out.take());
  {
    std::lock_guard guard(lock_);
    if (outgoing_bytes_ > outgoing_bytes_max || outgoing_ >= outgoing_max)
      return; // the client doesn't read
    ++outgoing_;
    outgoing_bytes_ += message.body.size();
  }
  ask(stream, std::move(message)); // some SDKs answer it
}

connection_ptr client_channel::open_connection_of(const setup_request& setup,
                                                  const wire::Payload& message) {
  auto& env = service_.env();
  auto& node = *env.api.context;
  if (why_no_connections(node, ip_) != obstacle::none)
    return nullptr;
  // An application that starts has no copies of its configurations, and should use another node.
  if (why_no_configs(node) != obstacle::none && label(setup.labels, "module") == "config"
      && !nodes_for_clients(node).empty())
    return nullptr;
  connection_info info;
  info.id = id();
  info.remote_ip = ip_;
  info.remote_address = ip_ + ':' + std::to_string(port_);
  auto& claimed = message.metadata().clientip();
  info.client_ip = claimed.empty() ? ip_ : loggable(claimed, claimed_address_max);
  // The history has names of users before an @, and a client must not pretend to be one.
  std::ranges::replace(info.client_ip, '@', '?');
  info.client_version = loggable(setup.client_version, text_max);
  info.tenant = shortened(setup.tenant, text_max);
  info.labels = shortened_labels(setup.labels);
  info.app = label(info.labels, "AppName");
  info.connected_at = env.api.context->clock.wall();
  // In compatibility mode, the first bytes decide it, which arrive after the constructor.
  if (auto socket = connection_.lock())
    info.uses_tls = socket->uses_tls();
  auto opened = std::make_shared<nacre::connection>(std::move(info), shared_from_this(),
                                                    env.api.context->clock.steady());
  auto admission = open_connection(*env.system, env.api.context, opened);
  return admission == connection_table::admission::admitted ? opened : nullptr;
}

void client_channel::on_stream_end(const connection_stream* stream) {
  auto gone = std::erase_if(streams_, [&](auto& x) { return x.stream.get() == stream; });
  if (gone > 0) { // its unsent messages are lost
    std::lock_guard guard(lock_);
    outgoing_ = pushes_.size();
    outgoing_bytes_ = 0;
  }
  if (!streams_.empty() || !live_)
    return;
  auto ended = std::exchange(live_, nullptr);
  moved_ = ended->asked_to_move.load() == never ? nullptr : ended;
  {
    std::lock_guard guard(lock_);
    has_streams_ = closing_ = refused_ = false;
    waiter_.reset();
    pushes_.clear();
    outgoing_ = outgoing_bytes_ = 0;
  }
  unanswered_ = 0;
  // A new setup on this TCP connection makes a new `connection`.
  id_.clear();
  expected_ = false;
  end_connection(ended, change_reason::connection_closed);
}

void client_channel::end_streams(const std::string& why) {
  for (auto& x : std::vector<bound_stream>(streams_))
    x.stream->end({status_code::unavailable, why});
}

// --- requests to the client ---

connection_stream& client_channel::stream_for_pushes() const {
  auto naming = std::ranges::find_if(streams_, [](auto& x) { return x.naming; });
  return *(naming == streams_.end() ? streams_.begin() : naming)->stream;
}

bool client_channel::send(server_request request) {
  auto bytes = request.body.size();
  std::lock_guard guard(lock_);
  if (!has_streams_ || closing_)
    return true; // the client is gone, so nothing is lost
  bool is_full = outgoing_bytes_ > outgoing_bytes_max || outgoing_ >= outgoing_max;
  bool is_long = bytes >= long_push_bytes;
  auto share = is_long && !is_full ? share_for_push(request.body) : nullptr;
  if (is_full || (is_long && !share)) {
    refused_ = true;
    return false;
  }
  ++outgoing_;
  outgoing_bytes_ += bytes;
  pushes_.push_back({std::move(request), std::move(share)});
  if (pushes_.size() == 1)
    inbox_->post(shared_from_this());
  return true;
}

std::shared_ptr<const void> client_channel::share_for_push(const message_body& body) {
  if (!waiter_)
    waiter_ = std::make_unique<address_budget::waiter>(
      service_.env().api.context->memory.answers, [receiver = receiver_] {
        if (auto x = receiver.lock())
          caf::anon_send(x->actor.get(), link_drained{});
      });
  return service_.share_for_answer(*this, body, takes_gzip_, waiter_.get());
}

void client_channel::close(std::string_view why) {
  std::lock_guard guard(lock_);
  if (std::exchange(closing_, true))
    return;
  closing_why_ = why;
  inbox_->post(shared_from_this());
}

void client_channel::on_posted() {
  std::vector<waiting_request> pushes;
  std::string why;
  bool ends = false;
  {
    std::lock_guard guard(lock_);
    pushes.swap(pushes_);
    ends = closing_;
    why = closing_why_;
  }
  if (streams_.empty())
    return;
  auto& stream = stream_for_pushes();
  for (auto& x : pushes) {
    auto message = enveloped(x.request.type, std::move(x.request.body));
    message.held = std::move(x.share);
    ask(stream, std::move(message));
  }
  if (ends)
    end_streams(why);
}

void client_channel::ask(connection_stream& stream, outgoing_message message) {
  message.counted_bytes = static_cast<std::uint32_t>(message.body.size());
  ++unanswered_;
  stream.send(std::move(message));
}

void client_channel::on_stream_sent(const outgoing_message& message) {
  bool drained = false;
  {
    std::lock_guard guard(lock_);
    if (outgoing_ == 0)
      return; // the message belonged to a connection that has ended
    --outgoing_;
    outgoing_bytes_ -= std::min<std::size_t>(outgoing_bytes_, message.counted_bytes);
    drained = refused_ && outgoing_ < outgoing_max / 2 && outgoing_bytes_ < outgoing_bytes_max / 2;
    refused_ = refused_ && !drained;
  }
  if (drained && live_)
    caf::anon_send(live_->actor.get(), link_drained{});
}

} // namespace nacre
