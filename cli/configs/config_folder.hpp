#pragma once

#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace nacre::cli {

/// The group and the data ID.
using file_name = std::pair<std::string, std::string>;

inline std::string path_of(const file_name& x) { return x.first + '/' + x.second; }

/// A folder with a file `GROUP/DATA_ID` for each configuration, and the hidden file with its ID and
/// the versions that it has seen. All functions throw `failure`.
class config_folder {
public:
  /// The folder may not exist yet.
  config_folder(std::filesystem::path path, std::string namespace_id);

  /// Empty if nothing was exported to it yet.
  const std::string& id() const { return id_; }
  const std::set<file_name>& files() const { return files_; }
  /// Files that are neither configurations nor ignored.
  const std::set<std::string>& misplaced() const { return misplaced_; }

  std::string read(const file_name& x) const;
  /// Whether the file or its group is a symbolic link.
  bool is_link(const file_name& x) const;
  /// The version that is recorded for this cluster. Otherwise those of all others, separated by
  /// commas, because a restored cluster has a new store.
  std::string seen(const file_name& x, const std::string& store) const;
  /// Whether it has records, but none for this namespace.
  bool is_of_other_namespaces() const;

  /// Gives a new folder its ID. Writes nothing.
  void choose_id();
  /// Why `x` can't be a file here, or on another system. Empty if it can.
  std::string why_no_file(const file_name& x) const;
  void write(const file_name& x, std::string_view bytes);
  void record(const file_name& x, const std::string& store, std::string version);
  void forget(const file_name& x) { seen_.erase(record_key(x)); }
  /// Writes the hidden files.
  void save() const;

private:
  std::string record_key(const file_name& x) const { return namespace_id_ + '/' + path_of(x); }
  void load();
  void add(const file_name& x);

  const std::filesystem::path path_;
  const std::string namespace_id_;
  std::string id_;
  std::set<file_name> files_;
  std::set<std::string> misplaced_;
  /// The groups and paths, by their `folded_case`.
  std::map<std::string, std::string> spellings_;
  /// By `namespace/path`, and by the store of the cluster.
  std::map<std::string, std::map<std::string, std::string>> seen_;
};

/// Whether a file needs no change. An editor may have added a byte order mark.
bool has_md5(const std::string& bytes, std::string_view md5);

} // namespace nacre::cli
