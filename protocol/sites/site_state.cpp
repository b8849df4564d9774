#include "protocol/sites/site_state.hpp"

#include <algorithm>
#include <cctype>

#include "protocol/sites/dubbo.hpp"
#include "protocol/sites/rules.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

std::string site_name_problem(std::string_view name) {
  constexpr std::size_t chars_max = 32;
  auto is_allowed = [](unsigned char one) { return std::isalnum(one) || one == '-'; };
  if (name.empty() || name.size() > chars_max || name.starts_with('-')
      || !std::ranges::all_of(name, is_allowed))
    return "the name of a site has 1 to 32 letters, digits and hyphens";
  return name == this_site ? "the name here stands for this site. Choose another one" : "";
}

std::uint32_t min_rule::needed_of(std::uint32_t total) const {
  if (!is_percent || value == 0)
    return value;
  return std::max(1U, static_cast<std::uint32_t>((std::uint64_t{total} * value + 99) / 100));
}

std::optional<min_rule> min_rule::parse(std::string_view text) {
  bool has_percent = text.ends_with('%');
  auto number = parse_int32(text.substr(0, text.size() - (has_percent ? 1 : 0)));
  if (!number || *number < 0 || (has_percent && *number > 100))
    return std::nullopt;
  return min_rule{static_cast<std::uint32_t>(*number), has_percent};
}

const followed_site* site_state::find(std::string_view name) const {
  auto i = std::ranges::find_if(followed, [&](auto& x) { return x.name == name; });
  return i == followed.end() ? nullptr : &*i;
}

min_rule site_state::min_of(const service_key_view& service) const {
  if (minimums.empty())
    return {};
  min_scope whole{std::string(service.namespace_id)};
  auto i =
    minimums.find({whole.namespace_id, std::string(service.group), std::string(service.name)});
  if (i == minimums.end())
    i = minimums.find(whole);
  return i == minimums.end() ? min_rule() : i->second;
}

bool site_state::follows_services() const {
  return std::ranges::any_of(followed, [](auto& x) { return !x.patterns.empty(); });
}

bool is_written_by_providers(std::string_view group) {
  constexpr std::string_view names[] = {
    dubbo_mapping_group, "dubbo",         "mcp-server", "mcp-server-versions",
    "mcp-tools",         "mcp-resources", "agent",      "agent-version"};
  // Dubbo stores remote metadata in a group whose name is an MD5.
  constexpr std::size_t md5_chars = 32;
  return std::ranges::contains(names, group)
         || (group.size() == md5_chars && is_dubbo_revision(group));
}

moves_section mirror_state::moves() const {
  moves_section x{{}, {}, {std::from_range, exceptions}};
  for (auto& [group, one] : mirrors)
    x.mirrors[group] = {one.stage, one.set_at};
  for (auto& [group, past] : pasts)
    x.pasts[group] = *past;
  return x;
}

void mirror_state::restore(moves_section x) {
  for (auto& [group, one] : mirrors)
    std::tie(one.stage, one.set_at) = x.mirrors[group].fields();
  for (auto& [group, past] : x.pasts)
    pasts[group] = std::make_shared<const group_past>(std::move(past));
  exceptions = {x.exceptions.begin(), x.exceptions.end()};
}

const mirror* mirror_state::setting_of(const config_group& x) const {
  auto* own = find(x);
  return own || !follows_namespace(x) ? own : find(x.whole_namespace());
}

const group_past* mirror_state::past_of(const config_group& x) const {
  auto i = pasts.find(x);
  return i == pasts.end() ? nullptr : i->second.get();
}

bool mirror_state::follows_namespace(const config_group& x) const {
  return !exceptions.contains(x) && !is_written_by_providers(x.group);
}

const mirror* mirror_state::find(const config_group& x) const {
  auto i = mirrors.find(x);
  return i == mirrors.end() ? nullptr : &i->second;
}

bool mirror_state::may_be_taken_over(const config_group& x, const std::string& site) const {
  auto was_there = [&](const config_group& group) {
    auto found = former_homes.find(group);
    return found != former_homes.end() && found->second == site;
  };
  // Providers could not start if their groups were read-only.
  return !setting_of(x) && !was_there(x) && !was_there(x.whole_namespace())
         && !is_written_by_providers(x.group);
}

std::optional<std::string> mirror_state::refusal_of(const config_key& key) const {
  if (mirrors.empty() || !sites::holds(sites::rule::refuse_writes_to_mirrors))
    return std::nullopt;
  config_group group{key.namespace_id, key.group};
  auto* known = setting_of(group);
  if (!known)
    return std::nullopt;
  return group.text() + std::string(mirror_refusal) + known->home;
}

} // namespace nacre
