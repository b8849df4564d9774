#include "actors/configs/client_metrics.hpp"

#include <algorithm>
#include <vector>

#include "actors/base/joined_tickets.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

namespace {

constexpr std::size_t clients_asked_max = 64;

/// Other SDKs don't know the request, and neither does Java's client for services.
bool reports_metrics(const connection_info& x) {
  auto* module = find_metadata(x.labels, "module");
  return module && *module == "config" && x.client_version.starts_with("Nacos-Java-Client");
}

/// A client finds a configuration only under its own spelling of the public namespace.
std::string key_for_client(const connection_info& client, const config_key& key) {
  bool is_own = normal_namespace(client.tenant) == key.namespace_id;
  return group_key(key.data_id, key.group, is_own ? client.tenant : key.namespace_id);
}

} // namespace

void client_metrics::add(const json_value& reports) {
  for (auto& [id, report] : reports.members())
    if (auto text = report.string())
      reports_.emplace(id, *text);
}

void client_metrics::add_missing(const std::string& source, std::string_view why) {
  reports_[source] = json_writer().begin_object().field("error", why).end_object().take();
}

std::string client_metrics::json() const {
  json_writer out;
  out.begin_object();
  for (auto& [id, report] : reports_)
    out.field(id, report);
  return out.end_object().take();
}

void collect_client_metrics(const node_context& node, std::string_view ip, const config_key& key,
                            ticket_ptr answer) {
  auto clients = node.connections.table.all();
  std::erase_if(clients,
                [&](auto& x) { return x->info.client_ip != ip || !reports_metrics(x->info); });
  std::vector<std::string> ids;
  ids.reserve(clients.size());
  for (auto& x : clients)
    ids.push_back(x->info.id);
  auto at_end = [ids = std::move(ids),
                 answer = std::move(answer)](const std::vector<outcome>& results) {
    client_metrics all;
    for (std::size_t i = 0; i < results.size(); ++i) {
      auto& x = results[i];
      json_document body(x.ok() ? x.text : "{}");
      if (auto reports = body.root()["metrics"]; reports.is_object())
        all.add(reports);
      else
        all.add_missing(ids[i], x.code == ec::limit_reached ? x.text : "no answer");
    }
    complete(answer, {ec::none, all.json()});
  };
  auto tickets = joined_tickets(clients.size(), std::move(at_end));
  for (std::size_t i = 0; i < clients.size(); ++i)
    if (i < clients_asked_max)
      caf::anon_send(clients[i]->actor.get(),
                     ask_for_metrics{key_for_client(clients[i]->info, key), tickets[i]});
    else
      complete(tickets[i], {ec::limit_reached, "too many clients have this address"});
}

} // namespace nacre
