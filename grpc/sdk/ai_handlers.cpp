// MCP servers, A2A agents and prompts over gRPC (Nacos `ai.remote.handler`).
#include "actors/ai/agents.hpp"
#include "actors/ai/mcp_servers.hpp"
#include "actors/ai/resource_reads.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/configs/read_config.hpp"
#include "grpc/sdk/rpc_handler.hpp"
#include "protocol/ai/version_content.hpp"
#include "protocol/nacos/naming_response.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::string_view mcp_query_response = "QueryMcpServerResponse";
constexpr std::string_view mcp_release_response = "ReleaseMcpServerResponse";
constexpr std::string_view mcp_endpoint_response = "McpServerEndpointResponse";
constexpr std::string_view agent_query_response = "QueryAgentCardResponse";
constexpr std::string_view agent_release_response = "ReleaseAgentCardResponse";
constexpr std::string_view agent_endpoint_response = "AgentEndpointResponse";
constexpr std::string_view prompt_response = "QueryPromptResponse";

constexpr std::string_view register_endpoint = "registerEndpoint";
constexpr std::string_view deregister_endpoint = "deregisterEndpoint";

/// Always the response of this type: after an `ErrorResponse`, clients repeat the request and check
/// their connection.
rpc_reply refusal_of(std::string_view response, const ai::error& x) {
  return failure(response, x.status, x.text);
}

void require_name(const rpc_call& call, std::string_view response, const ai_request& x) {
  if (x.name.empty())
    call.refuse(failure(response, 400, "the name is missing"), "the name is missing");
}

void require_address(const rpc_call& call, std::string_view response, const ai_endpoint& x) {
  auto wrong = x.address.empty() || x.port == 0 ? complaint("address and port are required")
                                                : check_port(x.port);
  if (!wrong)
    wrong = call.context().checks.names({.ip = x.address});
  if (wrong)
    call.refuse(failure(response, 400, *wrong), *wrong);
}

ai::author author_of(const rpc_call& call) {
  auto& ip = call.client->info.client_ip;
  bool is_unlimited = call.identity() == local_administrator().name
                      && !call.context().access.table.find(call.identity());
  return {call.user, ip, asked_by(call.user, ip), is_unlimited ? "" : call.identity(),
          need_observer(call)};
}

/// Answers a query from memory, or in the row's queue if a content is long or on the disk.
/// @param describe returns JSON or an error, and may throw `not_in_memory`
template <class Describe>
void answer_query(const rpc_call& call, std::string_view response, std::string_view field,
                  Describe describe) {
  std::expected<std::string, ai::error> x;
  try {
    x = describe(call.context(), call.may_defer() ? ai::patience::none : ai::patience::disk);
  } catch (const ai::error& failed) {
    x = std::unexpected(failed);
  } catch (const ai::not_in_memory&) {
    return call.defer(rpc_error::server_error);
  } catch (const missing_content& lacking) {
    return call.reply(failure(response, rpc_error::server_error, lacking.what()));
  }
  if (!x && x.error().status == 404 && may_be_outdated(call.context()))
    return call.reply(failure(response, rpc_error::server_error, existence_unknown));
  if (!x)
    return call.reply(refusal_of(response, x.error()));
  call.reply(response, success_body('"' + std::string(field) + "\":" + *x));
}

/// A ticket that answers with `type`, as the response of these requests needs it.
ticket_ptr endpoint_ticket(const rpc_call& call, std::string_view response, std::string type) {
  return call.later([response, type = std::move(type)](const outcome& done) -> rpc_reply {
    if (done.ok())
      return {response, success_body(json_field("type", type))};
    auto code =
      done.code == ec::limit_reached ? rpc_error::over_threshold : rpc_error::server_error;
    return failure(response, code, done.text);
  });
}

/// Makes these the instances of the connection in the service, like a registration of an
/// application.
void publish_endpoints(const rpc_call& call, const service_ref& service, std::vector<instance> all,
                       const ticket_ptr& answer) {
  instance_list checked;
  for (auto& x : all) {
    x.ephemeral = true;
    if (!set_instance_id(
          x, [&] { return call.context().naming.instance_ids.next(call.context().clock.wall()); }))
      call.refuse(500, "The InstanceIdGenerator type is not found ");
    checked.push_back(std::move(x));
  }
  caf::anon_send(
    call.client->actor.get(),
    publish_instances{
      call.context().naming.directory.shared_key(service->view()), std::move(checked), answer, {}});
}

