#include "http/api/data_folder_problems.hpp"

#include "actors/distro/readiness.hpp"
#include "import/nacos_folder.hpp"

namespace nacre {

namespace {

/// The copies that the first import has skipped, and that nobody has published since.
std::string skipped_copies(const node_context& node) {
  constexpr std::size_t named_max = 10;
  std::string names;
  std::size_t count = 0;
  for (auto& key : node.store.import.get().skipped)
    if (!node.configs.table.find(key) && ++count <= named_max)
      names += (names.empty() ? "" : ", ") + key.text();
  return names + (count > named_max ? " and more" : "");
}

} // namespace

std::vector<problem> data_folder_problems(const node_context& node, const std::string& self) {
  std::vector<problem> all;
  auto& folder = node.options.data_dir;
  if (node.lacks_volume)
    all.push_back({"no-volume", false, self,
                   "its data folder is not a volume, so its configurations and users are lost with "
                   "the container",
                   "mount a volume at " + std::filesystem::absolute(folder).string()
                     + ". If the node has data, save it first with nacre backup"});
  if (!node.has_nacos_folder || !node.store.is_shown || why_no_configs(node) != obstacle::none)
    return all;
  auto skipped = skipped_copies(node);
  if ((node.configs.table.size() == 0 || !skipped.empty()) && is_nacos_folder(folder))
    all.push_back(
      {"nacos-data-unused", false, self,
       skipped.empty() ? "its data folder has data of Nacos, but there are no configurations"
                       : "some configurations in the data of Nacos were not imported: " + skipped,
       "export or dump them from Nacos, and run nacre import FILE. If they are not needed, "
       "delete derby-data, config-data and tenant-config-data in the data folder"});
  return all;
}

} // namespace nacre
