#include "protocol/discovery/targets.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <tuple>

#include "config/host_name.hpp"
#include "protocol/discovery/service_names.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::uint32_t in_hundredths(double weight) {
  constexpr double max = 1e9;
  return static_cast<std::uint32_t>(weight > 0 ? std::clamp(std::round(weight * 100), 1., max) : 1);
}

/// Small numbers, because proxies have few steps, and restore a weight one step at a time.
void set_shares(std::vector<service_target>& all) {
  constexpr std::uint64_t share_max = 255;
  std::uint64_t divisor = 0, highest = 0;
  for (auto& x : all) {
    divisor = std::gcd(divisor, std::uint64_t{x.weight_hundredths});
    highest = std::max<std::uint64_t>(highest, x.weight_hundredths);
  }
  for (auto& x : all) {
    auto share = highest <= share_max * divisor
                   ? x.weight_hundredths / divisor
                   : (x.weight_hundredths * share_max + highest / 2) / highest;
    x.share = static_cast<std::uint32_t>(std::max<std::uint64_t>(share, 1));
  }
}

} // namespace

std::optional<service_target> target_of(const instance& x) {
  auto host = without_brackets(x.ip);
  service_target target{.address = parse_ip_address(host),
                        .host = {},
                        .port = x.port,
                        .weight_hundredths = in_hundredths(x.weight),
                        .cluster = x.cluster_name,
                        .metadata = x.metadata};
  if (target.address) {
    target.host = ip_text(*target.address);
    return target;
  }
  host.remove_suffix(host.ends_with('.') ? 1 : 0);
  if (!is_host_name(with_hyphens(host))) // names of containers often have underscores
    return std::nullopt;
  target.host.resize(host.size());
  std::ranges::transform(host, target.host.begin(), ascii_lower);
  return target;
}

service_targets make_targets(std::vector<service_target> all) {
  auto place = [](const service_target& x) { return std::tie(x.address, x.host, x.port); };
  std::ranges::sort(all, [&](const service_target& a, const service_target& b) {
    if (place(a) != place(b))
      return place(a) < place(b);
    return std::tie(b.weight_hundredths, a.cluster.str(), a.metadata.map())
           < std::tie(a.weight_hundredths, b.cluster.str(), b.metadata.map());
  });
  auto is_same = [&](auto& a, auto& b) { return place(a) == place(b); };
  all.erase(std::unique(all.begin(), all.end(), is_same), all.end());
  set_shares(all);
  service_targets result;
  for (auto& x : all) {
    if (!x.address)
      continue;
    auto& family = is_ipv4(*x.address) ? result.ipv4 : result.ipv6;
    if (family.empty() || family.back() != *x.address)
      family.push_back(*x.address);
  }
  result.all = std::move(all);
  return result;
}

} // namespace nacre
