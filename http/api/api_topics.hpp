#pragma once

#include <vector>

#include "http/server/api_call.hpp"

/// The rows of each topic. Each function is the last one of the file with the topic's name.
namespace nacre {

// Services and instances
std::vector<api_call> instance_calls();
std::vector<api_call> service_calls();
std::vector<api_call> service_list_calls();
std::vector<api_call> client_calls();
std::vector<api_call> health_calls();
std::vector<api_call> switch_calls();
std::vector<api_call> override_calls();

// Configurations
std::vector<api_call> config_calls();
std::vector<api_call> config_change_calls();
std::vector<api_call> config_history_calls();
std::vector<api_call> config_transfer_calls();
std::vector<api_call> config_listener_calls();
std::vector<api_call> missing_config_calls();
std::vector<api_call> import_calls();
std::vector<api_call> folder_calls();
std::vector<api_call> config_metric_calls();
std::vector<api_call> config_list_calls();
std::vector<api_call> config_capacity_calls();
std::vector<api_call> config_check_calls();
std::vector<api_call> rollout_calls();
std::vector<api_call> review_calls();
std::vector<api_call> draft_calls();

// MCP servers and agents
std::vector<api_call> mcp_calls();
std::vector<api_call> agent_calls();
std::vector<api_call> prompt_calls();
std::vector<api_call> skill_calls();
std::vector<api_call> agent_spec_calls();

// Namespaces and users
std::vector<api_call> namespace_calls();
std::vector<api_call> login_calls();
std::vector<api_call> oidc_calls();
std::vector<api_call> user_calls();
std::vector<api_call> role_calls();
std::vector<api_call> permission_calls();
std::vector<api_call> access_change_calls();
std::vector<api_call> me_calls();

// Services and configurations together
std::vector<api_call> search_calls();
std::vector<api_call> caller_calls();
std::vector<api_call> change_calls();

// The node and its cluster
std::vector<api_call> state_calls();
std::vector<api_call> status_calls();
std::vector<api_call> why_calls();
std::vector<api_call> member_calls();
std::vector<api_call> comparison_calls();
std::vector<api_call> connection_calls();
std::vector<api_call> drain_calls();
std::vector<api_call> store_calls();
std::vector<api_call> bridge_calls();
std::vector<api_call> site_calls();
std::vector<api_call> site_feed_calls();
std::vector<api_call> actor_calls();
std::vector<api_call> trace_calls();
std::vector<api_call> chart_calls();
std::vector<api_call> limit_calls();
std::vector<api_call> log_calls();
std::vector<api_call> audit_calls();
std::vector<api_call> metric_calls();
std::vector<api_call> live_calls();
std::vector<api_call> start_pages();
/// The start page at the paths where Nacos has had its console.
std::vector<api_call> console_start_pages();

} // namespace nacre
