// /v3/…/ai/mcp: the registry of MCP servers (Nacos `McpAdminController`).
#include "actors/ai/mcp_servers.hpp"

#include "http/api/ai/ai_call.hpp"
#include "http/api/api_topics.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

ai::mcp_name named_mcp(const http_call& c) {
  return {ai_namespace(c), std::string(c.optional("mcpName")), std::string(c.optional("mcpId"))};
}

void require_mcp(const http_call& c) {
  if (c.optional("mcpName").empty() && c.optional("mcpId").empty())
    c.refuse(result_code::parameter_missing,
             "Required parameter 'mcpId' or 'mcpName' type String is not present");
}

std::optional<reply> list_mcp(http_call& c) {
  return ai_page_reply(c, "mcpName", ai::list_mcp_servers);
}

std::optional<reply> show_mcp(http_call& c) {
  require_mcp(c);
  // First, so that a change in between makes the md5 outdated instead of the details.
  auto md5 = ai::md5_of_mcp_server(c.context(), named_mcp(c));
  auto answer =
    ai_reply(c, ai::describe_mcp_server(c.context(), {.server = named_mcp(c),
                                                      .version = std::string(c.optional("version")),
                                                      .with_nulls = true}));
  if (!md5.empty())
    answer.more_headers += "casMd5: " + md5 + "\r\n";
  return answer;
}

/// The server that a specification describes, whatever else the request says. nacos-mcp-router
/// names the namespace only there.
ai_request specified_mcp(const http_call& c) {
  json_document document(ai_json(c, "serverSpecification"), json_numbers::exact);
  auto space = document.root()["namespaceId"].as_text();
  auto name = document.root()["name"].as_text();
  return {space.empty() || !c.optional("namespaceId").empty() ? ai_namespace(c)
                                                              : normal_namespace(space),
          name.empty() ? std::string(c.optional("mcpName")) : name};
}

std::optional<reply> store_mcp(http_call& c) {
  auto named = specified_mcp(c);
  using kind = ai::mcp_release::kind;
  bool is_new = c.request.method == http_method::post;
  ai::mcp_release x{.what = is_new ? kind::create : kind::update,
                    .server = {named.namespace_id, named.name, std::string(c.optional("mcpId"))},
                    .specification = ai_json(c, "serverSpecification"),
                    .tools = ai_json(c, "toolSpecification"),
                    .resources = ai_json(c, "resourceSpecification"),
                    .endpoint = ai_json(c, "endpointSpecification"),
                    .becomes_latest = is_new || !equals_ignore_case(c.optional("latest"), "false"),
                    .by = ai_author(c),
                    .expected_md5 =
                      std::string(is_new ? "" : c.optional("ifVersion", c.request.cas_md5))};
  if (x.specification.empty())
    c.refuse(result_code::parameter_missing,
             "Required parameter 'serverSpecification' type String is not present");
  ai::store_mcp_server(c.env.context, std::move(x),
                       later_ai(c, is_new ? ai_answer::id : ai_answer::ok));
  return std::nullopt;
}

std::optional<reply> remove_mcp(http_call& c) {
  require_mcp(c);
  ai::remove_mcp_server(c.env.context, named_mcp(c), std::string(c.optional("version")),
                        ai_author(c), later_ai(c), c.if_version());
  return std::nullopt;
}

/// The id decides if the request has both an id and a name.
ai_request protected_mcp(const http_call& c) {
  auto x = named_mcp(c);
  return {x.namespace_id,
          x.id.empty() ? x.name : ai::name_of_mcp_server(c.context(), x.namespace_id, x.id)};
}

/// A search for a part of a name can find any server.
ai_request protected_mcp_list(const http_call& c) {
  return {ai_namespace(c), is_partial_search(c) ? "" : std::string(c.optional("mcpName"))};
}

} // namespace

std::vector<api_call> mcp_calls() {
  using enum http_method;
  using enum api_style;
  constexpr call_details all{.ai = protected_mcp_list};
  constexpr call_details one{.ai = protected_mcp};
  constexpr call_details change{.ai = specified_mcp};
  std::vector<api_call> calls;
  for (auto [api, path, list] :
       {std::tuple(admin_api, "/v3/admin/ai/mcp", "/v3/admin/ai/mcp/list"),
        std::tuple(console_api, "/v3/console/ai/mcp", "/v3/console/ai/mcp/list")}) {
    calls.push_back(
      {get, list, api, list_mcp, result, needs_ai, cost::ai_registry, "Lists MCP servers", all});
    calls.push_back(
      {get, path, api, show_mcp, result, needs_ai, cost::ai_registry, "Shows an MCP server", one});
    calls.push_back({post, path, api, store_mcp, result, needs_ai, cost::ai_registry,
                     "Creates an MCP server", change});
    calls.push_back({put, path, api, store_mcp, result, needs_ai, cost::ai_registry,
                     "Replaces or adds a version of an MCP server", change});
    calls.push_back({del, path, api, remove_mcp, result, needs_ai, cost::ai_registry,
                     "Deletes an MCP server, or one version", one});
  }
  return calls;
}

} // namespace nacre
