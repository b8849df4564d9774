#include "http/api/cluster/connection_list.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "actors/base/countdown.hpp"
#include "actors/cluster/client_loads.hpp"
#include "http/api/admin_call.hpp"

namespace nacre {

namespace {

// --- one by one ---

void write_node(json_writer& out, const node_load& x) {
  out.begin_object().field("address", x.address).key("clients");
  x.clients ? out.integer(static_cast<std::int64_t>(*x.clients)) : out.null();
  out.field("takesClients", x.takes_clients).end_object();
}

/// Maximum number of services in each list of a client.
constexpr std::size_t services_shown_max = 1'000;

void write_services(json_writer& out, std::string_view name, const std::vector<service_ref>& all) {
  out.key(name).begin_array();
  for (std::size_t i = 0; i < std::min(all.size(), services_shown_max); ++i)
    out.begin_object()
      .field("namespaceId", all[i]->namespace_id)
      .field("service", all[i]->grouped_name())
      .end_object();
  out.end_array();
}

void write_services(json_writer& out, const services_of_client& x) {
  write_services(out, "publishes", x.published);
  write_services(out, "subscribes", x.subscribed);
  auto left_out = [](auto& all) { return all.size() - std::min(all.size(), services_shown_max); };
  if (auto count = left_out(x.published) + left_out(x.subscribed); count > 0)
    out.field("servicesLeftOut", count);
}

/// A page of connections.
struct connection_page {
  std::vector<connection_ptr> rows;
  /// What each client publishes and subscribes to. Empty if the caller didn't ask for it.
  std::vector<std::shared_ptr<services_of_client>> services;
  /// Number of connections in all pages.
  std::size_t found = 0;
  /// The clients of each node, as JSON.
  std::string nodes;
};

outcome report(const connection_page& page, steady_time now) {
  json_writer out;
  out.begin_object().key("nodes").raw(page.nodes).key("connections").begin_array();
  for (std::size_t i = 0; i < page.rows.size(); ++i) {
    auto& x = *page.rows[i];
    out.begin_object()
      .field("id", x.info.id)
      .field("ip", x.info.client_ip)
      .field("app", x.info.app)
      .field("version", x.info.client_version)
      .field("tls", x.info.uses_tls)
      .field("connectedAt", to_ms(x.info.connected_at))
      .field("silentMs", to_ms(now - x.active.load()));
    if (!page.services.empty())
      write_services(out, *page.services[i]);
    out.end_object();
  }
  out.end_array().field("found", page.found).end_object();
  return {ec::none, out.take()};
}

std::string loads_of_nodes(const http_call& c) {
  auto& node = c.context();
  json_writer out;
  out.begin_array();
  write_node(out, {c.own_address(), 0, node.connections.table.size(), takes_clients(node)});
  for (auto& x : loads_of_others(node))
    write_node(out, x);
  out.end_array();
  return out.take();
}

/// Asks the clients' actors, as only they know the services.
std::optional<reply> answer_with_services(const http_call& c, connection_page page) {
  auto now = c.context().clock.steady();
  auto shared = std::make_shared<connection_page>(std::move(page));
  auto done = std::make_shared<countdown>(
    [shared, now, answer = c.later(report_or_error)] { complete(answer, report(*shared, now)); });
  for (auto& x : shared->rows) {
    auto& services = shared->services.emplace_back(std::make_shared<services_of_client>());
    caf::anon_send(x->actor.get(), list_services_of_client{services, done});
  }
  return std::nullopt;
}

// --- by application ---

/// The clients with the same application and version.
struct client_group {
  std::size_t clients = 0;
  std::size_t without_tls = 0;
  std::size_t silent = 0;
  std::set<std::string_view> ips;
};

/// The application and the version of the SDK.
using group_name = std::pair<std::string_view, std::string_view>;

/// @param all must outlive the result
std::vector<std::pair<group_name, client_group>>
largest_groups(const std::vector<connection_ptr>& all, steady_time now) {
  /// SDKs send something at least this often.
  constexpr milliseconds silent_after{10'000};
  constexpr std::size_t ips_max = 12;
  std::map<group_name, client_group> groups;
  for (auto& x : all) {
    auto& group = groups[{x->info.app, x->info.client_version}];
    ++group.clients;
    group.without_tls += x->info.uses_tls ? 0 : 1;
    bool is_inside = x->info.id.starts_with(bridge_prefix); // it never sends anything
    group.silent += !is_inside && now - x->active.load() > silent_after ? 1 : 0;
    if (group.ips.size() < ips_max)
      group.ips.insert(x->info.client_ip);
  }
  std::vector<std::pair<group_name, client_group>> sorted(std::from_range, groups);
  std::ranges::stable_sort(sorted,
                           [](auto& a, auto& b) { return a.second.clients > b.second.clients; });
  return sorted;
}

} // namespace

std::optional<reply> show_connections(http_call& c) {
  c.audit = audited::refusals; // pages that follow the node ask every few seconds
  auto offset = static_cast<std::size_t>(std::max(c.int_or("offset", 0), 0));
  auto ip = c.optional("ip");
  auto limit =
    static_cast<std::size_t>(std::clamp(c.int_or("limit", 100), 0, ip.empty() ? 10'000 : 100));
  connection_page page;
  page.nodes = loads_of_nodes(c);
  page.rows = c.context().connections.table.all();
  if (!ip.empty())
    std::erase_if(page.rows,
                  [&](auto& x) { return x->info.client_ip != ip && x->info.remote_ip != ip; });
  page.found = page.rows.size();
  page.rows.erase(page.rows.begin(),
                  page.rows.begin() + static_cast<std::ptrdiff_t>(std::min(offset, page.found)));
  page.rows.resize(std::min(limit, page.rows.size()));
  if (!ip.empty())
    return answer_with_services(c, std::move(page));
  return json_reply(report(page, c.context().clock.steady()).text);
}

std::optional<reply> show_connection_groups(http_call& c) {
  constexpr std::size_t groups_max = 200;
  c.audit = audited::refusals;
  auto all = c.context().connections.table.all();
  auto groups = largest_groups(all, c.context().clock.steady());
  json_writer out;
  out.begin_object().field("clients", all.size()).key("groups").begin_array();
  for (std::size_t i = 0; i < std::min(groups.size(), groups_max); ++i) {
    auto& [name, x] = groups[i];
    out.begin_object()
      .field("app", name.first)
      .field("version", name.second)
      .field("clients", x.clients)
      .field("withoutTls", x.without_tls)
      .field("silent", x.silent)
      .key("ips")
      .begin_array();
    for (auto address : x.ips)
      out.string(address);
    out.end_array().end_object();
  }
  out.end_array().field("found", groups.size()).end_object();
  return json_reply(out.take());
}

answer_joiner join_connection_groups(const http_call&) {
  return [](json_writer& out, const peer_answers& nodes) {
    struct sum {
      std::map<std::string_view, std::int64_t> counts;
      std::set<std::string> ips;
    };
    std::map<std::pair<std::string, std::string>, sum> all;
    std::int64_t clients = 0, unlisted = 0;
    for (const auto& [node, json] : nodes.answered) {
      clients += json["clients"].integer();
      unlisted += json["found"].integer() - std::ssize(json["groups"].elements());
      for (auto& x : json["groups"].elements()) {
        auto& same = all[{x["app"].text(), x["version"].text()}];
        for (const auto* key : {"clients", "withoutTls", "silent"})
          same.counts[key] += x[key].integer();
        for (auto& ip : x["ips"].elements())
          same.ips.insert(ip.text());
      }
    }
    std::vector<std::pair<std::pair<std::string, std::string>, sum>> sorted(std::from_range, all);
    std::ranges::stable_sort(sorted, std::greater(),
                             [](auto& x) { return x.second.counts.at("clients"); });
    out.field("clients", clients).field("unlisted", unlisted).key("groups").begin_array();
    for (auto& [name, x] : sorted) {
      out.begin_object().field("app", name.first).field("version", name.second);
      for (auto& [key, count] : x.counts)
        out.field(key, count);
      out.key("ips").begin_array();
      for (const auto& ip : x.ips)
        out.string(ip);
      out.end_array().end_object();
    }
    out.end_array();
  };
}

} // namespace nacre
