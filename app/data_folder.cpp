#include "app/data_folder.hpp"

#include <fstream>
#include <optional>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "actors/cluster/cluster_context.hpp"
#include "actors/store/durable_files.hpp"
#include "actors/store/sqlite_disk.hpp"
#include "actors/store/store_tasks.hpp"
#include "config/config_error.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

/// The device and the id of the mount of a folder. The device alone is
/// not enough: a folder of the host can be mounted from the same one.
std::optional<std::pair<dev_t, std::string>> mount_of(const std::filesystem::path& folder) {
  struct stat about{};
  int descriptor =
    stat(folder.c_str(), &about) == 0 ? open(folder.c_str(), O_PATH | O_CLOEXEC) : -1;
  if (descriptor < 0)
    return std::nullopt;
  std::ifstream details("/proc/self/fdinfo/" + std::to_string(descriptor));
  std::string line;
  while (std::getline(details, line) && !line.starts_with("mnt_id:"))
    line.clear();
  close(descriptor);
  return std::pair(about.st_dev, line.substr(line.find('\t') + 1));
}

/// The data folder may not exist yet.
std::filesystem::path existing_part(const std::filesystem::path& folder) {
  auto part = std::filesystem::absolute(folder);
  for (std::error_code hidden; !exists(part, hidden) && part.has_relative_path();)
    part = part.parent_path();
  return part;
}

} // namespace

bool is_in_container_layer(const options& opts) {
  auto layer = mount_of(opts.container_layer);
  return layer && layer == mount_of(existing_part(opts.data_dir));
}

bool is_on_empty_dir(const std::filesystem::path& folder) {
  auto mount = mount_of(existing_part(folder));
  std::ifstream mounts("/proc/self/mountinfo");
  for (std::string line; mount && std::getline(mounts, line);)
    if (line.starts_with(mount->second + ' '))
      return line.contains("/kubernetes.io~empty-dir/");
  return false;
}

void keep_token_key(const options& opts) {
  auto mark = opts.data_dir / "token-key-configured";
  bool had_key = std::filesystem::exists(mark);
  if (had_key && opts.access.token_key.empty())
    throw config_error("this node has run with nacos.plugin.auth.nacos.token.secret.key, and would "
                       "now accept a key that may have been replaced. Set the option again. To "
                       "return to the key that the cluster has created, delete "
                       + std::filesystem::absolute(mark).string());
  if (!had_key && !opts.access.token_key.empty()) {
    // A full disk must not stop the node, and the next start tries again.
    std::ofstream(mark).close();
    sync_to_disk(opts.data_dir);
  }
}

void create_data_folder(const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  umask(0077);
  create_folders(folder);
  if ((fs::status(folder).permissions() & fs::perms::others_all) != fs::perms::none)
    logs::store.info( // no warning, as Docker creates its volumes like this
      "data-folder-readable-by-others {}: other users can list its files, but can't read "
      "those that the node writes. To prevent this, run chmod 700 on it",
      folder.string());
}

void open_store(node_context& context) {
  auto& opts = context.options;
  auto disk = std::make_shared<sqlite_disk>(opts.data_dir);
  std::error_code unknown;
  // The other half is for current contents, the log and snapshots.
  if (auto space = std::filesystem::space(opts.data_dir, unknown); !unknown && space.capacity > 0)
    context.configs.history_room = space.capacity / 2;
  disk->configs().set_limits(
    {opts.configs.history_events_max, opts.configs.history_bytes_max,
     std::min<std::uint64_t>(opts.configs.history_total_bytes_max, context.configs.history_room)});
  context.configs.history_bytes = disk->configs().counted_bytes();
  context.store.is_damaged = disk->configs().is_damaged();
  auto found = disk->load();
  if (found)
    check_contents(*found);
  bool has_group = found && found->identity.group != 0;
  if (has_group && opts.mode != node_mode::cluster
      && found->member.group().voters != std::vector{found->identity.self})
    throw store_error(opts.data_dir.string()
                      + " belongs to a cluster, and this node alone can't form its majority. Start "
                        "it with --members, or take a backup and restore it into an empty folder");
  if (context.cluster)
    context.cluster->had_members = found && found->member.group().voters.size() > 1;
  context.warm_up.is_restart = found.has_value();
  context.store.disk = std::move(disk);
  if (found)
    context.store.read_from_disk = std::make_shared<stored_contents>(std::move(*found));
}

} // namespace nacre
