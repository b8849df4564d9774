// The cards and lists of agents.
#include "actors/ai/agent_storage.hpp"
#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

/// The address for clients that use only one. @param choice see `agent_query`
const call_interface& chosen_interface(const std::vector<call_interface>& all,
                                       const std::string& preferred_transport, std::size_t choice) {
  std::vector<const call_interface*> preferred;
  for (auto& x : all)
    if (x.transport == preferred_transport)
      preferred.push_back(&x);
  return preferred.empty() ? all[choice % all.size()] : *preferred[choice % preferred.size()];
}

std::string_view name_of_agent(const config_entry& x) { return x.formal.detail("appName"); }

} // namespace

service_ref service_of_agent(const node_context& node, const agent_name& agent,
                             std::string_view version) {
  return agent_place(node, agent).service(version);
}

std::expected<std::string, error> describe_agent(node_context& node, const agent_query& x) {
  agent_place place(node, x.agent);
  auto agent = agent_in(read_object(node, place.list(), x.waits));
  if (!agent)
    return std::unexpected(no_agent(x.agent.name));
  auto& version = x.version.empty() ? agent->latest : x.version;
  auto stored = agent->find(version) ? read_object(node, place.card(version), x.waits) : nullptr;
  if (!stored)
    return std::unexpected(
      error{404, result_code::agent_version_not_found,
            "agent `" + x.agent.name + "` version `" + version + "` not found"});
  stored = for_sdks(std::move(stored), card_type);
  auto card = stored->root();
  auto type = registration_type_of(card, *agent);
  if (!x.registration_type.empty())
    type = equals_ignore_case(x.registration_type, "SERVICE") ? "SERVICE" : "URL";
  std::vector<call_interface> registered;
  if (type == "SERVICE")
    for (auto& one : usable_instances(node, place.service(version)->view()))
      registered.push_back(interface_of(one));
  auto own = interfaces_in(card);
  json_writer out;
  try {
    if (registered.empty())
      write_card(out.begin_object(), card, own, own.front());
    else
      write_card(out.begin_object(), card, registered,
                 chosen_interface(registered, own.front().transport, x.choice));
  } catch (const too_large&) {
    return std::unexpected(
      too_large_error("the interfaces of this card", "release it with fewer or shorter ones"));
  }
  out.field("registrationType", type)
    .field("latestVersion", x.for_sdk ? x.version.empty() : version == agent->latest);
  return out.end_object().take();
}

std::expected<std::string, error> versions_of_agent(node_context& node, const agent_name& name) {
  auto agent = agent_in(read_object(node, agent_place(node, name).list()));
  if (!agent)
    return std::unexpected(no_agent(name.name));
  json_writer out;
  write_versions_of(out, *agent);
  return out.take();
}

std::expected<page, error> list_agents(node_context& node, const page_query& x) {
  return read_page(node, x, agents_group, card_type, name_of_agent, [&](const json_value& list) {
    auto latest = list["latestPublishedVersion"].as_text();
    auto protocol = list["protocolVersion"].as_text();
    // Lists of earlier releases of nacre lack both fields.
    if (protocol.empty()) {
      agent_place place(node, {x.namespace_id, list["name"].as_text()});
      if (auto card = read_object(node, place.card(latest)))
        protocol = interfaces_in(card->root()).front().protocol_version;
    }
    return with_members(
      list, {{"version", json_string(latest)}, {"protocolVersion", json_string(protocol)}});
  });
}

} // namespace nacre::ai
