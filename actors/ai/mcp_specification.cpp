#include "actors/ai/mcp_specification.hpp"

#include "protocol/configs/config_rules.hpp"
#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

error missing_field(const std::string& path) {
  return {400, result_code::parameter_missing, "request parameter `" + path + "` is required"};
}

typed_json typed_parameter(const std::string& json, std::string_view type, std::string name) {
  return with_declared_types(json_document(json, json_numbers::exact).root(), type,
                             std::move(name));
}

} // namespace

mcp_specification::mcp_specification(const mcp_release& x)
  : release_(x),
    typed_server_(typed_parameter(x.specification, server_type, "serverSpecification")),
    typed_tools_(typed_parameter(x.tools, tools_type, "toolSpecification")),
    server_(typed_server_.text, json_numbers::exact),
    endpoint_(x.endpoint, json_numbers::exact) {
  name = server()["name"].as_text();
  if (name.empty())
    name = x.server.name;
  version = server()["versionDetail"]["version"].as_text();
  if (version.empty())
    version = server()["version"].as_text();
  id = server()["id"].as_text();
}

error mcp_specification::check(const node_context& node) const {
  if (name.empty() || version.empty())
    return missing_field(name.empty() ? "serverSpecification.name"
                                      : "serverSpecification.versionDetail.version");
  // The name is stored in a list of tags.
  if (name.contains(','))
    return {400, result_code::parameter_validate_error,
            "`serverSpecification.name` contains a comma"};
  if (utf16_length(name) > ai_name_chars_max)
    return {400, result_code::parameter_validate_error,
            "`serverSpecification.name` has more than " + std::to_string(ai_name_chars_max)
              + " characters"};
  if (trim(name) != name) // parameters lose such blanks, so nobody could name it
    return {400, result_code::parameter_validate_error,
            "`serverSpecification.name` starts or ends with a blank"};
  if (typed_server_.wrong || typed_tools_.wrong)
    return typed_server_.wrong ? typed_server_.wrong : typed_tools_.wrong;
  if (auto typed = typed_parameter(release_.resources, resources_type, "resourceSpecification");
      typed.wrong)
    return typed.wrong;
  return is_stdio() || endpoint_type().as_text().empty() ? error() : check_endpoint(node);
}

error mcp_specification::check_endpoint(const node_context& node) const {
  bool is_direct = has_type(endpoint_type(), "DIRECT");
  if (!is_direct && !has_type(endpoint_type(), "REF"))
    return {400, result_code::parameter_validate_error,
            "`endpointSpecification.type` must be DIRECT or REF"};
  auto data = endpoint_data();
  for (std::string field :
       {is_direct ? "address" : "groupName", is_direct ? "port" : "serviceName"})
    if (data[field].as_text().empty())
      return missing_field("endpointSpecification.data." + field);
  if (!is_direct)
    return {};
  if (auto port = parse_int32(data["port"].as_text()); !port || check_port(*port))
    return {400, result_code::parameter_validate_error,
            "`endpointSpecification.data.port` is not a port number"};
  auto address = data["address"].as_text();
  if (auto wrong = node.checks.names({.ip = address}))
    return {400, result_code::parameter_validate_error,
            "`endpointSpecification.data.address`: " + *wrong};
  return {};
}

std::optional<instance> mcp_specification::direct_address() const {
  if (is_stdio() || !has_type(endpoint_type(), "DIRECT"))
    return std::nullopt;
  instance x;
  x.ip = endpoint_data()["address"].as_text();
  x.port = static_cast<std::uint16_t>(parse_int32(endpoint_data()["port"].as_text()).value_or(0));
  x.ephemeral = false;
  return x;
}

service_ref mcp_specification::named_service(const std::string& space) const {
  if (is_stdio() || has_type(endpoint_type(), "DIRECT"))
    return nullptr;
  return service_named(space, has_type(endpoint_type(), "REF")
                                ? endpoint_data()
                                : server()["remoteServerConfig"]["serviceRef"]);
}

bool mcp_specification::asks_to_be_latest() const {
  return release_.becomes_latest.value_or(
    server()["versionDetail"]["is_latest"].boolean().value_or(true));
}

std::string mcp_specification::remote_json(const service_ref& service,
                                           const json_value& kept) const {
  auto given = server()["remoteServerConfig"];
  auto ref = endpoint_type().as_text().empty() ? given["serviceRef"] : json_value();
  auto protocol = (ref ? ref : endpoint_data())["transportProtocol"].as_text();
  if (auto address = direct_address(); address && protocol.empty())
    protocol = usual_protocol(address->port);
  if (protocol.empty())
    protocol = kept["transportProtocol"].as_text();
  return with_members(
    given,
    {{"serviceRef",
      with_members(kept.is_object() ? kept : ref,
                   {{"namespaceId", json_string(service->namespace_id)},
                    {"groupName", json_string(service->group)},
                    {"serviceName", json_string(service->name)},
                    {"transportProtocol", protocol.empty() ? "" : json_string(protocol)}})}});
}

std::string mcp_specification::server_json(const server_record& of, const service_ref& service,
                                           const json_value& kept, const std::string& now) const {
  json_writer out;
  out.begin_object().field("id", of.id).field("name", of.name);
  for (auto field : basic_fields)
    write_field(out, field, server()[field], false);
  out.field("enabled", server()["enabled"].boolean().value_or(true));
  auto status = server()["status"].as_text();
  out.field("status", status.empty() ? "active" : status);
  out.key("capabilities").begin_array();
  if (!release_.tools.empty())
    out.string("TOOL");
  if (!release_.resources.empty())
    out.string("RESOURCE");
  out.end_array()
    .key("versionDetail")
    .begin_object()
    .field("version", version)
    .field("release_date", now)
    .field("is_latest", version == of.latest)
    .end_object()
    .field("version", version);
  if (service)
    out.key("remoteServerConfig").raw(remote_json(service, kept));
  write_field(out, "localServerConfig", server()["localServerConfig"], false);
  if (!release_.tools.empty())
    out.field("toolsDescriptionRef", tools_key("", of.id, version).data_id);
  if (!release_.resources.empty())
    out.field("resourceDescriptionRef", resources_key("", of.id, version).data_id);
  return out.end_object().take();
}

/// Higress only allows tools that are marked as enabled, which is the default of Nacos'
/// `McpToolMeta`.
std::string mcp_specification::tools_json() const {
  json_document tools(typed_tools_.text, json_numbers::exact);
  auto all = tools.root()["toolsMeta"];
  if (!all.is_object())
    return typed_tools_.text;
  json_writer out;
  out.begin_object();
  for (auto& [tool, meta] : all.members())
    if (meta.is_object() && !meta["enabled"].scalar_text())
      out.key(tool).raw(with_members(meta, {{"enabled", "true"}}));
    else
      copy_json(out.key(tool), meta);
  return with_members(tools.root(), {{"toolsMeta", out.end_object().take()}});
}

} // namespace nacre::ai
