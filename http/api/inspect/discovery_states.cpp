#include "http/api/inspect/discovery_states.hpp"

#include "actors/tables/istio_view.hpp"
#include "config/host_name.hpp"
#include "http/status/discovery_problems.hpp"
#include "protocol/discovery/service_names.hpp"

namespace nacre {

namespace {

void write_problem(json_writer& out, std::string_view problem) {
  problem.empty() ? out.null_field("problem") : out.field("problem", problem);
}

void write_istio(json_writer& out, const istio_ports& x) {
  out.key("istio").begin_object();
  x.published.empty() ? out.null_field("name") : out.field("name", x.host);
  write_problem(out, istio_problem_of(x));
  out.end_object();
}

void write_host_name(json_writer& out, const node_context& node, const service_view& view,
                     bool is_dns) {
  auto& service = view.key;
  auto& suffix = is_dns ? node.options.dns.suffix : node.options.xds.suffix;
  auto& port_failure = is_dns ? node.discovery.dns.failure : node.discovery.xds.failure;
  auto& names = node.discovery.names;
  auto name = host_name_of(service->view());
  auto match = name && names.shows(service->namespace_id) ? names.find(*name) : name_match();
  auto& namesake = match.service == service ? match.rival : match.service;
  std::string_view problem;
  if (!port_failure.get().empty())
    problem = "this node could not open the port";
  else if (!names.shows(service->namespace_id))
    problem = "its namespace is not in nacre.discovery.namespaces";
  else if (!name || !is_host_name(*name + '.' + suffix))
    problem = "its name, group or namespace is not valid in a host name";
  else if (namesake)
    problem = "another service has the same host name";
  out.begin_object();
  problem.empty() ? out.field("name", name.value_or("") + '.' + suffix) : out.null_field("name");
  write_problem(out, problem);
  if (namesake && namesake->namespace_id == service->namespace_id)
    out.field("takenBy", namesake->grouped_name());
  out.key("ambiguousNames").begin_array();
  for (auto& x : names.ambiguous_names(service->view(), is_dns))
    out.string(meaning_of(x, suffix));
  out.end_array();
  if (!is_dns && problem.empty())
    write_istio(out, istio_ports_of(view, node.discovery.istio));
  out.end_object();
}

std::string_view problem_of_instance(const instance_state& x, bool is_dns) {
  if (auto state = x.name(); state != "available")
    return state == "offline"     ? "it is offline"
           : state == "unhealthy" ? "it is unhealthy"
                                  : "its weight is 0";
  auto target = target_of(x.effective);
  if (!target || (!target->address && (!is_dns || target->port == 0)))
    return "it has no IP address";
  if (!target->address)
    return "it has a host name instead of an IP address, so only SRV records contain it";
  if (target->port == 0)
    return is_dns ? "its port is 0, so SRV records don't contain it" : "its port is 0";
  return {};
}

} // namespace

void write_discovery(json_writer& out, const node_context& node, const service_view& service) {
  out.key("dns");
  node.options.dns.enabled ? write_host_name(out, node, service, true) : (void)out.null();
  out.key("xds");
  node.options.xds.enabled ? write_host_name(out, node, service, false) : (void)out.null();
}

void write_discovery(json_writer& out, const node_context& node, const instance_state& x) {
  for (bool is_dns : {true, false}) {
    out.key(is_dns ? "dns" : "xds");
    if (is_dns ? node.options.dns.enabled : node.options.xds.enabled) {
      write_problem(out.begin_object(), problem_of_instance(x, is_dns));
      out.end_object();
    } else {
      out.null();
    }
  }
}

} // namespace nacre
