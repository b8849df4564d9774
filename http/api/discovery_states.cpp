#include "http/api/discovery_states.hpp"

#include "config/host_name.hpp"
#include "protocol/discovery/service_names.hpp"

namespace nacre {

namespace {

void write_problem(json_writer& out, std::string_view problem) {
  problem.empty() ? out.null_field("problem") : out.field("problem", problem);
}

void write_host_name(json_writer& out, const node_context& node, const service_ref& service,
                     const std::string& suffix, const cell<std::string>& port_failure) {
  auto& names = node.discovery.names;
  auto name = host_name_of(service->view());
  auto owner = name ? names.find(*name) : nullptr;
  std::string_view problem;
  if (!port_failure.get().empty())
    problem = "this node could not open the port";
  else if (!names.shows(service->namespace_id))
    problem = "its namespace is not in nacre.discovery.namespaces";
  else if (!name || !is_host_name(*name + '.' + suffix))
    problem = "its name, group or namespace is not valid in a host name";
  else if (owner && owner != service)
    problem = "another service has the same host name";
  out.begin_object();
  problem.empty() ? out.field("name", name.value_or("") + '.' + suffix) : out.null_field("name");
  write_problem(out, problem);
  if (owner && owner != service && owner->namespace_id == service->namespace_id)
    out.field("takenBy", owner->grouped_name());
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

void write_discovery(json_writer& out, const node_context& node, const service_ref& service) {
  auto& opts = node.options;
  out.key("dns");
  opts.dns.enabled
    ? write_host_name(out, node, service, opts.dns.suffix, node.discovery.dns.failure)
    : (void)out.null();
  out.key("xds");
  opts.xds.enabled
    ? write_host_name(out, node, service, opts.xds.suffix, node.discovery.xds.failure)
    : (void)out.null();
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
