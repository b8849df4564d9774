// Clients with their instances and subscriptions in /v2 and /v3 (Nacos `ClientInfoControllerV2`,
// `ClientControllerV3`). Collected from the views of all services, because there is no separate
// table of clients.
#include <set>
#include <tuple>

#include "actors/cluster/cluster_context.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/naming/service_lookup.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// A client, collected from the views of all services.
struct client_record {
  client_id id;
  steady_time renewed = never;
  std::vector<std::pair<service_ref, publication_ptr>> publications{};
  std::vector<std::pair<service_ref, subscriber_ptr>> subscriptions{};
};

template <class F>
void for_each_hold(const http_call& c, F f) {
  c.context().naming.directory.for_each(
    [&](const service_ref& key, const service_actor&, const service_view_ptr& view) {
      if (!view)
        return;
      view->publications.for_each(
        [&](const publication_ptr& x) { f(key, *x->lease, x, subscriber_ptr{}); });
      view->subscribers.for_each(
        [&](const subscriber_ptr& x) { f(key, *x->lease, publication_ptr{}, x); });
    });
}

client_record find_client(const http_call& c) {
  auto id = c.text("clientId");
  client_record record;
  bool found = false;
  for_each_hold(c, [&](const service_ref& key, const lease& lease, const publication_ptr& published,
                       const subscriber_ptr& subscribed) {
    if (!id.starts_with(lease.client.ip) || lease.client.to_string() != id)
      return;
    found = true;
    record.id = lease.client;
    record.renewed = std::max(record.renewed, lease.renewed.load());
    if (published)
      record.publications.emplace_back(key, published);
    else
      record.subscriptions.emplace_back(key, subscribed);
  });
  if (c.context().connections.table.find(id)) {
    record.id = {id, 0, client_kind::connection};
    found = true;
  }
  if (!found)
    c.refuse(result_code::resource_not_found, "clientId [ " + shortened(id, 128) + " ] not exist",
             404);
  return record;
}

std::optional<reply> list_clients(http_call& c) {
  std::set<std::string> ids;
  for_each_hold(c, [&](const service_ref&, const lease& lease, const auto&, const auto&) {
    ids.insert(lease.client.to_string());
  });
  c.context().connections.table.for_each([&](const connection_ptr& x) { ids.insert(x->info.id); });
  json_writer out;
  out.begin_array();
  for (auto& id : ids)
    out.string(id);
  out.end_array();
  return c.value(out);
}

/// The node to which the client is connected, or empty if it is unknown.
std::string holder_of(const http_call& c, const client_record& record) {
  for (auto& [key, x] : record.publications)
    if (auto known = c.context().cluster->replicas.find(record.id, key->view());
        known && known->owner)
      return known->owner->node;
  return {};
}

/// The address in the id of a connection, which is `<ms>_<ip>_<port>`.
std::pair<std::string_view, std::string_view> address_in(std::string_view id) {
  auto first = id.find('_');
  auto last = id.rfind('_');
  if (first == last)
    return {};
  return {id.substr(first + 1, last - first - 1), id.substr(last + 1)};
}

std::optional<reply> show_client(http_call& c) {
  auto connected = c.context().connections.table.find(c.text("clientId"));
  auto client =
    connected ? client_record{{connected->info.id, 0, client_kind::connection}} : find_client(c);
  auto& id = client.id;
  // This node knows only the id of a connection that another node holds.
  bool is_remote = !connected && id.kind == client_kind::remote_connection;
  std::string_view ip = id.ip;
  std::string port = std::to_string(id.port);
  if (connected) {
    ip = connected->info.client_ip;
    port = connected->info.remote_address.substr(connected->info.remote_address.rfind(':') + 1);
  } else if (is_remote) {
    std::tie(ip, port) = address_in(id.ip);
  }
  json_writer out;
  out.begin_object()
    .field("clientId", id.to_string())
    .field("ephemeral", connected || is_remote || id.kind == client_kind::ephemeral)
    .field("lastUpdatedTime",
           to_ms(c.context().clock.wall(connected ? connected->active.load() : client.renewed)))
    .field("clientType", connected || is_remote ? "connection" : "ipPort");
  if (connected)
    out.field("connectType", "GRPC")
      .field("appName", connected->info.app)
      .field("version", connected->info.client_version);
  if (is_remote)
    out.field("connectType", "GRPC").null_field("appName").null_field("version");
  out.field("clientIp", ip).key("clientPort");
  c.row->is_v3() ? out.integer(parse_int32(port).value_or(0)) : out.string(port);
  if (is_remote)
    out.field("node", holder_of(c, client));
  out.end_object();
  return c.value(out);
}

// --- the services of a client ---

/// Starts an object of the lists of one client (Nacos `ClientServiceInfo`).
json_writer& begin_service(json_writer& out, const service_key& key, bool v3) {
  return out.begin_object()
    .field(v3 ? "namespaceId" : "namespace", key.namespace_id)
    .field(v3 ? "groupName" : "group", key.group)
    .field("serviceName", key.name);
}

/// Starts an object for an instance (Nacos `ClientPublisherInfo`).
json_writer& begin_publisher(json_writer& out, const publication& x, const instance& one, bool v3) {
  out.begin_object();
  if (v3)
    out.field("clientId", x.lease->client.to_string());
  return out.field("ip", one.ip)
    .field("port", one.port)
    .field(v3 ? "clusterName" : "cluster", one.cluster_name);
}

