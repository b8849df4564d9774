#include "http/status/discovery_problems.hpp"

#include "protocol/discovery/service_names.hpp"

namespace nacre {

namespace {

/// So that a line of the status stays readable.
constexpr std::size_t shown_max = 5;

constexpr std::string_view istio_remedy =
  "To include them, give the service an address in nacre.istio.addresses. If they use HTTP and "
  "don't say so, add the port to nacre.istio.http-ports";

std::string full_name_of(const service_ref& service) {
  return host_name_of(service->view()).value_or("");
}

/// The first few of `all`.
std::string some_of(const auto& all, std::string_view separator, auto text_of) {
  std::string text;
  for (std::size_t i = 0; i < std::min(all.size(), shown_max); ++i)
    text.append(i == 0 ? "" : separator).append(text_of(all[i]));
  return all.size() > shown_max ? text.append(separator).append("and more") : text;
}

} // namespace

std::string meaning_of(const ambiguous_name& x, const std::string& suffix) {
  auto meant = x.meant ? full_name_of(x.meant) : "a service of another namespace";
  if (x.is_disputed)
    return x.name + '.' + suffix + " gets no answer, because it could mean " + meant + " or "
           + full_name_of(x.other);
  return x.name + '.' + suffix + " means " + meant + ", not " + full_name_of(x.other);
}

std::string istio_problem_of(const istio_ports& x) {
  auto number = [](std::uint16_t port) { return std::to_string(port); };
  if (!x.left_out.empty())
    return "instances are left out, because their port counts as TCP: "
           + some_of(x.left_out, ", ", number) + ". " + std::string(istio_remedy);
  if (x.has_more)
    return "callers can use only " + std::to_string(istio_ports_max) + " of its ports";
  return x.published.empty() ? "it has no instance with an IP address and a port" : "";
}

void add_discovery_problems(std::vector<problem>& all, const node_context& node,
                            const std::string& self) {
  auto& discovery = node.discovery;
  auto& opts = node.options;
  auto add = [&](const char* name, bool is_error, std::string what, std::string_view remedy) {
    all.push_back({name, is_error, self, std::move(what), std::string(remedy)});
  };
  if (auto why = discovery.dns.failure.get(); !why.empty())
    add("discovery-port-failed", true, "it does not serve DNS: " + why,
        "change nacos.naming.dns.port or nacos.naming.dns.bind-address, and restart it");
  if (auto why = discovery.xds.failure.get(); !why.empty())
    add("discovery-port-failed", true, "it does not serve xDS: " + why,
        "change nacos.istio.mcp.server.port, and restart it");
  if ((opts.dns.enabled || opts.xds.enabled) && !discovery.names.shows_any())
    add("discovery-shows-nothing", false,
        "DNS and xDS refuse all clients, because authentication is on",
        "list the namespaces that they may see in nacre.discovery.namespaces");
  if (auto count = discovery.names.shared_count(); count > 0)
    add("host-name-shared", false,
        "DNS and xDS give no answer for services that have the same host name (names: "
          + std::to_string(count) + ')',
        "search the log for host-name-shared, and rename or stop one service of each name");
  if (auto names = discovery.names.ambiguous_names(shown_max + 1, opts.dns.enabled);
      !names.empty()) {
    auto& suffix = opts.dns.enabled ? opts.dns.suffix : opts.xds.suffix;
    add("host-name-ambiguous", false,
        "short names have two meanings: "
          + some_of(names, "; ", [&](auto& x) { return meaning_of(x, suffix); }),
        "give consumers the full names, which nacre why SERVICE shows");
  }
  if (auto services = discovery.xds.left_out.get(); !services.empty())
    add("istio-left-out", false,
        "Istio lacks instances whose ports count as TCP: " + some_of(services, ", ", full_name_of),
        "nacre why SERVICE shows their ports. " + std::string(istio_remedy));
}

} // namespace nacre
