#include "actors/ai/agent_card.hpp"

#include <algorithm>

#include "protocol/text/copy_json.hpp"
#include "protocol/text/letters.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

/// The fields of an address in the metadata of its instance.
constexpr std::string_view endpoint_prefix = "__nacos.agent.endpoint.";

/// Fields that SDKs need, with what they contain if the card lacks them.
constexpr std::pair<std::string_view, std::string_view> usual_values[] = {
  {"description", "\"\""},
  {"skills", "[]"},
  {"defaultInputModes", "[]"},
  {"defaultOutputModes", "[]"}};

/// Fields that are not copied from the stored card.
constexpr std::string_view derived_fields[] = {"url",
                                               "preferredTransport",
                                               "protocolVersion",
                                               "supportedInterfaces",
                                               "additionalInterfaces",
                                               "capabilities",
                                               "supportsAuthenticatedExtendedCard",
                                               "registrationType",
                                               "latestVersion"};

call_interface read_interface(const json_value& x) {
  auto transport = x["protocolBinding"].as_text();
  return {x["url"].as_text(), transport.empty() ? x["transport"].as_text() : transport,
          x["protocolVersion"].as_text(), x["tenant"].as_text()};
}

/// @param card_version for an interface without a version of its own
void write_interface(json_writer& out, const call_interface& x, const std::string& card_version) {
  out.begin_object()
    .field("url", x.url)
    .field("protocolBinding", x.transport)
    .field("transport", x.transport)
    .field("protocolVersion", x.protocol_version.empty() ? card_version : x.protocol_version);
  if (x.tenant.empty())
    out.null_field("tenant");
  else
    out.field("tenant", x.tenant);
  out.end_object();
}

/// A2A 1.0 has moved the flag for the extended card into the capabilities.
void write_capabilities(json_writer& out, const json_value& card) {
  auto is_extended = card["capabilities"]["extendedAgentCard"].boolean();
  if (!is_extended)
    is_extended = card["supportsAuthenticatedExtendedCard"].boolean();
  std::string flag = !is_extended ? "" : *is_extended ? "true" : "false";
  out.key("capabilities").raw(with_members(card["capabilities"], {{"extendedAgentCard", flag}}));
  if (is_extended)
    out.field("supportsAuthenticatedExtendedCard", *is_extended);
}

std::string scheme_of(const std::string& protocol, bool supports_tls) {
  auto scheme = folded_case(protocol);
  if (scheme.empty()
      || scheme.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789+-.") != scheme.npos)
    scheme = "http";
  return supports_tls && (scheme == "http" || scheme == "ws") ? scheme + 's' : scheme;
}

} // namespace

/// The Java client looks for the names of the fields, and sends the card again in its older form.
error check_card(const json_value& card) {
  auto missing = [](std::string_view field) {
    return error{400, result_code::parameter_missing,
                 "request parameter `agentCard." + std::string(field) + "` is required"};
  };
  for (auto name : {"name", "version"})
    if (card[name].as_text().empty())
      return missing(name);
  auto interfaces = card["supportedInterfaces"].elements();
  if (interfaces.empty())
    for (auto name : {"protocolVersion", "preferredTransport", "url"})
      if (card[name].as_text().empty())
        return missing(name);
  bool has_version = !card["protocolVersion"].as_text().empty();
  for (auto& one : interfaces) {
    auto x = read_interface(one);
    if (x.url.empty() || x.transport.empty() || (x.protocol_version.empty() && !has_version))
      return missing(x.url.empty()         ? "supportedInterfaces[].url"
                     : x.transport.empty() ? "supportedInterfaces[].protocolBinding"
                                           : "supportedInterfaces[].protocolVersion");
  }
  return {};
}

std::vector<call_interface> interfaces_in(const json_value& card) {
  std::vector<call_interface> all;
  for (auto& x : card["supportedInterfaces"].elements())
    all.push_back(read_interface(x));
  if (all.empty()) {
    all.push_back({card["url"].as_text(), card["preferredTransport"].as_text(), {}, {}});
    for (auto& one : card["additionalInterfaces"].elements())
      if (auto x = read_interface(one); x.url != all[0].url || x.transport != all[0].transport)
        all.push_back(std::move(x));
  }
  if (all[0].protocol_version.empty())
    all[0].protocol_version = card["protocolVersion"].as_text();
  return all;
}

void write_card(json_writer& out, const json_value& card, const std::vector<call_interface>& all,
                const call_interface& first) {
  auto is_derived = [](std::string_view name) {
    return std::ranges::contains(derived_fields, name)
           || std::ranges::any_of(usual_values, [&](auto& x) { return x.first == name; });
  };
  for (auto& [name, value] : card.members())
    if (!is_derived(name))
      copy_json(out.key(name), value);
  for (auto& [name, usual] : usual_values)
    if (auto given = card[name]; given && !given.is_null())
      copy_json(out.key(name), given);
    else
      out.key(name).raw(usual);
  write_capabilities(out, card);
  auto card_version = interfaces_in(card).front().protocol_version;
  out.field("url", first.url)
    .field("preferredTransport", first.transport)
    .field("protocolVersion",
           first.protocol_version.empty() ? card_version : first.protocol_version);
  auto bytes_max = out.size() + repeated_bytes_max;
  for (auto name : {"supportedInterfaces", "additionalInterfaces"}) {
    out.key(name).begin_array();
    for (auto& x : all) {
      write_interface(out, x, card_version);
      if (out.size() > bytes_max)
        throw too_large();
    }
    out.end_array();
  }
}

instance instance_of(const ai_endpoint& x) {
  instance out;
  out.ip = x.address;
  out.port = static_cast<std::uint16_t>(x.port);
  metadata_map metadata;
  for (auto& [name, value] :
       {std::pair("path", x.path), std::pair("protocol", x.protocol),
        std::pair("protocolVersion", x.protocol_version), std::pair("query", x.query),
        std::pair("supportTls", std::string(x.supports_tls ? "true" : "false")),
        std::pair("tenant", x.tenant), std::pair("transport", x.transport)})
    metadata.emplace_back(std::string(endpoint_prefix) + name + "__", value);
  out.metadata = make_metadata(std::move(metadata));
  return out;
}

call_interface interface_of(const instance& x) {
  auto field = [&](std::string_view name) -> std::string {
    auto key = std::string(endpoint_prefix) + std::string(name) + "__";
    for (auto& [known, value] : x.metadata)
      if (known == key)
        return std::string(value);
    return {};
  };
  auto path = field("path");
  auto query = field("query");
  return {scheme_of(field("protocol"), field("supportTls") == "true") + "://"
            + join_host_port(x.ip.str(), x.port)
            + (path.empty() || path.starts_with('/') ? path : '/' + path)
            + (query.empty() ? "" : '?' + query),
          field("transport"), field("protocolVersion"), field("tenant")};
}

} // namespace nacre::ai
