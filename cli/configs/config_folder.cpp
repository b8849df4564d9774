#include "cli/configs/config_folder.hpp"

#include <algorithm>
#include <fstream>

#include "cli/failure.hpp"
#include "cli/read_content.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "config/visible_text.hpp"
#include "import/local_files.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/import/folder_marks.hpp"
#include "protocol/text/file_text.hpp"
#include "protocol/text/letters.hpp"

namespace nacre::cli {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view versions_file = ".nacre-versions", id_key = "folder ";

/// Turns the errors of files into those of commands.
template <class Read>
auto reading_folder(const fs::path& folder, Read read) {
  try {
    return naming_errors(folder.string(), read);
  } catch (const import_error& failed) {
    throw failure(with_visible_characters(failed.what()));
  }
}

/// A link in its place is replaced, not followed.
void replace_file(const fs::path& file, std::string_view bytes) {
  auto draft = file.parent_path() / (".nacre-" + hex_md5(random_secret()));
  std::error_code failed;
  fs::create_directories(file.parent_path(), failed);
  std::ofstream out(draft, std::ios::binary | std::ios::noreplace);
  out << bytes;
  out.close();
  if (out)
    fs::rename(draft, file, failed);
  if (out && !failed)
    return;
  fs::remove(draft, failed);
  throw failure(with_visible_characters(file.string()) + " can't be written");
}

bool is_portable_name(const std::string& name) {
  constexpr std::size_t bytes_max = 255;
  auto stem = folded_case(name.substr(0, name.find('.')));
  bool is_port = stem.size() == 4 && (stem.starts_with("com") || stem.starts_with("lpt"))
                 && stem.back() >= '0' && stem.back() <= '9';
  bool is_device = is_port || stem == "con" || stem == "prn" || stem == "aux" || stem == "nul";
  return !name.empty() && name.size() <= bytes_max && !is_device && !name.starts_with('.')
         && !name.ends_with('.') && !name.ends_with(' ') && name != "__MACOSX"
         && std::ranges::none_of(name, [](char x) {
              return static_cast<unsigned char>(x) < ' '
                     || std::string_view(R"(/\<>:"|?*)").contains(x);
            });
}

} // namespace

config_folder::config_folder(fs::path path, std::string namespace_id)
  : path_(std::move(path)), namespace_id_(std::move(namespace_id)) {
  if (std::error_code hidden; !fs::exists(path_, hidden) && !hidden)
    return;
  for (const auto& x : reading_folder(path_, [this] { return list_files(path_); })) {
    auto parts = split(x, '/');
    if (x == versions_file)
      load();
    else if (std::error_code missing;
             parts.back().starts_with('.')
             || (parts.size() == 1
                 && fs::exists(path_ / x, missing))) // not a broken link to a group
      continue;
    else if (parts.size() == 2 && is_valid_utf8(x))
      add({std::string(parts[0]), std::string(parts[1])});
    else
      misplaced_.insert(x);
  }
}

void config_folder::add(const file_name& x) {
  files_.insert(x);
  for (const auto& name : {x.first, path_of(x)})
    spellings_.emplace(folded_case(name), name);
}

void config_folder::load() {
  auto text =
    content_of_file(
      reading_folder(path_,
                     [this] { return read_file_in(path_, std::string(versions_file)).content; }))
      .value_or("");
  auto refuse = [this] {
    return failure(
      printable((path_ / versions_file).string())
      + " is damaged, perhaps by a merge. Take either version from Git, and run nacre export");
  };
  for (auto line : split(text, '\n')) {
    auto words = split(trim(line), '\t');
    if (line.starts_with(id_key) && id_.empty())
      id_ = trim(line.substr(id_key.size()));
    else if (words.size() == 3)
      seen_[std::string(words[0])][std::string(words[1])] = words[2];
    else if (!is_blank(line) && !line.starts_with('#'))
      throw refuse();
  }
  if (!is_folder_id(id_))
    throw refuse();
}

std::string config_folder::read(const file_name& x) const {
  return reading_folder(path_, [&] { return read_file_in(path_, path_of(x)).content; });
}

bool config_folder::is_link(const file_name& x) const {
  std::error_code missing;
  return fs::is_symlink(path_ / x.first, missing) || fs::is_symlink(path_ / path_of(x), missing);
}

std::string config_folder::seen(const file_name& x, const std::string& store) const {
  auto found = seen_.find(record_key(x));
  if (found == seen_.end())
    return {};
  const auto& by_store = found->second;
  return by_store.contains(store) ? by_store.at(store)
                                  : join_list(by_store, ",", [](auto& one) { return one.second; });
}

bool config_folder::is_of_other_namespaces() const {
  return !seen_.empty() && std::ranges::none_of(seen_, [&](auto& x) {
    return x.first.starts_with(namespace_id_ + '/');
  });
}

void config_folder::choose_id() {
  if (id_.empty())
    id_ = hex_md5(random_secret()).substr(0, folder_id_chars);
}

std::string config_folder::why_no_file(const file_name& x) const {
  if (!is_portable_name(x.first) || !is_portable_name(x.second))
    return "its name can't be that of a file on all systems";
  for (const auto& name : {x.first, path_of(x)})
    if (auto other = spellings_.find(folded_case(name));
        other != spellings_.end() && other->second != name)
      return "its name differs only in case from " + other->second;
  std::error_code missing;
  auto group = fs::symlink_status(path_ / x.first, missing);
  bool is_in_the_way = is_link(x) || (fs::exists(group) && !fs::is_directory(group));
  return is_in_the_way ? "a link or another file is in its place" : "";
}

void config_folder::write(const file_name& x, std::string_view bytes) {
  replace_file(path_ / path_of(x), bytes);
  add(x);
}

void config_folder::record(const file_name& x, const std::string& store, std::string version) {
  seen_[record_key(x)][store] = std::move(version);
}

void config_folder::save() const {
  auto text = "# Written by nacre export. Commit it with the configurations.\n"
              + std::string(id_key) + id_ + '\n';
  for (const auto& [name, stores] : seen_)
    for (const auto& [store, version] : stores)
      text.append(name).append("\t").append(store).append("\t").append(version).append("\n");
  auto attributes = path_ / ".gitattributes";
  std::error_code missing;
  auto own =
    fs::is_regular_file(fs::symlink_status(attributes, missing))
      ? reading_folder(path_, [&] { return read_bytes(attributes, packed_file_bytes_max); }) + '\n'
      : "";
  if (!fs::exists(path_ / versions_file, missing) || own.empty())
    replace_file(attributes,
                 own + "# Git must not change the line ends of configurations.\n* -text\n");
  replace_file(path_ / versions_file, text);
}

bool has_md5(const std::string& bytes, std::string_view md5) {
  return hex_md5(bytes) == md5 || content_of_file(bytes).transform(hex_md5) == md5;
}

} // namespace nacre::cli