void withdraw_endpoints(const rpc_call& call, const service_ref& service, ticket_ptr answer) {
  caf::anon_send(call.client->actor.get(),
                 withdraw_instances{call.context().naming.directory.shared_key(service->view()),
                                    std::move(answer),
                                    {}});
}

// --- MCP servers ---

void query_mcp_server(const rpc_call& call, const ai_query_request& x) {
  require_name(call, mcp_query_response, x);
  answer_query(call, mcp_query_response, "mcpServerDetailInfo",
               [x](node_context& node, ai::patience waits) {
                 return ai::describe_mcp_server(node, {.server = {x.namespace_id, x.name},
                                                       .version = x.version,
                                                       .for_sdk = true,
                                                       .waits = waits});
               });
}

void release_mcp_server(const rpc_call& call, const mcp_release_request& x) {
  if (x.server.empty())
    call.refuse(
      failure(mcp_release_response, 400, "request parameter `serverSpecification` is required"),
      "no specification");
  auto answer = std::make_shared<ai::error>();
  auto done = call.later([answer](const outcome& result) -> rpc_reply {
    if (!result.ok())
      return failure(mcp_release_response, rpc_error::server_error, result.text);
    if (*answer)
      return refusal_of(mcp_release_response, *answer);
    return {mcp_release_response, success_body(json_field("mcpId", result.text))};
  });
  // This SDK sends `is_latest: false` if the application sets nothing.
  bool cannot_decline = call.client->info.client_version.starts_with("Nacos-Python-Client");
  ai::store_mcp_server(call.env.api.context,
                       {.server = {x.namespace_id, x.name},
                        .specification = x.server,
                        .tools = x.tools,
                        .resources = x.resources,
                        .endpoint = x.endpoint,
                        .becomes_latest = cannot_decline ? std::optional(true) : std::nullopt,
                        .by = author_of(call)},
                       [answer, done](const ai::error& failed, const std::string& id) {
                         *answer = failed;
                         complete(done, {ec::none, id});
                       });
}

void change_mcp_endpoint(const rpc_call& call, const ai_endpoint_request& x) {
  require_name(call, mcp_endpoint_response, x);
  auto& address = x.endpoints.front();
  bool registers = x.type == register_endpoint;
  if (!registers && x.type != deregister_endpoint)
    call.refuse(failure(mcp_endpoint_response, 400, "unknown type " + shortened(x.type, 64)),
                "unknown type");
  // Clients deregister without a version, so the address goes from all of them.
  auto version = address.version;
  if (registers && version.empty())
    version = ai::latest_mcp_version(call.context(), {x.namespace_id, x.name});
  auto found = ai::services_of_mcp_server(call.context(), {x.namespace_id, x.name}, version);
  if (!found)
    call.refuse(refusal_of(mcp_endpoint_response, found.error()), found.error().text);
  auto& services = *found;
  if (registers) {
    require_address(call, mcp_endpoint_response, address);
    if (services.empty())
      call.refuse(failure(mcp_endpoint_response, 404, "the server has no endpoint service"),
                  "no service");
    if (auto refused = ai::check_service_of_mcp_server(call.context(), author_of(call), x.name,
                                                       services.front(), access_action::write))
      call.refuse(refusal_of(mcp_endpoint_response, refused), refused.text);
  }
  auto answer = endpoint_ticket(call, mcp_endpoint_response, x.type);
  if (registers) {
    instance one;
    one.ip = address.address;
    one.port = static_cast<std::uint16_t>(address.port);
    one.metadata = make_metadata({{"_mcp_server_version", version}});
    return publish_endpoints(call, services.front(), {std::move(one)}, answer);
  }
  for (auto& service : services)
    withdraw_endpoints(call, service, &service == &services.back() ? answer : nullptr);
  if (services.empty())
    complete(answer);
}

// --- agents ---

void query_agent(const rpc_call& call, const ai_query_request& x) {
  require_name(call, agent_query_response, x);
  auto choice = std::hash<std::string>()(call.client->info.id);
  answer_query(call, agent_query_response, "agentCardDetailInfo",
               [x, choice](node_context& node, ai::patience waits) {
                 return ai::describe_agent(node, {.agent = {x.namespace_id, x.name},
                                                  .version = x.version,
                                                  .registration_type = x.registration_type,
                                                  .choice = choice,
                                                  .for_sdk = true,
                                                  .waits = waits});
               });
}

