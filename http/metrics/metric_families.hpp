#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <prometheus/metric_family.h>

#include "actors/tables/request_times.hpp"
#include "http/server/http_call.hpp"

/// The series that `GET /nacos/actuator/prometheus` returns. Each function reads counters and
/// tables without asking an actor. Any thread.
namespace nacre {

using metric_families = std::vector<prometheus::MetricFamily>;
using metric_labels = std::vector<prometheus::ClientMetric::Label>;

struct sample {
  metric_labels labels;
  double value = 0;
};

prometheus::MetricFamily gauges(std::string_view name, std::string_view help,
                                const std::vector<sample>& samples);
prometheus::MetricFamily counters(std::string_view name, std::string_view help,
                                  const std::vector<sample>& samples);

/// Durations of one kind.
struct duration_sample {
  metric_labels labels;
  std::uint64_t count = 0;
  double sum_s = 0;
};

prometheus::MetricFamily summaries(std::string_view name, std::string_view help,
                                   const std::vector<duration_sample>& samples);

/// A member of a family of histograms.
prometheus::ClientMetric histogram_of(const duration_counter& times, metric_labels labels = {});

/// The families in the text format of Prometheus.
std::string to_text(const metric_families& all);

/// Series with the names that Nacos' dashboards and alerts use.
void add_nacos_metrics(metric_families& out, const http_call& c);

/// The only metrics with names of services and configurations.
void add_nacos_rankings(metric_families& out, const node_context& node);

/// nacre's own series, which start with `nacre_`.
void add_node_metrics(metric_families& out, const http_call& c);

/// What the bridges to Nacos do on this node.
void add_bridge_metrics(metric_families& out, const bridge_part& bridges);

/// The answers of DNS and xDS, if they are on.
void add_discovery_metrics(metric_families& out, const node_context& node);

/// The age and size of what this node has of other sites.
void add_site_metrics(metric_families& out, const node_context& node);

/// How long requests take, under Nacos' names and as histograms of nacre.
void add_request_metrics(metric_families& out, const request_times& times, steady_time now);

} // namespace nacre
