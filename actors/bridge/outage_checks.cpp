#include "actors/bridge/outage_checks.hpp"

#include "actors/cluster/cluster_context.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

/// Shorter interruptions are not worth any probe.
constexpr milliseconds outage_min{10'000};
constexpr milliseconds probe_interval{5'000};
/// Per call of `check`.
constexpr std::size_t probes_at_once = 50;
constexpr int failures_until_down = 3;

std::vector<std::string> members_of(const node_context& node) {
  std::vector<std::string> all;
  if (!node.cluster)
    return all;
  auto view = node.cluster->now();
  for (auto& x : view->members())
    all.push_back(x.address);
  return all;
}

} // namespace

outage_checks::outage_checks(node_context_ptr node, nacos_requests& requests, copy_import& copies)
  : node_(std::move(node)),
    requests_(requests),
    copies_(copies),
    policy_(node_->options, node_->own_ip) {}

void outage_checks::check(bool is_connected, steady_time now) {
  if (!node_->prober)
    return;
  if (is_connected) {
    lost_ = never;
    round_.clear();
    under_way_.clear();
    records_.clear();
    return;
  }
  if (lost_ == never)
    lost_ = now;
  if (now - lost_ < outage_min)
    return;
  if (round_.empty() && under_way_.empty() && now >= next_round_) {
    next_round_ = now + probe_interval;
    collect_targets();
  }
  probe_next();
}

void outage_checks::collect_targets() {
  auto nodes = members_of(*node_);
  copies_.for_each_copy([&](const service_ref& service, const instance& x) {
    if (!policy_.refuses(x.ip.view(), x.port, nodes))
      round_.push_back({service, x.metadata_id(), x.ip.str(), x.port});
  });
}

void outage_checks::probe_next() {
  std::vector<probe_order> orders;
  for (; !round_.empty() && orders.size() < probes_at_once; round_.pop_front()) {
    auto& next = round_.front();
    orders.push_back({++last_probe_, next.ip, next.port, checker_});
    under_way_.emplace(last_probe_, std::move(next));
  }
  if (orders.empty())
    return;
  requests_.probe(*node_->prober, std::move(orders), [this](const probe_answer& x) { judge(x); });
}

void outage_checks::judge(const probe_answer& x) {
  auto found = under_way_.extract(x.number);
  if (!found)
    return; // Nacos is back
  auto& [service, id, ip, port] = found.mapped();
  auto& known = records_[service->full_name() + ' ' + id];
  bool was_down = known.failures >= failures_until_down;
  if (x.what == probe_answer::kind::ok)
    known = {true, 0};
  else if (known.was_open)
    ++known.failures;
  bool is_down = known.failures >= failures_until_down;
  if (is_down == was_down)
    return;
  logs::bridge.info("copy-{} {} of {}: {}, while Nacos can't be reached",
                    is_down ? "unhealthy" : "healthy", id, service->full_name(), x.why);
  copies_.set_health(service, id, !is_down);
}

} // namespace nacre
