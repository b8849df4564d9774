#include "protocol/access/resource_pattern.hpp"

#include <algorithm>

#include "protocol/model/service_key.hpp"
#include "protocol/text/search_text.hpp"

namespace nacre {

namespace {

constexpr std::string_view public_namespace = "public";
constexpr std::size_t resource_chars_max = 512;

std::string_view type_of(const protection& x) {
  using enum protection::kind;
  return x.what == naming ? ":naming/" : x.what == ai ? ":ai/" : ":config/";
}

/// `<group>:<type>/<name>`, as Nacos writes resources.
std::string resource_in_namespace(const access_request& x) {
  auto or_all = [](std::string_view text) { return text.empty() ? "*" : text; };
  // All MCP servers and agents are in the default group.
  std::string text(x.needed.what == protection::kind::ai ? default_group : or_all(x.group));
  text.append(type_of(x.needed)).append(or_all(x.name));
  return text;
}

} // namespace

std::string_view namespace_or_public(std::string_view id) {
  return id.empty() ? public_namespace : id;
}

std::string resource_of(const access_request& x) {
  if (x.needed.what == protection::kind::fixed)
    return std::string(x.needed.resource);
  return std::string(namespace_or_public(x.namespace_id)) + ':' + resource_in_namespace(x);
}

bool matches_wildcards(std::string_view text, std::string_view pattern) {
  auto first = pattern.find('*');
  if (first == pattern.npos)
    return text == pattern;
  auto end = pattern.substr(pattern.rfind('*') + 1);
  if (text.size() < first + end.size() || !text.starts_with(pattern.substr(0, first))
      || !text.ends_with(end))
    return false;
  text = text.substr(first, text.size() - first - end.size());
  pattern = pattern.substr(first + 1, pattern.size() - first - 1 - end.size());
  // The earliest place of each part leaves the most room for the next ones.
  for (std::size_t size = 0; !pattern.empty(); pattern.remove_prefix(size + 1)) {
    size = pattern.find('*');
    auto place = find_in_linear_time(text, pattern.substr(0, size));
    if (place == text.npos)
      return false;
    text.remove_prefix(place + size);
  }
  return true;
}

resource_pattern::resource_pattern(std::string_view text) : rest_(text) {
  auto colon = text.find(':');
  if (colon == text.npos)
    return;
  namespace_id_ = namespace_or_public(text.substr(0, colon));
  rest_ = text.substr(colon + 1);
}

bool resource_pattern::matches(const access_request& x) const {
  if (x.needed.what == protection::kind::fixed)
    return !namespace_id_ && matches_wildcards(x.needed.resource, rest_);
  // A wildcard for the group would also match the start of a name such as `x:naming/y`.
  if (x.needed.what == protection::kind::ai && !rest_.contains(":ai/")
      && (rest_.contains(":naming/") || rest_.contains(":config/")))
    return false;
  auto ns = namespace_or_public(x.namespace_id);
  if (namespace_id_)
    return matches_wildcards(ns, *namespace_id_)
           && (rest_ == "*:*" || matches_wildcards(resource_in_namespace(x), rest_));
  return rest_ == "*" || matches_wildcards(resource_of(x), rest_);
}

bool resource_pattern::reaches(std::string_view namespace_id) const {
  auto ns = namespace_or_public(namespace_id);
  if (namespace_id_)
    return matches_wildcards(ns, *namespace_id_);
  auto star = rest_.find('*');
  return star != rest_.npos && ns.starts_with(std::string_view(rest_).substr(0, star));
}

std::optional<std::string> check_resource(std::string_view resource) {
  if (resource.empty() || resource.size() > resource_chars_max)
    return "the resource must have 1 to " + std::to_string(resource_chars_max) + " characters";
  // Nacos takes a resource for a regular expression. Refuse such ones instead of storing a
  // permission that would allow something else.
  if (auto at = resource.find_first_of("\\^|?+()[]{}"); at != resource.npos)
    return std::string("the resource contains '") + resource[at] + "', but only * is special";
  if (std::ranges::any_of(resource, [](unsigned char c) { return c < ' '; }))
    return "the resource contains a control character";
  return std::nullopt;
}

std::optional<std::string> check_action(std::string_view action) {
  if (action == "r" || action == "w" || action == "rw")
    return std::nullopt;
  return "the action must be r, w or rw";
}

} // namespace nacre
