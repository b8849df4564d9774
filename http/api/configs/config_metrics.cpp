// Reports of clients about their copies of a configuration (Nacos `ClientMetricsController`).
#include "actors/configs/client_metrics.hpp"
#include "actors/surveys/read_survey.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/configs/config_call.hpp"
#include "http/server/check_access.hpp"
#include "http/server/router.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr auto node_metrics_path = "/v1/cs/metrics/current";

std::string_view required_client_ip(const http_call& c) {
  auto ip = c.optional("ip");
  if (ip.empty())
    refuse_missing(c, "ip");
  return ip;
}

ticket_ptr later_metrics(const http_call& c) {
  return c.later(
    [how = c.speaks](const outcome& result) { return done_reply(how, result, result.text); });
}

std::optional<reply> client_metrics_of_node(http_call& c) {
  auto ip = required_client_ip(c);
  auto key = required_config(c);
  collect_client_metrics(c.context(), ip, key, later_metrics(c));
  return std::nullopt;
}

std::string merged_client_metrics(const std::vector<node_answer>& nodes) {
  client_metrics all;
  for (auto& x : nodes)
    if (!x.missing.empty())
      all.add_missing(x.node, x.missing);
    else if (x.answer.status != 200)
      all.add_missing(x.node, "status " + std::to_string(x.answer.status));
    else
      all.add(json_answer(x.answer.body).root());
  return all.json();
}

std::optional<reply> client_metrics_of_cluster(http_call& c) {
  auto ip = required_client_ip(c);
  auto key = required_config(c);
  read_query query{0, "GET", node_metrics_path,
                   "ip=" + url_encoded(ip) + "&tenant=" + url_encoded(key.namespace_id)
                     + "&group=" + url_encoded(key.group) + "&dataId=" + url_encoded(key.data_id),
                   reader_of(c)};
  // The call for one node may need a login although this one doesn't.
  query.caller.unrestricted |= !is_protected(c, *c.row);
  auto survey = std::make_shared<read_survey>(
    query, [answer = later_metrics(c)](const std::vector<node_answer>& nodes) {
      complete(answer, {ec::none, merged_client_metrics(nodes)});
    });
  auto self = c.own_address();
  survey->expect(self);
  c.routes->read({query.path, query.query, query.caller, true},
                 [survey, self](read_answer x, milliseconds) { survey->take(self, std::move(x)); });
  if (auto& cluster = c.context().cluster)
    ask_peers(*cluster, cluster->peers.all(), survey);
  return std::nullopt;
}

} // namespace

std::vector<api_call> config_metric_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto one = uncached(named_config);
  constexpr auto node = "Asks the clients of this node at the address `ip` what they have of a "
                        "configuration";
  constexpr auto cluster = "Asks the clients of all nodes at the address `ip` what they have of a "
                           "configuration";
  return {
    {get, node_metrics_path, main_api, client_metrics_of_node, v1, needs_config, cost::scan, node,
     one},
    {get, "/v3/admin/cs/metrics/ip", admin_api, client_metrics_of_node, result, needs_config,
     cost::scan, node, one},
    {get, "/v1/cs/metrics/cluster", main_api, client_metrics_of_cluster, v1, needs_config,
     cost::survey, cluster, one},
    {get, "/v3/admin/cs/metrics/cluster", admin_api, client_metrics_of_cluster, result,
     needs_config, cost::survey, cluster, one},
  };
}

} // namespace nacre
