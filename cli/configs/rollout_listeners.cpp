#include "cli/configs/rollout_listeners.hpp"

#include <algorithm>
#include <utility>

#include "cli/all_nodes.hpp"
#include "cli/units.hpp"
#include "config/visible_text.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/configs/config_entry.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

constexpr std::size_t whole_percentage = 100;

void add_listener(listener_group& group, const json_value& x) {
  if (auto id = x["connection"].string())
    group.connections.emplace(*id);
  else
    ++group.polls;
  // Python's SDK reports its old md5 for minutes, so an acknowledged notification counts too.
  bool is_awaited = x["isCurrent"].boolean() != true && x["notifications"].integer() > 0
                    && x["acknowledged"].boolean() != true;
  if (is_awaited || x["grayVersion"].string() != rollout_name)
    ++group.behind;
}

const listener_group& listeners_at(const listener_reading& x, std::string_view address) {
  static const listener_group none;
  auto found = x.by_address.find(address);
  if (found != x.by_address.end())
    return found->second;
  return address == all_addresses ? x.all : none;
}

} // namespace

listener_reading::listener_reading(const std::string& json) {
  json_answer response(json);
  for (const auto& node : answers_of_nodes(response.root())) {
    if (!node.problem.empty()) {
      missing_node = with_visible_characters(node.node + " is missing: " + node.problem);
      continue;
    }
    formal_md5 = node.answer["md5"].string().value_or("");
    formal_version = node.answer["version"].string().value_or("");
    for (const auto& x : node.answer["listeners"].elements()) {
      auto gray = x["grayVersion"].string().value_or("");
      if (!gray.empty() && gray != rollout_name)
        continue;
      add_listener(all, x);
      if (auto address = x["ip"].string().value_or(""); is_rollout_address(address))
        add_listener(by_address[std::string(address)], x);
    }
  }
}

bool rollout_step::is_for_all() const { return is_percentage && number == whole_percentage; }

std::optional<std::vector<rollout_step>> parse_steps(std::string_view text) {
  std::vector<rollout_step> steps;
  for (auto part : split(text, ',')) {
    part = trim(part);
    bool is_percentage = part.ends_with('%');
    part.remove_suffix(is_percentage ? 1 : 0);
    auto number = static_cast<std::size_t>(std::max(parse_int32(part).value_or(0), 0));
    if (number == 0 || number > (is_percentage ? whole_percentage : rollout_addresses_max))
      return std::nullopt;
    steps.push_back({number, is_percentage});
  }
  return steps.empty() ? std::nullopt : std::optional(std::move(steps));
}

address_set choose_addresses(const listener_reading& now, address_set present, rollout_step step,
                             std::uint64_t id) {
  if (present.contains(all_addresses) || step.is_for_all())
    return {std::string(all_addresses)};
  auto share = (now.by_address.size() * step.number + whole_percentage - 1) / whole_percentage;
  auto wanted = std::min(step.is_percentage ? share : step.number, rollout_addresses_max);
  std::map<std::string, std::string_view> by_hash;
  for (const auto& [address, group] : now.by_address)
    by_hash.emplace(hex_md5(std::to_string(id) + ' ' + address), address);
  for (auto next = by_hash.begin(); next != by_hash.end() && present.size() < wanted; ++next)
    present.emplace(next->second);
  return present;
}

listener_watch::finding listener_watch::judge(listener_reading now, const address_set& chosen) {
  finding all;
  for (auto next = chosen.begin(); next != chosen.end() && all.problem.empty(); ++next) {
    auto one = compare(*next, now);
    all = {std::move(one.problem), all.is_open || one.is_open};
  }
  previous_ = std::move(now);
  return all;
}

listener_watch::finding listener_watch::compare(const std::string& address,
                                                const listener_reading& now) const {
  const auto& before = listeners_at(before_, address);
  const auto& previous = listeners_at(previous_, address);
  const auto& present = listeners_at(now, address);
  bool is_for_all = address == all_addresses;
  auto name = is_for_all ? "the configuration" : address;
  // An address that an earlier step has chosen may have lost its listeners before this one.
  auto needed = std::max<std::size_t>(before.size(), 1);
  bool is_short = present.size() < needed;
  bool lacks_only_polls =
    before.polls > 0 && present.connections.size() >= before.connections.size();
  if (is_short && (!lacks_only_polls || previous.size() < needed))
    return {name + " has " + std::to_string(present.size()) + " of "
            + counted(static_cast<std::int64_t>(needed), "listener")};
  // Among all clients, pods come and go.
  if (!is_for_all && !std::ranges::includes(present.connections, previous.connections))
    return {"a listener of " + name + " has reconnected"};
  if (!is_for_all && present.behind > 0)
    return {"a listener of " + name + " has not received the content"};
  return {.is_open = is_short};
}

} // namespace nacre::cli
