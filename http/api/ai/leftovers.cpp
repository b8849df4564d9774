// Removes the files of Nacos' prompts and skills, which a bridge of 0.2.0 or an import has copied.
#include "actors/base/joined_tickets.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/ai/resource_call.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/ai/nacos_files.hpp"

namespace nacre {

namespace {

/// 0.2.0 has also written the latest version of a prompt under names that no reader accepts.
bool is_leftover(const config_entry& x) {
  const auto& id = x.key.data_id;
  return ai::is_file_of_nacos(x.key)
         || (x.key.group == ai::latest_prompts_group && ai::is_internal(x.key)
             && (x.formal.detail("appName") == hex_md5(id.substr(0, id.rfind('.')))));
}

std::optional<reply> remove_leftovers(http_call& c) {
  auto& node = c.context();
  std::vector<configs::change> removals;
  node.configs.table.for_each([&, user = author_of(c)](const config_entry_ptr& x) {
    if (is_leftover(*x))
      removals.emplace_back(configs::remove{x->key, "", user, c.source_ip()});
    return true;
  });
  auto json = R"({"configurations":)" + std::to_string(removals.size()) + '}';
  if (read_flag(c, "dryRun") || removals.empty())
    return json_reply(json);
  send_changes(c, std::move(removals),
               [json, answer = c.later(report_or_error)](const std::vector<outcome>& all) {
                 auto failed = first_error(all);
                 complete(answer, failed.ok() ? outcome{ec::none, json} : failed);
               });
  return std::nullopt;
}

} // namespace

api_call ai_leftovers_call() {
  return {http_method::del,
          "/nacre/admin/ai/leftovers",
          main_api,
          remove_leftovers,
          api_style::own,
          needs_admin,
          cost::scan,
          "Removes the copies of Nacos' internal files of prompts, skills and AgentSpecs"};
}

} // namespace nacre
