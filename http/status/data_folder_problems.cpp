#include "http/status/data_folder_problems.hpp"

#include "actors/cluster/readiness.hpp"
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

/// Empty if there is none.
std::string unused_nacos_data(const node_context& node) {
  if (node.has_newer_copies)
    return "Nacos has run in its data folder since the import, and may have newer configurations";
  if (auto skipped = skipped_copies(node); !skipped.empty())
    return "some configurations in the data of Nacos were not imported: " + skipped;
  return node.configs.table.size() == 0
           ? "its data folder has data of Nacos, but there are no configurations"
           : "";
}

} // namespace

std::vector<problem> data_folder_problems(const node_context& node, const std::string& self) {
  std::vector<problem> all;
  auto& folder = node.options.data_dir;
  if (!node.store.is_shown || why_no_configs(node) != obstacle::none)
    return all;
  if (auto what = node.has_nacos_folder ? unused_nacos_data(node) : "";
      !what.empty() && is_nacos_folder(folder))
    all.push_back({"nacos-data-unused", false, self, std::move(what),
                   "run nacre import with a dump, an export or the data folder. Newer versions "
                   "need --overwrite, which also replaces changes made in nacre. Then move "
                   "derby-data, config-data and tenant-config-data out of the data folder"});
  else if (!node.options.initial_import.empty() && node.configs.table.size() == 0)
    all.push_back({"import-empty", false, self,
                   "nacre.import.initial is set, but there are no configurations",
                   "only the first start imports. Use nacre import, or remove the option"});
  return all;
}

} // namespace nacre
