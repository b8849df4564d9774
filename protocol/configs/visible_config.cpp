#include "protocol/configs/visible_config.hpp"

#include <algorithm>

#include "config/network_list.hpp"
#include "protocol/configs/label_rule.hpp"
#include "protocol/configs/rollout_addresses.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// The version for this tag. Null if there is none.
const gray_version* version_of(std::string_view tag, const config_entry& entry) {
  for (auto& x : entry.grays)
    if (!tag.empty() && x.tag() == tag)
      return &x;
  return nullptr;
}

/// The matching version with the highest priority, and among equals the oldest one. May be null.
const gray_version* version_of(const metadata_map& labels, const config_entry& entry) {
  const gray_version* best = nullptr;
  for (auto& x : entry.grays)
    if (!x.rule().empty() && matches_labels(x.rule(), labels)
        && (!best || priority_of(x.version) > priority_of(best->version)))
      best = &x;
  return best;
}

} // namespace

bool lists_client(std::string_view clients, std::string_view ip) {
  auto listed = split(clients, ',');
  if (std::ranges::any_of(listed, [&](auto x) { return trim(x) == ip; }))
    return true;
  if (!clients.contains('/'))
    return false;
  auto address = parse_ip_address(ip);
  return address && std::ranges::any_of(listed, [&](auto x) {
           auto network = network_list::parse(trim(x));
           return network && network->contains(*address);
         });
}

visible_config visible_to(const config_reader& who, const config_entry* entry) {
  if (!entry)
    return {};
  if (auto* beta = entry->gray(beta_name); beta && lists_client(beta->clients, who.ip))
    return {&beta->version, beta};
  auto tag = who.wanted_tag.empty() ? who.tag : who.wanted_tag;
  if (auto* tagged = version_of(tag, *entry))
    return {&tagged->version, tagged};
  if (!who.wanted_tag.empty())
    return {};
  if (auto* labelled = who.labels ? version_of(*who.labels, *entry) : nullptr)
    return {&labelled->version, labelled};
  if (const auto* rollout = entry->gray(rollout_name);
      rollout && (rollout->clients == all_addresses || lists_client(rollout->clients, who.ip)))
    return {&rollout->version, rollout};
  if (!entry->formal)
    return {};
  return {&entry->formal, nullptr};
}

} // namespace nacre
