#include "http/metrics/chart_sampler.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <numeric>
#include <utility>

#include "actors/cluster/cluster_context.hpp"
#include "config/usable_cores.hpp"
#include "http/metrics/machine_load.hpp"
#include "http/server/http_request.hpp"

namespace nacre {

namespace {

constexpr std::size_t steps_per_minute = milliseconds(60'000) / chart_table::step;

/// Maximum number of kinds of requests in the table.
constexpr std::size_t kinds_max = 20;

/// Most requests should be faster than the time in the charts.
constexpr double fast_share = 0.99;

/// These requests wait until something changes, so their durations say nothing about the node.
constexpr std::string_view waiting_paths[] = {"/v1/cs/configs/listener", "/nacre/admin/live"};

using counts_type = duration_counter::counts_type;

counts_type difference(const counts_type& before, const counts_type& now) {
  counts_type result{};
  std::transform(now.begin(), now.end(), before.begin(), result.begin(), std::minus<>());
  return result;
}

std::optional<double> slow_ms(const counts_type& before, const counts_type& now) {
  auto slow = quantile(difference(before, now), fast_share);
  return slow ? std::optional(std::chrono::duration<double, std::milli>(*slow).count())
              : std::nullopt;
}

/// Counters of a member that was removed are missing, so the sum can decrease.
double grown(std::uint64_t before, std::uint64_t now) {
  return now > before ? static_cast<double>(now - before) : 0;
}

double seconds_between(steady_time before, steady_time now) {
  return std::chrono::duration<double>(now - before).count();
}

/// Committed changes, and changes of ephemeral instances. A node sends its own to all others.
std::uint64_t replicated_changes(const node_context& node) {
  std::uint64_t sent = 0;
  std::uint64_t received = 0;
  if (node.cluster)
    for (auto& x : node.cluster->peers.all()) {
      sent = std::max(sent, x->counters.records_sent.load());
      received += x->counters.records_received;
    }
  return node.store.published_changes + sent + received;
}

} // namespace

chart_sampler::chart_sampler(node_context_ptr node, std::shared_ptr<const request_times> times)
  : node_(std::move(node)), times_(std::move(times)), cores_(static_cast<double>(usable_cores())) {}

void chart_sampler::update() {
  constexpr auto step = chart_table::step;
  auto now = node_->clock.steady();
  if (due_ == never) // steps of all nodes end at the same times
    due_ = now + step - node_->clock.wall().time_since_epoch() % step;
  if (now < due_)
    return;
  auto missed = (now - due_) / step;
  auto ended = due_ + missed * step;
  due_ = ended + step;
  auto next = read(now);
  if (!last_minute_.empty())
    node_->work.charts.add(values_between(last_minute_.back(), next), node_->clock.wall(ended),
                           most_frequent(last_minute_.front(), next),
                           static_cast<std::size_t>(missed));
  last_minute_.push_back(std::move(next));
  if (last_minute_.size() > steps_per_minute)
    last_minute_.pop_front();
}

chart_sampler::totals chart_sampler::read(steady_time now) const {
  totals x;
  x.at = now;
  x.cpu_time = process_cpu_time();
  x.pushes = node_->push.times.counts();
  x.changes = replicated_changes(*node_);
  if (times_)
    read_requests(x);
  return x;
}

/// The names of requests are those in the metrics.
void chart_sampler::read_requests(totals& x) const {
  constexpr std::uint32_t first_own_error = 500; // lower codes are errors of clients
  auto add = [&](std::string name, const duration_counter& times, bool failed, bool waits) {
    auto counts = times.counts();
    auto all = std::accumulate(counts.begin(), counts.end(), std::uint64_t{0});
    auto& same = x.requests[std::move(name)];
    same.count += all;
    same.slowest = std::max(same.slowest, times.recent_max(x.at));
    x.all_requests += all;
    x.failed_requests += failed ? all : 0;
    if (!waits)
      std::transform(counts.begin(), counts.end(), x.durations.begin(), x.durations.begin(),
                     std::plus<>());
  };
  times_->http.for_each([&](std::string_view path, std::uint32_t result, const auto& times) {
    std::string name(name_of(static_cast<http_method>(result >> 16)));
    bool waits = std::ranges::contains(waiting_paths, path);
    add(name.append(" ").append(path.empty() ? "NOT_FOUND" : path), times,
        (result & 0xffff) >= first_own_error, waits);
  });
  times_->rpc.for_each([&](std::string_view type, std::uint32_t error, const auto& times) {
    add(std::string(type.empty() ? "unknown" : type), times, error >= first_own_error, false);
  });
}

chart_values chart_sampler::values_between(const totals& before, const totals& now) const {
  auto& node = *node_;
  auto seconds = seconds_between(before.at, now.at);
  auto number = [](auto x) { return static_cast<double>(x); };
  chart_values x;
  x[chart::requests] = grown(before.all_requests, now.all_requests) / seconds;
  x[chart::failed_requests] = grown(before.failed_requests, now.failed_requests) / seconds;
  x[chart::slow_requests] = slow_ms(before.durations, now.durations);
  x[chart::push] = slow_ms(before.pushes, now.pushes);
  x[chart::changes] = grown(before.changes, now.changes) / seconds;
  x[chart::cpu] =
    100 * std::chrono::duration<double>(now.cpu_time - before.cpu_time).count() / seconds / cores_;
  x[chart::memory] = number(node.memory.all.used().load());
  x[chart::grpc_clients] = number(node.connections.table.size());
  x[chart::http_connections] = number(node.connections.http.load());
  x[chart::instances] = number(node.naming.instances.load());
  return x;
}

std::vector<request_rate> chart_sampler::most_frequent(const totals& before, const totals& now) {
  auto seconds = seconds_between(before.at, now.at);
  std::vector<request_rate> rates;
  for (auto& [name, x] : now.requests) {
    auto earlier = before.requests.find(name);
    auto count = grown(earlier == before.requests.end() ? 0 : earlier->second.count, x.count);
    if (count > 0)
      rates.push_back({name, count / seconds, x.slowest});
  }
  std::ranges::stable_sort(rates, [](auto& a, auto& b) { return a.per_second > b.per_second; });
  if (rates.size() > kinds_max)
    rates.resize(kinds_max);
  return rates;
}

} // namespace nacre
