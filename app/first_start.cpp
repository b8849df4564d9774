#include "app/first_start.hpp"

#include "actors/store/durable_files.hpp"
#include "app/start_obstacles.hpp"
#include "config/config_error.hpp"
#include "config/nacos_database.hpp"
#include "config/secret_file.hpp"
#include "config/visible_text.hpp"
#include "import/import_paths.hpp"
#include "import/nacos_folder.hpp"
#include "import/read_path.hpp"
#include "logging/logs.hpp"
#include "protocol/access/password.hpp"

namespace nacre {

namespace {

/// Applications would not find the files in a new namespace that has the name of another as its id.
void refuse_names_as_ids(const import_set& set) {
  for (auto& [id, x] : set.namespaces)
    if (auto other = set.namespaces.find(x.name);
        other != set.namespaces.end() && other->second.name.empty())
      throw import_error("-n needs the id of the namespace " + x.name + ", which is " + id);
}

/// Either source can be the older one. A complete dump lacks only what was deleted.
void refuse_other_copies(const import_set& initial, const import_set& copies, const options& opts) {
  bool is_dump = initial.has_read_tables && !initial.configs.empty();
  for (const auto& [key, copy] : copies.configs)
    if (auto known = initial.configs.find(key);
        copy.problem.empty()
        && (known == initial.configs.end() ? is_dump : known->second.content != copy.content))
      throw import_error(key.text() + " differs between " + opts.initial_import
                         + " and the cache of Nacos in " + opts.data_dir.string()
                         + ". Remove the first from nacre.import.initial, or delete the folders "
                           "config-data and tenant-config-data of the cache");
}

import_set read_first_data(const options& opts, const std::string& admin_password) {
  // An earlier start had something to import, and has failed.
  if (lacks_dump(opts))
    throw import_error("the settings name a database of Nacos, and there is nothing to import. To "
                       "change that, "
                       + remedy_for_database(opts.database_settings));
  import_set set;
  for (auto& x : read_import_paths(opts.initial_import)) {
    auto found = read_path(x.path, x.place);
    // After a wrong mount or a failed dump, applications would get 404 for their configurations.
    if (found.empty() && !found.has_read_tables)
      throw import_error(x.path.string() + " has nothing to import"
                         + (found.notes.empty() ? "" : ". " + found.notes.front()));
    set.merge(std::move(found));
  }
  if (is_nacos_folder(opts.data_dir)) {
    auto copies = read_path(opts.data_dir, {});
    refuse_other_copies(set, copies, opts);
    set.merge(std::move(copies));
  }
  refuse_names_as_ids(set);
  if (!admin_password.empty()) {
    auto& admin = set.users[std::string(admin_name)];
    admin.password_hash = hash_password(admin_password);
    admin.roles.emplace(admin_role);
    for (auto& [name, user] : set.users)
      if (user.roles.contains(std::string(admin_role)) && is_published_hash(user.password_hash))
        user.password_hash = admin.password_hash;
  }
  return set;
}

} // namespace

first_start::first_start(node_context_ptr node, bool is_new, const std::string& admin_password)
  : node_(std::move(node)), mark_(node_->options.data_dir / "first-import") {
  auto& opts = node_->options;
  node_->has_nacos_folder = is_nacos_folder(opts.data_dir);
  bool has_sources = !read_import_paths(opts.initial_import).empty() || node_->has_nacos_folder;
  // An empty group would answer "does not exist" for the configurations in the database.
  node_->store.only_joins = is_new && lacks_dump(opts);
  if (node_->store.only_joins && !node_->cluster)
    throw config_error(database_obstacle(opts));
  if (node_->store.only_joins)
    logs::store.warn("store-only-joins: the settings name a database of Nacos, so this node forms "
                     "no new cluster. For a new one, {}",
                     remedy_for_database(opts.database_settings));
  if (is_new && has_sources) {
    write_secret_file(mark_,
                      "This store was created for an import. The store says whether it is done.\n");
    sync_to_disk(mark_);
    sync_to_disk(opts.data_dir);
  } else if (is_new) {
    std::filesystem::remove(mark_);
  }
  node_->store.expects_import = has_mark_ = std::filesystem::exists(mark_);
  node_->has_newer_copies =
    has_mark_ && has_copies_after(opts.data_dir, std::filesystem::last_write_time(mark_));
  if (has_mark_ || has_sources)
    importer_.emplace(node_,
                      [&opts, admin_password] { return read_first_data(opts, admin_password); });
  if (!has_mark_ && !opts.initial_import.empty())
    logs::store.info(
      "import-ignored: only a new cluster imports nacre.import.initial; use nacre import");
}

void first_start::update() {
  if (has_mark_ && !node_->store.expects_import) {
    has_mark_ = false;
    std::error_code ignored; // the next start finds out again
    std::filesystem::remove(mark_, ignored);
    logs::store.info(
      "import-ignored: this node has joined a cluster that was founded without an import");
  }
  try {
    if (importer_)
      importer_->update();
  } catch (const import_error& failed) {
    auto why = with_visible_characters(failed.what());
    logs::store.error("import-failed: {}", why);
    throw std::runtime_error("the first import has failed, and is repeated at the next start: "
                             + why);
  }
}

} // namespace nacre
