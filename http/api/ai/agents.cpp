// /v3/…/ai/a2a: the registry of A2A agents (Nacos `A2aAdminController`).
#include "actors/ai/agents.hpp"

#include "http/api/ai/ai_call.hpp"
#include "http/api/api_topics.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Permissions and handlers both use this, so that they mean the same agent.
ai_request protected_agent(const http_call& c) {
  return {ai_namespace(c), c.form_text_or("agentName", "")};
}

ai::agent_name named_agent(const http_call& c) {
  auto x = protected_agent(c);
  if (x.name.empty())
    c.refuse(result_code::parameter_missing,
             "Required parameter 'agentName' type String is not present");
  return {x.namespace_id, x.name};
}

std::optional<reply> list_a2a(http_call& c) {
  return ai_page_reply(c, "agentName", ai::list_agents);
}

std::optional<reply> list_a2a_versions(http_call& c) {
  return ai_reply(c, ai::versions_of_agent(c.context(), named_agent(c)));
}

std::optional<reply> show_a2a(http_call& c) {
  return ai_reply(c, ai::describe_agent(c.context(), {.agent = named_agent(c),
                                                      .version = std::string(c.optional("version")),
                                                      .registration_type = std::string(
                                                        c.optional("registrationType"))}));
}

std::optional<reply> store_a2a(http_call& c) {
  using kind = ai::agent_release::kind;
  ai::agent_release x{.what = c.request.method == http_method::post ? kind::create : kind::update,
                      .namespace_id = ai_namespace(c),
                      .card = ai_json(c, "agentCard"),
                      .registration_type = std::string(c.optional("registrationType")),
                      .usual_type = "URL",
                      .becomes_latest = equals_ignore_case(c.optional("setAsLatest"), "true"),
                      .by = ai_author(c)};
  if (x.card.empty())
    c.refuse(result_code::parameter_missing,
             "Required parameter 'agentCard' type String is not present");
  ai::store_agent(c.env.context, std::move(x), later_ai(c));
  return std::nullopt;
}

std::optional<reply> remove_a2a(http_call& c) {
  ai::remove_agent(c.env.context, named_agent(c), std::string(c.optional("version")), ai_author(c),
                   later_ai(c));
  return std::nullopt;
}

/// A search for a part of a name can find any agent. Lists read the name as `ai_page_reply` does.
ai_request protected_agent_list(const http_call& c) {
  return {ai_namespace(c), is_partial_search(c) ? "" : std::string(c.optional("agentName"))};
}

/// The agent that a card describes, whatever else the request says.
ai_request agent_of_card(const http_call& c) {
  json_document document(ai_json(c, "agentCard"), json_numbers::exact);
  auto name = document.root()["name"].as_text();
  return name.empty() ? protected_agent(c) : ai_request{ai_namespace(c), name};
}

/// Clients of Nacos 3.3 ask this before their first call. The flags describe calls over HTTP.
std::optional<reply> show_capabilities(http_call& c) {
  return c.value(R"({"schemaVersion":1,"capabilities":{"radV1":false,"mcp":false,"skill":true,)"
                 R"("prompt":true,"agentSpec":true}})");
}

} // namespace

std::vector<api_call> agent_calls() {
  using enum http_method;
  using enum api_style;
  constexpr call_details all{.ai = protected_agent_list};
  constexpr call_details one{.ai = protected_agent};
  constexpr call_details change{.ai = agent_of_card};
  std::vector<api_call> calls = {{get, "/v3/client/ai/capabilities", main_api, show_capabilities,
                                  result, open_to_all, cost::small,
                                  "Which AI resources clients can use over HTTP"}};
  for (auto [api, path, list, versions] :
       {std::tuple(admin_api, "/v3/admin/ai/a2a", "/v3/admin/ai/a2a/list",
                   "/v3/admin/ai/a2a/version/list"),
        std::tuple(console_api, "/v3/console/ai/a2a", "/v3/console/ai/a2a/list",
                   "/v3/console/ai/a2a/version/list")}) {
    calls.push_back(
      {get, list, api, list_a2a, result, needs_ai, cost::ai_registry, "Lists A2A agents", all});
    calls.push_back({get, versions, api, list_a2a_versions, result, needs_ai, cost::ai_registry,
                     "Lists the versions of an agent", one});
    calls.push_back({get, path, api, show_a2a, result, needs_ai, cost::ai_registry,
                     "Shows the card of an agent", one});
    calls.push_back({post, path, api, store_a2a, result, needs_ai, cost::ai_registry,
                     "Creates an agent", change});
    calls.push_back({put, path, api, store_a2a, result, needs_ai, cost::ai_registry,
                     "Replaces or adds a version of an agent", change});
    calls.push_back({del, path, api, remove_a2a, result, needs_ai, cost::ai_registry,
                     "Deletes an agent, or one version", one});
  }
  return calls;
}

} // namespace nacre
