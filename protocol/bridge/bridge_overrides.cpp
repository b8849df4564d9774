#include "protocol/bridge/bridge_overrides.hpp"

#include <algorithm>
#include <cmath>
#include <sstream>

#include "protocol/bridge/bridge_state.hpp"

namespace nacre {

namespace {

/// An operator who changes such an override in nacre becomes its author.
bool is_offline_by_bridge(const instance_override& x) {
  return !x.enabled && x.set_by.starts_with(user_of_bridge(""));
}

bool is_same_weight(double a, double b) { return !(std::abs(a - b) > 1e-9); }

/// The entries of `there` that `here` lacks, without those that Nacos and the bridge add.
metadata_map other_metadata(const metadata_map& there, const metadata_map& here) {
  metadata_map other;
  for (auto& entry : there) {
    // Nacos' console stores all metadata with each change, and Dubbo's describe one deployment.
    if (entry.first.starts_with("dubbo"))
      return {};
    if (!entry.first.starts_with("preserved.") && !entry.first.starts_with("nacre.")
        && !std::ranges::contains(here, entry))
      other.push_back(entry);
  }
  return make_metadata(std::move(other));
}

std::string values_text(bool is_offline, std::optional<double> weight,
                        const metadata_map& metadata) {
  std::ostringstream out;
  if (is_offline)
    out << ", offline";
  if (weight)
    out << ", weight " << *weight;
  for (std::size_t i = 0; i < metadata.size(); ++i)
    out << (i == 0 ? ", metadata " : " ") << metadata[i].first;
  return out.str().erase(0, 2);
}

} // namespace

bool is_hold(const instance_override& x) {
  return x.reason == hold_reason && is_offline_by_bridge(x);
}

std::optional<instance_override> values_of_operator(const instance& published,
                                                    const instance_fields& shown) {
  instance_override x{shown.weight, shown.enabled,
                      other_metadata(shown.metadata, published.metadata.map())};
  if (x.enabled == published.enabled && is_same_weight(x.weight, published.weight)
      && x.metadata.empty())
    return std::nullopt;
  return x;
}

std::string lost_values(const instance& before, const instance& now) {
  return values_text(!before.enabled && now.enabled,
                     is_same_weight(before.weight, now.weight) ? std::nullopt
                                                               : std::optional(before.weight),
                     other_metadata(before.metadata.map(), now.metadata.map()));
}

std::string override_text(const instance_override& x) {
  return values_text(!x.enabled, x.weight, x.metadata);
}

} // namespace nacre
