#include "actors/xds/xds_stream.hpp"

#include <algorithm>

#include "protocol/discovery/service_names.hpp"

namespace nacre {

namespace {

/// Further endpoints follow in the next response, because clients limit the size of a message.
constexpr std::size_t xds_endpoint_bytes_max = 1024 * 1024;

bool has_name(const std::vector<std::string>& sorted, const std::string& name) {
  return std::ranges::binary_search(sorted, name);
}

/// Lives until the connection has taken a response.
class unsent_response {
public:
  unsent_response(xds_stream_actor stream, std::string type_url, address_budget::share share)
    : stream_(std::move(stream)), type_url_(std::move(type_url)), share_(std::move(share)) {}
  unsent_response(const unsent_response&) = delete;
  unsent_response& operator=(const unsent_response&) = delete;
  ~unsent_response() { caf::anon_send(stream_, xds_writable{std::move(type_url_)}); }

private:
  xds_stream_actor stream_;
  std::string type_url_;
  address_budget::share share_;
};

xds_stream_actor::behavior_type
xds_stream(xds_stream_actor::stateful_pointer<xds_stream_state> self, node_context_ptr context,
           xds_client_ptr client) {
  return start_actor(self, nullptr, std::move(context), std::move(client));
}

} // namespace

void xds_stream_state::start(node_context_ptr ctx, xds_client_ptr of) {
  context = std::move(ctx);
  client = std::move(of);
  watch.stream = client->id;
  waiter.emplace(context->memory.answers,
                 [x = client] { caf::anon_send(x->actor.get(), xds_writable{}); });
}

// --- subscriptions ---

void xds_stream_state::on(const xds_requested&) {
  for (auto& [type_url, request] : client->take_requests())
    subscribe(type_url, std::move(request));
  update_watch();
  respond();
}

void xds_stream_state::subscribe(const std::string& type_url, xds_request request) {
  auto [place, is_first] = subscriptions.try_emplace(type_url);
  auto& x = place->second;
  auto& names = *request.names;
  bool has_more = is_first || request.replaces_others || (request.wants_all && !x.wants_all)
                  || !std::ranges::includes(*x.names, names);
  x.kind = xds_kind_of(type_url);
  x.names = std::move(request.names);
  x.wants_all = request.wants_all;
  x.is_due = x.is_due || has_more;
  if (x.kind == xds_kind::endpoints) {
    x.is_due = is_first && names.empty(); // the catalog sends the others
    if (request.replaces_others)
      sent_hashes.clear();
    forget_endpoints_except(x.names);
    watch.endpoints = x.names;
    is_watch_outdated = true;
  } else if (x.kind == xds_kind::clusters && x.wants_all != watch.all_clusters) {
    watch.all_clusters = x.wants_all;
    all_clusters = nullptr;
    is_watch_outdated = true;
  } else if (x.kind == xds_kind::service_entries && !watch.service_entries) {
    watch.service_entries = true;
    is_watch_outdated = true;
  }
}

void xds_stream_state::forget_endpoints_except(const xds_names& names) {
  auto is_unwanted = [&](auto& x) { return !has_name(*names, x.first); };
  std::erase_if(unsent_endpoints, is_unwanted);
  std::erase_if(sent_hashes, is_unwanted);
}

void xds_stream_state::update_watch() {
  if (awaits_catalog || !std::exchange(is_watch_outdated, false))
    return;
  awaits_catalog = true;
  caf::anon_send(context->discovery.xds.catalog.get(), watch);
}

void xds_stream_state::on(const xds_catalog_restarted&) {
  awaits_catalog = false;
  is_watch_outdated = true;
  update_watch();
}

void xds_stream_state::on(const xds_changed& msg) {
  for (auto& [resource, content] : msg.endpoints) {
    auto sent = sent_hashes.find(resource);
    if (sent != sent_hashes.end() && sent->second == content->hash)
      unsent_endpoints.erase(resource);
    else if (has_name(*watch.endpoints, resource))
      unsent_endpoints[resource] = content;
  }
  if (msg.all_clusters && watch.all_clusters)
    all_clusters = msg.all_clusters;
  if (msg.service_entries)
    service_entries = msg.service_entries;
  awaits_catalog = awaits_catalog && !msg.is_response;
  update_watch();
  respond();
}

// --- responses ---

void xds_stream_state::on(const xds_writable& msg) {
  if (auto x = subscriptions.find(msg.type_url); x != subscriptions.end())
    x->second.is_sending = false;
  respond();
}

void xds_stream_state::respond() {
  for (auto& [type_url, x] : subscriptions) {
    if (x.is_sending || x.kind == xds_kind::mesh_config)
      continue;
    if (x.kind == xds_kind::endpoints)
      respond_with_endpoints(type_url, x);
    else
      respond_with_all(type_url, x);
  }
}

void xds_stream_state::respond_with_endpoints(const std::string& type_url, subscription& x) {
  if (unsent_endpoints.empty() && !x.is_due)
    return;
  std::string resources;
  xds_content_ptr last; // most responses have only one list, which is not copied
  auto end = unsent_endpoints.begin();
  for (; end != unsent_endpoints.end(); ++end) {
    auto& localities = end->second->bytes.text;
    if (last) {
      if (resources.size() + last->bytes.text.size() + localities.size() > xds_endpoint_bytes_max)
        break;
      resources += last->bytes.text;
    }
    resources += xds_assignment_start(end->first, localities);
    last = end->second;
  }
  if (!send(type_url, x, resources, last))
    return;
  for (auto i = unsent_endpoints.begin(); i != end; i = unsent_endpoints.erase(i))
    sent_hashes[i->first] = i->second->hash;
}

/// Clients delete the resources that such a response lacks.
void xds_stream_state::respond_with_all(const std::string& type_url, subscription& x) {
  bool is_clusters = x.kind == xds_kind::clusters;
  bool needs_list = x.kind == xds_kind::service_entries || (is_clusters && x.wants_all);
  auto list = !needs_list ? nullptr : is_clusters ? all_clusters : service_entries;
  if (needs_list && (!list || (list->is_partial && client->has_earlier_clusters)))
    return;
  if (!x.is_due && (!list || (x.sent_list && x.sent_list->hash == list->hash)))
    return;
  if (list && list->is_too_large) {
    auto why = "the list of all services exceeds "
               + std::to_string(context->options.xds.list_bytes_max)
               + " bytes: list fewer namespaces in nacre.discovery.namespaces";
    context->discovery.xds.refused.add(context->clock.steady(), why);
    x.is_sending = true;
    if (auto link = client->link.lock())
      link->close(xds_end::limit_reached, why);
    return;
  }
  std::string resources;
  for (auto& resource : *x.names)
    if (!list || !has_name(list->names, resource))
      resources += is_clusters ? xds_cluster(resource) : xds_listener(resource);
  if (!send(type_url, x, resources, list) || !list)
    return;
  if (is_clusters)
    repeat_endpoints_of_new_clusters(x.sent_list.get(), *list);
  x.sent_list = list;
}

void xds_stream_state::repeat_endpoints_of_new_clusters(const xds_content* before,
                                                        const xds_content& now) {
  auto is_new = [&](auto& x) {
    return has_name(now.names, x.first) && !(before && has_name(before->names, x.first));
  };
  if (std::erase_if(sent_hashes, is_new) > 0) {
    is_watch_outdated = true; // the catalog responds with all endpoints
    update_watch();
  }
}

bool xds_stream_state::send(const std::string& type_url, subscription& x,
                            const std::string& resources, const xds_content_ptr& shared) {
  message_body response(xds_response_start(type_url, responses + 1) + resources);
  address_budget::amount bytes = response.text.size();
  if (shared) {
    response.shared = {shared, &shared->bytes};
    bytes = {bytes.own, shared->bytes.text};
  }
  address_budget::share share;
  if (response.size() >= long_push_bytes) {
    share = context->memory.answers.take(client->ip, bytes, key(), &*waiter);
    if (!share)
      return false;
  }
  ++responses;
  ++context->discovery.xds.responses;
  x.is_due = false;
  x.is_sending = true;
  if (auto link = client->link.lock())
    link->respond(std::move(response), std::make_shared<unsent_response>(
                                         client->actor.get(), type_url, std::move(share)));
  return true;
}

// --- status ---

std::string xds_stream_state::key_of(const xds_client& x) {
  return x.address() + '#' + std::to_string(x.id);
}

std::string xds_stream_state::summary() const {
  return client->node.get().id + ": names " + std::to_string(watch.endpoints->size())
         + ", responses " + std::to_string(responses)
         + (client->rejection.get().empty() ? "" : ", has rejected one");
}

void xds_stream_state::details(json_writer& out) const {
  constexpr std::size_t listed_max = 100;
  auto node = client->node.get();
  out.field("nodeId", node.id)
    .field("agent", node.agent)
    .field("address", client->address())
    .field("responses", responses)
    .field("lastRejection", client->rejection.get());
  out.key("types").begin_array();
  for (auto& [type_url, x] : subscriptions)
    out.string(type_url);
  out.end_array().key("namesWithoutService").begin_array();
  std::size_t listed = 0;
  for (auto& resource : *watch.endpoints)
    if (!context->discovery.names.find(without_suffix(resource, context->options.xds.suffix))
           .service
        && listed++ < listed_max)
      out.string(resource);
  out.end_array();
}

// --- start and end ---

std::string open_xds_stream(caf::actor_system& system, const node_context_ptr& context,
                            const xds_client_ptr& client) {
  auto& xds = context->discovery.xds;
  auto now = context->clock.steady();
  if (!context->memory.all.admits(now))
    return "memory limit reached (nacre.limits.memory-bytes)";
  if (auto max = context->options.xds.streams_max; !xds.streams.add(client, max)) {
    auto why = "xDS stream limit reached (nacre.xds.streams-max = " + std::to_string(max) + ')';
    xds.refused.add(now, why);
    return why;
  }
  client->actor.set(system.spawn(xds_stream, context, client));
  caf::anon_send(xds.catalog.get(), supervise_xds_stream{client->id});
  return {};
}

void end_xds_stream(node_context& context, const xds_client& client) {
  context.discovery.xds.streams.remove(client.id);
  caf::anon_send(client.actor.get(), xds_call_ended{});
}

} // namespace nacre
