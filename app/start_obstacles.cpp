#include "app/start_obstacles.hpp"

#include "actors/store/store_tasks.hpp"
#include "app/data_folder.hpp"
#include "config/nacos_database.hpp"
#include "config/pasted_line.hpp"
#include "import/import_paths.hpp"
#include "import/nacos_folder.hpp"
#include "net/member_lookup.hpp"
#include "net/require_choice.hpp"

namespace nacre {

namespace {

bool runs_alone(const options& opts, bool knows_mode) {
  if (knows_mode)
    return opts.mode != node_mode::cluster;
  auto list = read_configured_members(opts.cluster, opts.http.port);
  return list.members.empty() && !list.is_address_server;
}

} // namespace

void add_start_obstacles(std::vector<std::string>& all, const options& opts, bool knows_mode) {
  if (auto why = lack_of_choice(opts, runs_in_image()); !why.empty())
    all.push_back(std::move(why));
  bool is_new = !has_store(opts.data_dir);
  bool is_alone = runs_alone(opts, knows_mode);
  auto folder = std::filesystem::absolute(opts.data_dir).string();
  std::string for_a_test =
    runs_in_image() ? "NACRE_DATA_MAY_BE_LOST=true" : "nacre.data-may-be-lost=true";
  if (!opts.data_may_be_lost && is_in_container_layer(opts))
    all.push_back("the data folder is not a volume, so configurations and users would be lost with "
                  "the container. For a test, set "
                  + for_a_test + ". Otherwise, mount a volume of its own at " + folder
                  + pasted_line("-v nacre-data:" + folder, ""));
  else if (!opts.data_may_be_lost && is_new && is_alone && is_on_empty_dir(opts.data_dir))
    all.push_back("the data folder is an emptyDir, so configurations and users would be lost with "
                  "the pod. For a test, set "
                  + for_a_test + ". Otherwise, mount a persistent volume at " + folder
                  + ", with Nacos' Helm charts like this:\n    --set persistence.enabled=true");
  // A member can join others that have the data, but the operator should know now.
  if (is_new && (is_alone || !all.empty()) && lacks_dump(opts))
    all.push_back(database_obstacle(opts));
}

bool lacks_dump(const options& opts) {
  return !opts.database_settings.empty() && read_import_paths(opts.initial_import).empty()
         && !is_nacos_folder(opts.data_dir);
}

std::string database_obstacle(const options& opts) {
  return "the settings name a database of Nacos, which nacre doesn't read, and this node has no "
         "data. To change that, "
         + remedy_for_database(opts.database_settings) + ". With the file nacos.sql"
         + pasted_line(R"(-v "$PWD/nacos.sql:/docker-entrypoint-initdb.d/nacos.sql:ro")",
                       "nacre.import.initial=nacos.sql");
}

} // namespace nacre
