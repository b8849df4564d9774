#include "grpc/xds/xds_call.hpp"

#include <algorithm>

#include <google/protobuf/io/coded_stream.h>

#include "actors/cluster/readiness.hpp"
#include "actors/xds/xds_stream.hpp"
#include "grpc/payload.hpp"
#include "grpc/xds/discovery.pb.h"
#include "logging/logs.hpp"

namespace nacre {

namespace {

constexpr std::size_t xds_request_bytes_max = 4 * 1024 * 1024;
constexpr std::size_t xds_name_bytes_max = 255;
constexpr std::size_t xds_types_max = 64;

/// Longer texts of clients are shortened, because they are only displayed.
constexpr std::size_t xds_text_bytes_max = 300;

/// Besides names, a request has few fields. Most of them list the extensions of Envoy.
constexpr std::size_t xds_other_fields_max = 10'000;

/// Adds the fields of a message in protobuf's format to `count`, and stops beyond `max`. Includes
/// the fields of the nested messages that `XdsRequest` reads.
/// @returns false if the message is invalid
bool count_fields(std::string_view bytes, bool is_request, std::size_t max, std::size_t& count) {
  enum wire_type : std::uint32_t { varint, fixed64, with_length, group_start, group_end, fixed32 };
  auto size = static_cast<int>(bytes.size());
  google::protobuf::io::CodedInputStream in(reinterpret_cast<const std::uint8_t*>(bytes.data()),
                                            size);
  while (in.CurrentPosition() < size && ++count <= max) {
    auto tag = in.ReadTag();
    auto number = tag >> 3, type = tag & 7;
    std::uint64_t value = 0;
    if (tag == 0 || ((type == varint || type == with_length) && !in.ReadVarint64(&value)))
      return false;
    auto length = type == with_length ? value : type == fixed64 ? 8U : type == fixed32 ? 4U : 0U;
    auto rest = bytes.substr(static_cast<std::size_t>(in.CurrentPosition()));
    if (length > rest.size() || !in.Skip(static_cast<int>(length)))
      return false;
    bool is_nested = is_request && type == with_length
                     && (number == wire::XdsRequest::kNodeFieldNumber
                         || number == wire::XdsRequest::kErrorDetailFieldNumber);
    if (is_nested && !count_fields(rest.substr(0, length), false, max, count))
      return false;
  }
  return true;
}

/// Estimates the memory that the call, its actor and the catalog need for these names.
std::size_t memory_for(const std::vector<std::string>& names) {
  constexpr std::size_t bytes_per_name = 256, copies = 3;
  std::size_t bytes = 0;
  for (auto& x : names)
    bytes += bytes_per_name + copies * x.size();
  return bytes;
}

} // namespace

xds_call::xds_call(caf::actor_system& system, node_context_ptr context,
                   const http2_connection_ptr& connection, xds_route route)
  : http2_call(xds_request_bytes_max),
    system_(system),
    context_(std::move(context)),
    connection_(connection),
    inbox_(connection->worker().inbox),
    ip_(connection->address()),
    port_(connection->port()),
    route_(route) {}

// --- start and end ---

void xds_call::on_begin() {
  if (auto status = admit(); !status.ok())
    return end(status);
  send_headers(); // some gRPC libraries send nothing before they have received them
}

call_status xds_call::admit() {
  auto refusal =
    context_->discovery.refusal_of(peer_ip_address(ip_), "xDS", context_->clock.steady());
  if (!refusal.empty())
    return {status_code::permission_denied, std::string(refusal)};
  if (why_no_xds_clients(*context_) != obstacle::none)
    return {status_code::unavailable, "the node is not ready"};
  auto client = std::make_shared<xds_client>(ip_, port_, shared());
  if (auto limit = open_xds_stream(system_, context_, client); !limit.empty())
    return {status_code::resource_exhausted, limit};
  client_ = std::move(client);
  return {};
}

void xds_call::end(const call_status& why) {
  auto self = shared();
  leave();
  fail(why);
  // On the same connection, the client would try this node again instead of another one.
  if (auto connection = connection_.lock(); connection && why.code == status_code::unavailable)
    connection->session().go_away();
}

void xds_call::leave() {
  if (auto client = std::exchange(client_, nullptr))
    end_xds_stream(*context_, *client);
  requested_.clear();
}

// --- requests ---

void xds_call::on_message(std::string_view bytes) {
  if (!is_open())
    return;
  // A name of two bytes needs far more once it is parsed. Names may occur twice.
  auto names_max = context_->options.xds.names_max;
  std::size_t fields = 0, fields_max = 2 * names_max + xds_other_fields_max;
  bool is_valid = count_fields(bytes, true, fields_max, fields);
  if (fields > fields_max)
    return end(limit_reached("a request has too many fields for nacre.xds.names-max = "
                             + std::to_string(names_max)));
  wire::XdsRequest request;
  if (!is_valid || !request.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
    return end({status_code::invalid_argument, "the message is not a DiscoveryRequest"});
  if (route_ == endpoints_route && request.type_url().empty())
    request.set_type_url(std::string(xds_endpoints_type));
  if (auto status = take(request); !status.ok())
    end(status);
}

call_status xds_call::take(const wire::XdsRequest& request) {
  auto& type_url = request.type_url();
  auto& names = request.resource_names();
  if (type_url.empty())
    return {status_code::invalid_argument, "the request has no type_url"};
  auto is_long = [](const std::string& x) { return x.size() > xds_name_bytes_max; };
  if (is_long(type_url) || std::ranges::any_of(names, is_long))
    return limit_reached("a name has more than " + std::to_string(xds_name_bytes_max) + " bytes");
  if (!requested_.contains(type_url) && requested_.size() == xds_types_max)
    return limit_reached("a stream has more than " + std::to_string(xds_types_max) + " types");
  if (requested_.empty())
    client_->node.set({loggable(request.node().id(), xds_text_bytes_max),
                       loggable(request.node().user_agent_name(), xds_text_bytes_max)});
  auto kind = xds_kind_of(type_url);
  if (kind == xds_kind::clusters && !requested_.contains(type_url))
    client_->has_earlier_clusters = !request.version_info().empty();
  if (request.has_error_detail())
    note_rejection(type_url, request.error_detail().message());
  bool has_names =
    kind == xds_kind::endpoints || kind == xds_kind::clusters || kind == xds_kind::listeners;
  return subscribe(type_url, has_names ? std::vector(names.begin(), names.end())
                                       : std::vector<std::string>());
}

call_status xds_call::subscribe(const std::string& type_url, std::vector<std::string> names) {
  auto& last = requested_[type_url];
  last.has_named = last.has_named || !names.empty();
  bool wants_all = std::erase(names, "*") > 0 || !last.has_named;
  std::ranges::sort(names);
  names.erase(std::unique(names.begin(), names.end()), names.end());
  if (last.names && *last.names == names && last.wants_all == wants_all)
    return {}; // an acknowledgement
  auto count = names.size();
  for (auto& [other_type, other] : requested_)
    count += other_type == type_url ? 0 : other.names->size();
  if (auto max = context_->options.xds.names_max; count > max)
    return limit_reached("a stream has more names than nacre.xds.names-max = "
                         + std::to_string(max));
  last.memory = address_budget::share();
  last.memory = context_->discovery.xds.names.take(ip_, memory_for(names));
  if (!last.memory)
    return limit_reached("the names of all streams need too much of nacre.limits.memory-bytes");
  last.names = std::make_shared<const std::vector<std::string>>(std::move(names));
  last.wants_all = wants_all;
  client_->request(type_url, {last.names, wants_all});
  return {};
}

call_status xds_call::limit_reached(const std::string& what) const {
  auto why = "xDS limit reached: " + what;
  context_->discovery.xds.refused.add(context_->clock.steady(), why + ", last from " + ip_);
  return {status_code::resource_exhausted, why};
}

void xds_call::note_rejection(const std::string& type_url, std::string_view why) {
  auto& discovery = context_->discovery;
  ++discovery.xds.rejections;
  auto text = loggable(type_url, xds_name_bytes_max) + ": " + loggable(why, xds_text_bytes_max);
  if (discovery.logged.admit(ip_, "rejection", context_->clock.steady()))
    logs::clients.warn("xds-response-rejected by {} ({}): {}", client_->address(),
                       client_->node.get().id, text);
  client_->rejection.set(std::move(text));
}

// --- from actors ---

void xds_call::respond(message_body response, std::shared_ptr<const void> held) {
  std::lock_guard guard(lock_);
  responses_.push_back({.head = {}, .body = std::move(response), .held = std::move(held)});
  if (responses_.size() == 1)
    inbox_->post(shared());
}

void xds_call::close(xds_end how, std::string_view why) {
  std::lock_guard guard(lock_);
  if (closing_)
    return;
  auto code =
    how == xds_end::unavailable ? status_code::unavailable : status_code::resource_exhausted;
  closing_ = {code, std::string(why)};
  inbox_->post(shared());
}

void xds_call::on_posted() {
  std::unique_lock guard(lock_);
  auto responses = std::exchange(responses_, {});
  auto closing = closing_;
  guard.unlock();
  if (!is_open())
    return;
  if (closing)
    return end(*closing);
  for (auto& x : responses)
    send(std::move(x));
}

} // namespace nacre
