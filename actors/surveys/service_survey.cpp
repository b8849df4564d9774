#include "actors/surveys/service_survey.hpp"

#include "actors/cluster/cluster_report.hpp"
#include "actors/cluster/replication.hpp"
#include "actors/surveys/node_survey.hpp"

namespace nacre {

namespace {

using service_survey = node_survey<service_answer, std::vector<instance_record>>;

std::string service_comparison(const std::string& self, const service_ref& service,
                               const std::vector<instance_record>& own,
                               const service_survey::result& others) {
  bool equal = true;
  json_writer nodes;
  nodes.begin_array();
  for (auto& x : others) {
    nodes.begin_object().field("node", x.node).field("answered", x.missing.empty());
    if (!x.missing.empty())
      equal = false; // unknown
    else
      equal &= write_differences(nodes, own, x.answer);
    nodes.end_object();
  }
  nodes.end_array();
  json_writer out;
  out.begin_object()
    .field("mode", "cluster")
    .field("namespaceId", service->namespace_id)
    .field("service", service->grouped_name())
    .field("equal", equal)
    .field("self", self)
    .field("records", own.size())
    .key("nodes")
    .raw(nodes.view())
    .end_object();
  return out.take();
}

} // namespace

std::vector<instance_record> records_of_service(const node_context& context,
                                                const service_key_view& service, steady_time now) {
  std::vector<instance_record> records;
  auto view = context.naming.directory.find(service);
  if (!view)
    return records;
  auto cluster = context.cluster->now();
  view->publications.for_each([&](const publication_ptr& x) {
    if (auto known = context.cluster->replicas.find(x->lease->client, service))
      records.push_back(record_of(*cluster, *known, now));
  });
  return records;
}

void survey_service(const node_context& context, const service_ref& service, ticket_ptr answer,
                    steady_time now) {
  auto& cluster = *context.cluster;
  auto ask = [service](std::uint64_t id) {
    return service_query{id, service->namespace_id, service->group, service->name};
  };
  auto at_end = [self = cluster.self, service,
                 own = records_of_service(context, service->view(), now),
                 answer = std::move(answer)](const service_survey::result& others) {
    complete(answer, {ec::none, service_comparison(self, service, own, others)});
  };
  auto survey = std::make_shared<service_survey>(ask, &service_answer::records, std::move(at_end));
  ask_peers(cluster, cluster.peers.all(), survey);
}

} // namespace nacre
