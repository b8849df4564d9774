#include <algorithm>
#include <iterator>

#include "cli/command_table.hpp"

namespace nacre::cli {

namespace {

/// Puts commands with the same subject next to each other, in the order in which subjects appear.
command_table by_subject(const command_table& table) {
  std::vector<std::string> subjects;
  for (auto& x : table)
    if (!std::ranges::contains(subjects, x.subject))
      subjects.push_back(x.subject);
  command_table result;
  for (auto& subject : subjects)
    std::ranges::copy_if(table, std::back_inserter(result),
                         [&](auto& x) { return x.subject == subject; });
  return result;
}

} // namespace

command_table all_commands(void (*add_more)(command_table&)) {
  command_table table;
  for (auto add : {add_status_command,
                   add_find_command,
                   add_changes_command,
                   add_service_commands,
                   add_why_command,
                   add_trace_command,
                   add_override_commands,
                   add_namespace_commands,
                   add_config_commands,
                   add_config_check_command,
                   add_config_overview_commands,
                   add_missing_configs_command,
                   add_import_command,
                   add_export_command,
                   add_apply_command,
                   add_rollout_commands,
                   add_review_commands,
                   add_draft_commands,
                   add_ai_list_commands,
                   add_ai_publish_command,
                   add_ai_release_commands,
                   add_cluster_commands,
                   add_connection_commands,
                   add_node_commands,
                   add_actors_command,
                   add_top_command,
                   add_user_commands,
                   add_callers_command,
                   add_whoami_command,
                   add_bridge_setup_commands,
                   add_bridge_status_commands,
                   add_bridge_users_command,
                   add_bridge_ai_command,
                   add_bridge_control_commands,
                   add_bridge_finish_commands,
                   add_site_list_command,
                   add_site_setup_commands,
                   add_site_control_commands,
                   add_site_home_command,
                   add_site_check_command,
                   add_audit_command,
                   add_context_commands,
                   add_tool_commands,
                   add_more})
    add(table);
  return by_subject(table);
}

const std::vector<option>& common_options() {
  static const std::vector<option> all = {
    {"--server", "ADDRESS",
     "The node to ask: a port of this machine, HOST:PORT, or a URL. Of several, separated by "
     "commas, the first one that is ready. Default: the context in use, or else the node on this "
     "machine."},
    {"--port", "PORT", "Ask the node on this port of this machine."},
    {"--context", "NAME", "The cluster to ask, as added with 'nacre context add'."},
    {"-n,--namespace", "ID", "The namespace. Default: public."},
    {"-g,--group", "NAME", "The group of services and configurations. Default: DEFAULT_GROUP."},
    {"-o,--output",
     "FORMAT",
     "A table, the server's JSON, or only the names, one per line.",
     {"table", "json", "name"}},
    {"--timeout", "SECONDS", "How long to wait for the server. Default: 30."},
    {"-h,--help", "", "Describes the command."},
  };
  return all;
}

std::vector<option> folder_options() {
  return {{"--data-dir", "DIR",
           "The data folder of the node. Default: that of the installed service, or else data."},
          {"--config", "FILE", "The properties file of the node. Default: that of the service."}};
}

option local_context_option() {
  return {"--context", "NAME", "Only local. Needed while another context is in use.", {"local"}};
}

std::vector<option> node_options() {
  auto all = folder_options();
  all.insert(all.begin(), {"--port", "PORT", "The port of the node. Default: the configured one."});
  return all;
}

} // namespace nacre::cli