/// Starts an object for a subscriber (Nacos `ClientSubscriberInfo`).
json_writer& begin_subscriber(json_writer& out, const subscriber& x) {
  return out.begin_object()
    .field("clientId", x.lease->client.to_string())
    .field("appName", x.app)
    .field("agent", x.agent)
    .field("address", x.address());
}

std::optional<reply> list_published(http_call& c) {
  bool v3 = c.row->is_v3();
  json_writer out;
  out.begin_array();
  for (auto& [key, x] : find_client(c).publications)
    for (auto& one : x->instances) {
      begin_service(out, *key, v3).key(v3 ? "publisherInfo" : "registeredInstance");
      begin_publisher(out, *x, one, v3).end_object();
      if (v3)
        out.null_field("subscriberInfo");
      out.end_object();
    }
  out.end_array();
  return c.value(out);
}

std::optional<reply> list_subscribed(http_call& c) {
  bool v3 = c.row->is_v3();
  json_writer out;
  out.begin_array();
  for (auto& [key, x] : find_client(c).subscriptions) {
    begin_service(out, *key, v3);
    if (v3)
      begin_subscriber(out.null_field("publisherInfo").key("subscriberInfo"), *x).end_object();
    else
      out.key("subscriberInfo")
        .begin_object()
        .field("app", x->app)
        .field("agent", x->agent)
        .field("addr", x->address())
        .end_object();
    out.end_object();
  }
  out.end_array();
  return c.value(out);
}

// --- the clients of a service ---

/// An optional address, which selects clients.
struct address_filter {
  explicit address_filter(const http_call& c) : ip(c.text("ip", "")), port(c.number("port", -1)) {}
  bool matches(std::string_view x, std::uint16_t p) const {
    return (ip.empty() || ip == x) && (port < 0 || port == p);
  }
  std::string ip;
  std::int32_t port;
};

std::optional<reply> list_publishers_of(http_call& c) {
  bool v3 = c.row->is_v3();
  auto service = c.service();
  address_filter filter(c);
  json_writer out;
  out.begin_array();
  auto view = c.context().naming.directory.find(service->view());
  // As in Nacos, v2 finds nothing without both ip and port.
  if (view && (v3 || (!filter.ip.empty() && filter.port >= 0)))
    view->publications.for_each([&](const publication_ptr& x) {
      for (auto& one : x->instances)
        if (filter.matches(one.ip, one.port)) {
          begin_publisher(out, *x, one, v3);
          if (!v3)
            out.field("clientId", x->lease->client.to_string());
          out.end_object();
        }
    });
  out.end_array();
  return c.value(out);
}

std::optional<reply> list_subscribers_of(http_call& c) {
  auto service = c.service();
  address_filter filter(c);
  json_writer out;
  out.begin_array();
  if (auto view = c.context().naming.directory.find(service->view()))
    view->subscribers.for_each([&](const subscriber_ptr& x) {
      auto& client = x->lease->client;
      if (!filter.matches(x->ip(), client.port))
        return;
      if (c.row->is_v3()) {
        begin_subscriber(out, *x);
      } else {
        out.begin_object()
          .field("clientId", client.to_string())
          .field("ip", x->ip())
          .field("port", client.port);
      }
      out.end_object();
    });
  out.end_array();
  return c.value(out);
}

} // namespace

std::vector<api_call> client_calls() {
  using enum http_method;
  using enum api_style;
  // Clients can use services in any namespace, so a permission for one namespace is not enough.
  constexpr auto admin_v2 = needs_resource("nacos/admin");
  constexpr auto admin_v3 = needs_resource("/v3/admin/ns/client");
  constexpr auto list = "Lists clients";
  constexpr auto show = "Shows a client";
  constexpr auto published = "Lists the instances that a client has registered";
  constexpr auto subscribed = "Lists the services that a client has subscribed to";
  constexpr auto publishers = "Lists the clients that have registered instances of a service";
  constexpr auto subscribers = "Lists the clients that have subscribed to a service";
  return {
    {get, "/v2/ns/client/list", main_api, list_clients, naming, admin_v2, cost::scan, list},
    {get, "/v3/admin/ns/client/list", admin_api, list_clients, naming, admin_v3, cost::scan, list},

    {get, "/v2/ns/client", main_api, show_client, naming, admin_v2, cost::scan, show},
    {get, "/v3/admin/ns/client", admin_api, show_client, naming, admin_v3, cost::scan, show},

    {get, "/v2/ns/client/publish/list", main_api, list_published, naming, admin_v2, cost::scan,
     published},
    {get, "/v3/admin/ns/client/publish/list", admin_api, list_published, naming, admin_v3,
     cost::scan, published},

    {get, "/v2/ns/client/subscribe/list", main_api, list_subscribed, naming, admin_v2, cost::scan,
     subscribed},
    {get, "/v3/admin/ns/client/subscribe/list", admin_api, list_subscribed, naming, admin_v3,
     cost::scan, subscribed},

    {get, "/v2/ns/client/service/publisher/list", main_api, list_publishers_of, naming, admin_v2,
     cost::scan_if<names_large_service>, publishers},
    {get, "/v3/admin/ns/client/service/publisher/list", admin_api, list_publishers_of, naming,
     needs_naming, cost::scan_if<names_large_service>, publishers},

    {get, "/v2/ns/client/service/subscriber/list", main_api, list_subscribers_of, naming, admin_v2,
     cost::scan_if<names_large_service>, subscribers},
    {get, "/v3/admin/ns/client/service/subscriber/list", admin_api, list_subscribers_of, naming,
     needs_naming, cost::scan_if<names_large_service>, subscribers},
  };
}

} // namespace nacre
