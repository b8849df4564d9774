#include "http/metrics/metric_families.hpp"
#include "protocol/discovery/dns_message.hpp"

namespace nacre {

namespace {

sample sample_of(const std::atomic<std::uint64_t>& x, metric_labels labels = {}) {
  return {std::move(labels), static_cast<double>(x.load())};
}

void add_dns_metrics(metric_families& out, const discovery_part& discovery) {
  constexpr std::pair<dns_code, const char*> codes[] = {
    {dns_code::noerror, "NOERROR"},   {dns_code::formerr, "FORMERR"},
    {dns_code::servfail, "SERVFAIL"}, {dns_code::nxdomain, "NXDOMAIN"},
    {dns_code::notimp, "NOTIMP"},     {dns_code::refused, "REFUSED"},
    {dns_code::badvers, "BADVERS"}};
  auto& dns = discovery.dns;
  std::vector<sample> responses;
  for (auto [code, name] : codes)
    responses.push_back(
      sample_of(dns.responses.at(static_cast<std::size_t>(code)), {{"code", name}}));
  out.push_back(counters("nacre_dns_responses_total", "DNS responses by their code", responses));
  out.push_back(counters("nacre_dns_cut_responses_total",
                         "DNS responses with only a part of the instances",
                         {sample_of(dns.cut_udp, {{"transport", "udp"}}),
                          sample_of(dns.cut_tcp, {{"transport", "tcp"}})}));
}

void add_xds_metrics(metric_families& out, const discovery_part& discovery) {
  auto& xds = discovery.xds;
  out.push_back(gauges("nacre_xds_streams", "Open xDS streams",
                       {{{}, static_cast<double>(xds.streams.size())}}));
  out.push_back(counters("nacre_xds_responses_total", "xDS responses", {sample_of(xds.responses)}));
  out.push_back(counters("nacre_xds_rejections_total", "xDS responses that a client has rejected",
                         {sample_of(xds.rejections)}));
}

} // namespace

void add_discovery_metrics(metric_families& out, const node_context& node) {
  if (node.options.dns.enabled)
    add_dns_metrics(out, node.discovery);
  if (node.options.xds.enabled)
    add_xds_metrics(out, node.discovery);
}

} // namespace nacre
