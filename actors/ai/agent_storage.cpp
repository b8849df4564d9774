#include "actors/ai/agent_storage.hpp"

#include <algorithm>

#include "protocol/text/letters.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

constexpr std::string_view cards_group = "agent-version";
constexpr std::string_view agent_endpoints_group = "agent-endpoints";

/// The name as Nacos' `AsciiAgentIdCodec` writes it, in which each character that is no letter
/// becomes the numbers of its UTF-16 units.
std::string encoded(std::string_view name, bool (*is_letter)(char32_t)) {
  constexpr std::string_view mark = "____:";
  std::string text;
  auto add_number = [&](char32_t unit) {
    auto digits = std::to_string(unit);
    text.append("_").append(3 - std::min<std::size_t>(3, digits.size()), '0').append(digits);
  };
  for (auto x : code_points(name)) {
    if (is_letter(x) || x == '-' || x == '.' || x == ':') {
      append_code_point(text, x);
    } else if (x < 0x10000) {
      add_number(x);
    } else {
      add_number(0xD800 + ((x - 0x10000) >> 10));
      add_number(0xDC00 + (x & 0x3FF));
    }
  }
  return text == name ? text : std::string(mark) + text;
}

} // namespace

agent_place::agent_place(const node_context& node, const agent_name& x)
  : space_(x.namespace_id), id_(encoded(x.name, is_java_letter)) {
  // Earlier releases of nacre took all characters beyond ASCII for letters.
  auto earlier = encoded(x.name, [](char32_t c) { return c >= 0x80 || is_java_letter(c); });
  if (earlier != id_ && node.configs.table.find({space_, std::string(agents_group), earlier}))
    id_ = std::move(earlier);
}

config_key agent_place::list() const { return {space_, std::string(agents_group), id_}; }

config_key agent_place::card(const std::string& version) const {
  return {space_, std::string(cards_group), id_ + '-' + version};
}

service_ref agent_place::service(std::string_view version) const {
  return make_service_ref({space_, agent_endpoints_group, service_name_of(id_, version)});
}

std::optional<agent_record> agent_in(const stored_object_ptr& stored) {
  if (!stored || !stored->root()["versionDetails"].is_array())
    return std::nullopt;
  auto root = stored->root();
  agent_record x{root["latestPublishedVersion"].as_text(), root["registrationType"].as_text(), {}};
  for (auto& one : listed_versions(root))
    x.versions.push_back(
      {one["version"].as_text(), one["createdAt"].as_text(), one["updatedAt"].as_text()});
  return x;
}

std::string registration_type_of(const json_value& card, const agent_record& agent) {
  auto type = card["registrationType"].string().value_or(agent.registration_type);
  return equals_ignore_case(type, "SERVICE") ? "SERVICE" : "URL";
}

void write_versions_of(json_writer& out, const agent_record& x) {
  out.begin_array();
  for (auto& one : x.versions)
    out.begin_object()
      .field("version", one.version)
      .field("createdAt", one.created)
      .field("updatedAt", one.updated)
      .field("latest", one.version == x.latest)
      .end_object();
  out.end_array();
}

error no_agent(const std::string& name) {
  return {404, result_code::agent_not_found, "agent `" + name + "` not found"};
}

} // namespace nacre::ai