void release_agent(const rpc_call& call, const agent_release_request& x) {
  auto answer = std::make_shared<ai::error>();
  auto done = call.later([answer](const outcome& result) -> rpc_reply {
    if (!result.ok())
      return failure(agent_release_response, rpc_error::server_error, result.text);
    if (*answer)
      return refusal_of(agent_release_response, *answer);
    return {agent_release_response, success_body()};
  });
  ai::store_agent(call.env.api.context,
                  {.namespace_id = x.namespace_id,
                   .card = x.card,
                   .registration_type = x.registration_type,
                   .becomes_latest = x.becomes_latest,
                   .by = author_of(call)},
                  [answer, done](const ai::error& failed, const std::string&) {
                    *answer = failed;
                    complete(done);
                  });
}

void change_agent_endpoints(const rpc_call& call, const ai_endpoint_request& x) {
  require_name(call, agent_endpoint_response, x);
  if (x.endpoints.empty() || x.endpoints.front().version.empty())
    call.refuse(failure(agent_endpoint_response, 400, "endpoint and version are required"),
                "no endpoint");
  auto service =
    ai::service_of_agent(call.context(), {x.namespace_id, x.name}, x.endpoints.front().version);
  bool is_batch = call.type == "BatchAgentEndpointRequest";
  bool registers = is_batch || x.type != deregister_endpoint;
  if (registers)
    for (auto& one : x.endpoints)
      require_address(call, agent_endpoint_response, one);
  auto answer =
    endpoint_ticket(call, agent_endpoint_response, is_batch ? "batchRegisterEndpoint" : x.type);
  if (!registers)
    return withdraw_endpoints(call, service, answer);
  std::vector<instance> all;
  for (auto& one : x.endpoints)
    all.push_back(ai::instance_of(one));
  publish_endpoints(call, service, std::move(all), answer);
}

// --- prompts ---

void query_prompt(const rpc_call& call, const prompt_request& x) {
  require_name(call, prompt_response, x);
  answer_query(call, prompt_response, "promptInfo", [&x](node_context& node, ai::patience waits) {
    auto found = ai::version_for_clients(node, {ai::resource_kind::prompt, x.namespace_id, x.name},
                                         x.version, x.label, waits);
    using answer = std::expected<std::string, ai::error>;
    if (found.md5() == x.md5)
      return answer(std::unexpect,
                    ai::error{304, result_code::success, "prompt data is up to date"});
    json_writer out;
    ai::write_prompt(out.begin_object(), x.name, found.content(node, waits)->root(), found.md5(),
                     false);
    return answer(out.end_object().take());
  });
}

} // namespace

void add_ai_handlers(rpc_handlers& table) {
  constexpr auto read = access_action::read;
  constexpr auto write = access_action::write;
  table.try_emplace("QueryMcpServerRequest", needs_ai, read, cost::if_slow(cost::ai_registry),
                    mcp_query_response, rpc_steps<parse_mcp_query_request, query_mcp_server>{});
  table.try_emplace("ReleaseMcpServerRequest", needs_ai, write, cost::ai_registry,
                    mcp_release_response,
                    rpc_steps<parse_mcp_release_request, release_mcp_server>{});
  table.try_emplace("McpServerEndpointRequest", needs_ai, write, cost::ai_registry,
                    mcp_endpoint_response,
                    rpc_steps<parse_mcp_endpoint_request, change_mcp_endpoint>{});
  table.try_emplace("QueryAgentCardRequest", needs_ai, read, cost::if_slow(cost::ai_registry),
                    agent_query_response, rpc_steps<parse_agent_query_request, query_agent>{});
  table.try_emplace("ReleaseAgentCardRequest", needs_ai, write, cost::ai_registry,
                    agent_release_response,
                    rpc_steps<parse_agent_release_request, release_agent>{});
  for (auto type : {"AgentEndpointRequest", "BatchAgentEndpointRequest"})
    table.try_emplace(type, needs_ai, write, cost::small, agent_endpoint_response,
                      rpc_steps<parse_agent_endpoint_request, change_agent_endpoints>{});
  table.try_emplace("QueryPromptRequest", needs_ai, read, cost::if_slow(cost::ai_registry),
                    prompt_response, rpc_steps<parse_prompt_request, query_prompt>{});
}

} // namespace nacre
