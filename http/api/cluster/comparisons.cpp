// Calls that compare this node with the other members.
#include "actors/cluster/cluster_report.hpp"
#include "actors/surveys/difference_survey.hpp"
#include "actors/surveys/service_survey.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/caller_rights.hpp"

namespace nacre {

namespace {

std::optional<reply> show_cluster(http_call& c) {
  auto& cluster = c.context().cluster;
  if (!cluster)
    return json_reply(R"({"mode":"standalone"})");
  json_writer out;
  write_cluster(out, c.context());
  return json_reply(out.take());
}

service_ref compared_service(const http_call& c) { return named_service(c, "service"); }

/// Compares the instances of a service on all nodes with those on this node.
std::optional<reply> show_differences(http_call& c) {
  auto service = compared_service(c);
  if (!service)
    throw refusal{report_or_error({ec::illegal_value, "the parameter 'service' is missing"})};
  if (!c.context().cluster)
    return json_reply(R"({"mode":"standalone","equal":true})");
  survey_service(c.context(), service, c.later(report_or_error), c.context().clock.steady());
  return std::nullopt;
}

std::string write_differing(const difference_report& x, const read_rights& rights) {
  constexpr std::size_t listed_max = 100;
  std::size_t found = 0;
  json_writer out;
  out.begin_object()
    .field("mode", "cluster")
    .field("equal", x.services.empty() && x.gaps.empty())
    .key("services")
    .begin_array();
  for (auto& one : x.services) {
    if (!rights.may_read(one.service->view()) || ++found > listed_max)
      continue;
    out.begin_object()
      .field("namespaceId", one.service->namespace_id)
      .field("service", one.service->grouped_name())
      .key("nodes")
      .begin_array();
    for (auto& node : one.nodes)
      out.string(node);
    out.end_array().end_object();
  }
  out.end_array().field("found", found).key("missingNodes").begin_array();
  for (auto& one : x.gaps)
    out.begin_object().field("node", one.node).field("why", one.why).end_object();
  out.end_array().end_object();
  return out.take();
}

/// Compares the instances of all services on all nodes with those on this node.
std::optional<reply> list_differing(http_call& c) {
  if (!c.context().cluster)
    return json_reply(
      R"({"mode":"standalone","equal":true,"services":[],"found":0,"missingNodes":[]})");
  auto write = [rights = rights_of(c)](const difference_report& x) {
    return write_differing(x, rights);
  };
  survey_differences(c.context(), write, c.later(report_or_error));
  return std::nullopt;
}

} // namespace

std::vector<api_call> comparison_calls() {
  using enum http_method;
  using enum api_style;
  return {
    {get, "/nacre/admin/cluster", main_api, show_cluster, own, needs_login(reveals::nothing),
     cost::small, "Members, links between them, and what differs"},
    {get, "/nacre/admin/cluster/diff", main_api, show_differences, own, needs_naming, cost::cluster,
     "The instances of one service on each node", call_details{.service = compared_service}},
    {get, "/nacre/admin/cluster/differing", main_api, list_differing, own,
     needs_login(reveals::permitted), cost::cluster,
     "The services whose instances differ between nodes"},
  };
}

} // namespace nacre
