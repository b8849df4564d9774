#include "protocol/nacos/ai_request.hpp"

#include "protocol/configs/config_rules.hpp"
#include "protocol/text/copy_json.hpp"

namespace nacre {

namespace {

template <class Request>
Request start(const object_reader& in, std::string_view name_field) {
  Request x;
  x.namespace_id = normal_namespace(in.text("namespaceId").value_or(""));
  x.name = in.text(name_field).value_or("");
  return x;
}

std::string object_text(const object_reader& in, std::string_view name) {
  auto x = in[name];
  return x.is_object() ? json_text(x) : std::string();
}

ai_endpoint endpoint_of(const object_reader& in) {
  auto text = [&](std::string_view name) { return in.text(name).value_or(""); };
  return {.address = text("address"),
          .port = in.integer("port"),
          .version = text("version"),
          .transport = text("transport"),
          .path = text("path"),
          .protocol = text("protocol"),
          .query = text("query"),
          .protocol_version = text("protocolVersion"),
          .tenant = text("tenant"),
          .supports_tls = in.boolean("supportTls", false)};
}

} // namespace

ai_query_request parse_mcp_query_request(const parsed_body& body) {
  auto x = start<ai_query_request>(body.fields(), "mcpName");
  x.version = body.fields().text("version").value_or("");
  return x;
}

mcp_release_request parse_mcp_release_request(const exact_body& body) {
  auto& in = body.fields();
  auto x = start<mcp_release_request>(in, "mcpName");
  x.server = object_text(in, "serverSpecification");
  x.tools = object_text(in, "toolSpecification");
  x.resources = object_text(in, "resourceSpecification");
  x.endpoint = object_text(in, "endpointSpecification");
  // A permission must cover what is changed, whatever the request says besides.
  if (auto name = in["serverSpecification"]["name"].scalar_text(); name && !name->empty())
    x.name = *name;
  return x;
}

ai_endpoint_request parse_mcp_endpoint_request(const parsed_body& body) {
  auto& in = body.fields();
  auto x = start<ai_endpoint_request>(in, "mcpName");
  x.type = in.text("type").value_or("");
  x.endpoints.push_back(endpoint_of(in));
  return x;
}

prompt_request parse_prompt_request(const parsed_body& body) {
  auto& in = body.fields();
  auto x = start<prompt_request>(in, "promptKey");
  x.version = in.text("version").value_or("");
  x.label = in.text("label").value_or("");
  x.md5 = in.text("md5").value_or("");
  return x;
}

ai_query_request parse_agent_query_request(const parsed_body& body) {
  auto x = start<ai_query_request>(body.fields(), "agentName");
  x.version = body.fields().text("version").value_or("");
  x.registration_type = body.fields().text("registrationType").value_or("");
  return x;
}

agent_release_request parse_agent_release_request(const exact_body& body) {
  auto& in = body.fields();
  auto x = start<agent_release_request>(in, "agentName");
  x.card = object_text(in, "agentCard");
  x.registration_type = in.text("registrationType").value_or("");
  x.becomes_latest = in.boolean("setAsLatest", false);
  if (auto name = in["agentCard"]["name"].scalar_text(); name && !name->empty())
    x.name = *name;
  return x;
}

ai_endpoint_request parse_agent_endpoint_request(const parsed_body& body) {
  auto& in = body.fields();
  auto x = start<ai_endpoint_request>(in, "agentName");
  x.type = in.text("type").value_or("");
  if (in["endpoint"].is_object())
    x.endpoints.push_back(endpoint_of(object_reader(in["endpoint"])));
  if (auto all = in.array("endpoints"))
    for (auto& one : *all)
      x.endpoints.push_back(endpoint_of(object_reader(one)));
  return x;
}

} // namespace nacre
