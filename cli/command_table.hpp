#pragma once

#include "cli/command.hpp"

/// Each file with commands adds them in its last function, which is listed here. The order in
/// `all_commands` is that of the overview.
namespace nacre::cli {

void add_actors_command(command_table& table);
void add_ai_list_commands(command_table& table);
void add_ai_publish_command(command_table& table);
void add_ai_release_commands(command_table& table);
void add_audit_command(command_table& table);
void add_apply_command(command_table& table);
void add_bridge_control_commands(command_table& table);
void add_bridge_users_command(command_table& table);
void add_bridge_ai_command(command_table& table);
void add_bridge_finish_commands(command_table& table);
void add_bridge_setup_commands(command_table& table);
void add_bridge_status_commands(command_table& table);
void add_callers_command(command_table& table);
void add_changes_command(command_table& table);
void add_cluster_commands(command_table& table);
void add_config_check_command(command_table& table);
void add_config_commands(command_table& table);
void add_config_overview_commands(command_table& table);
void add_connection_commands(command_table& table);
void add_context_commands(command_table& table);
void add_draft_commands(command_table& table);
void add_export_command(command_table& table);
void add_find_command(command_table& table);
void add_import_command(command_table& table);
void add_missing_configs_command(command_table& table);
void add_namespace_commands(command_table& table);
void add_node_commands(command_table& table);
void add_override_commands(command_table& table);
void add_review_commands(command_table& table);
void add_rollout_commands(command_table& table);
void add_service_commands(command_table& table);
void add_site_control_commands(command_table& table);
void add_site_home_command(command_table& table);
void add_site_list_command(command_table& table);
void add_site_check_command(command_table& table);
void add_site_setup_commands(command_table& table);
void add_status_command(command_table& table);
void add_tool_commands(command_table& table);
void add_top_command(command_table& table);
void add_trace_command(command_table& table);
void add_user_commands(command_table& table);
void add_whoami_command(command_table& table);
void add_why_command(command_table& table);

} // namespace nacre::cli
