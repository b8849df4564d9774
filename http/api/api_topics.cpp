#include "http/api/api_topics.hpp"

#include <algorithm>
#include <iterator>

#include "http/server/api_table.hpp"

namespace nacre {

const std::vector<api_topic>& api_topics() {
  static const std::vector<api_topic> topics = {
    {"Instances", instance_calls},
    {"Services", service_calls},
    {"Problems of services", service_list_calls},
    {"Clients and subscribers", client_calls},
    {"Health of instances", health_calls},
    {"Overrides of operators", override_calls},
    {"Switches and metrics of services", switch_calls},
    {"Configurations", config_calls},
    {"Changes of configurations in one step", config_change_calls},
    {"History of configurations", config_history_calls},
    {"Import, export and clone", config_transfer_calls},
    {"Import of SQL files", import_calls},
    {"Folders in Git", folder_calls},
    {"Listeners of configurations", config_listener_calls},
    {"Missing configurations", missing_config_calls},
    {"Metrics of configuration clients", config_metric_calls},
    {"Overviews of configurations", config_list_calls},
    {"Capacity of configurations", config_capacity_calls},
    {"Syntax check", config_check_calls},
    {"Rollouts of configurations", rollout_calls},
    {"Review of configurations", review_calls},
    {"Drafts of configurations", draft_calls},
    {"MCP servers", mcp_calls},
    {"A2A agents", agent_calls},
    {"Prompts", prompt_calls},
    {"Skills", skill_calls},
    {"AgentSpecs", agent_spec_calls},
    {"Namespaces", namespace_calls},
    {"Search", search_calls},
    {"Latest changes", change_calls},
    {"Login", login_calls},
    {"Login at an OIDC provider", oidc_calls},
    {"Users", user_calls},
    {"Roles", role_calls},
    {"Permissions", permission_calls},
    {"Changes of users and roles in one step", access_change_calls},
    {"Callers that would be refused", caller_calls},
    {"The caller", me_calls},
    {"Health of the node", state_calls},
    {"Health of the cluster", status_calls},
    {"Explanations", why_calls},
    {"Members of the cluster", member_calls},
    {"Differences between nodes", comparison_calls},
    {"Connections", connection_calls},
    {"Taking a node out of service", drain_calls},
    {"Replicated data", store_calls},
    {"Bridges to Nacos", bridge_calls},
    {"Joined sites", site_calls},
    {"Feeds for other sites", site_feed_calls},
    {"Actors", actor_calls},
    {"Traces", trace_calls},
    {"Charts", chart_calls},
    {"Limits", limit_calls},
    {"Log levels", log_calls},
    {"Audit log", audit_calls},
    {"Monitoring", metric_calls},
    {"Pages that follow the node", live_calls},
    {"Start pages", start_pages},
  };
  return topics;
}

std::vector<api_call> console_calls() {
  auto calls = all_calls();
  std::erase_if(calls, [](const api_call& x) {
    constexpr std::string_view kept[] = {"/v3/console/",  "/v3/auth/",    "/v1/auth/oidc/",
                                         "/v3/admin/ns/", "/nacre/admin", "/actuator/health"};
    return std::ranges::none_of(kept, [&](auto prefix) { return x.path.starts_with(prefix); });
  });
  auto pages = console_start_pages();
  calls.append_range(pages);
  return calls;
}

} // namespace nacre
