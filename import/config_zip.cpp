#include "import/config_zip.hpp"

#include <algorithm>
#include <memory>
#include <stdexcept>
#include <utility>

#include <sys/stat.h>
#include <zip.h>

#include "import/config_metadata.hpp"
#include "import/gbk.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// The names, comments and attributes of all files.
constexpr std::size_t directory_bytes_max = 12 * 1024 * 1024;

/// An export may contain little but repetitions. Beyond its limit, an archive can only unpack to a
/// multiple of its size that is plausible for text.
std::size_t unpacked_bytes_max(std::size_t packed_bytes) {
  constexpr std::size_t any_export_bytes = 72 * 1024 * 1024, ratio_max = 32;
  return std::min(any_export_bytes + packed_bytes * ratio_max, archive_bytes_max);
}

struct discard_archive {
  void operator()(zip_t* x) const { zip_discard(x); }
};
using archive_ptr = std::unique_ptr<zip_t, discard_archive>;

struct free_source {
  void operator()(zip_source_t* x) const { zip_source_free(x); }
};
using source_ptr = std::unique_ptr<zip_source_t, free_source>;

struct close_file {
  void operator()(zip_file_t* x) const { zip_fclose(x); }
};

source_ptr open_source(std::string_view bytes) {
  return source_ptr(zip_source_buffer_create(bytes.data(), bytes.size(), 0, nullptr));
}

/// The archive takes over its own reference to the source.
archive_ptr open_archive(zip_source_t* source, int flags) {
  zip_source_keep(source);
  archive_ptr archive(zip_open_from_source(source, flags, nullptr));
  if (!archive)
    zip_source_free(source);
  return archive;
}

/// @returns its index
/// `unzip` applies the mode literally, and the default of libzip lets everybody write.
zip_uint64_t add_entry(zip_t* archive, const std::string& name, std::string_view bytes,
                       zip_uint32_t mode = 0644) {
  auto* source = zip_source_buffer(archive, bytes.data(), bytes.size(), 0);
  auto index = source ? zip_file_add(archive, name.c_str(), source, ZIP_FL_ENC_UTF_8) : -1;
  if (index < 0) {
    zip_source_free(source);
    throw std::runtime_error("an archive can't be written");
  }
  auto added = static_cast<zip_uint64_t>(index);
  zip_file_set_external_attributes(archive, added, 0, ZIP_OPSYS_UNIX, (S_IFREG | mode) << 16U);
  return added;
}

std::string write_archive(const std::function<void(zip_t*)>& add_entries) {
  auto source = open_source({});
  auto archive = source ? open_archive(source.get(), ZIP_TRUNCATE) : nullptr;
  if (!archive)
    throw std::runtime_error("an archive can't be written");
  add_entries(archive.get());
  if (zip_close(archive.get()) != 0)
    throw std::runtime_error("an archive can't be written");
  archive.release(); // closed
  zip_stat_t about;
  std::string bytes;
  if (zip_source_stat(source.get(), &about) == 0 && zip_source_open(source.get()) == 0) {
    bytes.resize(about.size);
    zip_source_read(source.get(), bytes.data(), bytes.size());
    zip_source_close(source.get());
  }
  return bytes;
}

// --- reading ---

constexpr std::string_view file_mark = "PK\1\2", end_mark = "PK\5\6";

/// The end record of an archive inside a file counts its offsets from the start of that file, so it
/// points to no directory.
bool may_have_directory(std::string_view bytes, std::size_t end_at) {
  constexpr std::string_view zip64_mark = "PK\6\7";
  constexpr std::size_t offset_at = 16, zip64_bytes = 20;
  std::size_t offset = 0, shift = 0;
  for (char c : bytes.substr(std::min(end_at + offset_at, bytes.size()), 4))
    offset |= std::size_t{static_cast<unsigned char>(c)} << std::exchange(shift, shift + 8);
  return bytes.substr(std::min(offset, bytes.size())).starts_with(file_mark)
         || (end_at >= zip64_bytes && bytes.substr(end_at - zip64_bytes).starts_with(zip64_mark));
}

/// libzip builds the whole directory before it reports any size, once for each end record that it
/// finds. So this counts all records that could belong to a directory.
complaint check_directory(std::string_view bytes) {
  constexpr std::size_t record_bytes = 46, name_length_at = 28, lengths = 3;
  constexpr std::size_t tail_bytes = 66 * 1024, directories_max = 8, ends_max = 64;
  std::size_t files = 0, text_bytes = 0, directories = 0, ends = 0;
  for (auto at = bytes.find(file_mark); at != bytes.npos && bytes.size() - at >= record_bytes;
       at = bytes.find(file_mark, at + 1)) {
    ++files;
    for (std::size_t i = 0; i < 2 * lengths; ++i)
      text_bytes += std::size_t{static_cast<unsigned char>(bytes[at + name_length_at + i])}
                    << (i % 2 * 8);
  }
  if (files > archive_files_max)
    return "it has more than " + std::to_string(archive_files_max) + " files";
  if (text_bytes > directory_bytes_max)
    return "the names and attributes of its files have more than "
           + std::to_string(directory_bytes_max) + " bytes";
  for (auto at = bytes.find(end_mark, bytes.size() - std::min(bytes.size(), tail_bytes));
       at != bytes.npos; at = bytes.find(end_mark, at + 1))
    if (++ends > ends_max || (may_have_directory(bytes, at) && ++directories > directories_max))
      return "it has too many directories";
  return std::nullopt;
}

std::string too_large(std::string_view what, std::size_t bytes_max) {
  return std::string(what) + " has more than " + std::to_string(bytes_max) + " bytes when unpacked";
}

/// @returns why the entry can't be read
complaint read_entry(zip_t* archive, zip_uint64_t index, std::size_t size, packed_file& into) {
  std::unique_ptr<zip_file_t, close_file> file(zip_fopen_index(archive, index, 0));
  if (!file)
    return into.path + ": " + zip_strerror(archive);
  into.content.resize(size);
  // Only the read that finds the end compares the checksum.
  char end = 0;
  if (zip_fread(file.get(), into.content.data(), size) != static_cast<zip_int64_t>(size)
      || zip_fread(file.get(), &end, 1) != 0)
    return into.path + " is damaged";
  return std::nullopt;
}

/// Some short names in GBK are valid UTF-8 too, but not as Chinese characters. macOS doesn't mark
/// its names as UTF-8 either.
bool has_gbk_name(zip_t* archive, zip_uint64_t index, const std::string& raw) {
  if (!is_valid_utf8(raw))
    return true;
  auto* by_its_mark = zip_get_name(archive, index, ZIP_FL_ENC_STRICT);
  zip_uint8_t system = ZIP_OPSYS_UNIX;
  zip_file_get_external_attributes(archive, index, 0, &system, nullptr);
  auto starts_long_sequence = [](char c) { return static_cast<unsigned char>(c) >= 0xE0; };
  return by_its_mark && raw != by_its_mark && system == ZIP_OPSYS_DOS
         && std::ranges::none_of(raw, starts_long_sequence);
}

/// The content of such an entry is only the path of its target.
bool is_link(zip_t* archive, zip_uint64_t index) {
  zip_uint8_t system = ZIP_OPSYS_DOS;
  zip_uint32_t attributes = 0;
  zip_file_get_external_attributes(archive, index, 0, &system, &attributes);
  return system == ZIP_OPSYS_UNIX && S_ISLNK(attributes >> 16U);
}

/// The path as people and Windows write it, for example `.\G\a`, becomes `G/a`.
std::string normal_path(std::string path) {
  std::ranges::replace(path, '\\', '/');
  std::size_t begin = 0;
  while (path.compare(begin, 2, "./") == 0)
    begin += 2;
  return path.substr(begin);
}

/// Whether macOS added the entry, or it is a folder.
bool is_skipped(std::string_view path) {
  auto file = path.substr(path.rfind('/') + 1);
  return file.empty() || path.starts_with("__MACOSX/") || file == ".DS_Store"
         || file.starts_with("._");
}

/// The folders that contain all groups, if the archive was packed too high. Ends with `/`.
std::string outer_folders(const std::vector<packed_file>& files) {
  std::optional<std::string_view> common;
  for (auto& x : files) {
    if (is_hidden_path(x.path))
      continue;
    std::string_view path = x.path;
    auto group = path.substr(0, path.rfind('/') + 1);
    if (!group.empty())
      group.remove_suffix(1);
    auto outer = group.substr(0, group.rfind('/') + 1);
    if (common) {
      auto same = std::mismatch(common->begin(), common->end(), outer.begin(), outer.end()).first;
      outer = outer.substr(0, static_cast<std::size_t>(same - common->begin()));
      outer = outer.substr(0, outer.rfind('/') + 1);
    }
    common = outer;
  }
  return std::string(common.value_or(""));
}

} // namespace

bool is_hidden_path(std::string_view path) {
  auto parts = split(path, '/');
  return path.ends_with("/Thumbs.db") || path.ends_with("/desktop.ini")
         || std::ranges::any_of(parts, [](auto x) { return x.starts_with('.'); });
}

complaint read_zip_files(std::string_view bytes, std::vector<packed_file>& files,
                         std::vector<ignored_file>& ignored,
                         const std::function<void(std::size_t, std::size_t)>& reserve,
                         zip_options options) {
  if (auto why = check_directory(bytes))
    return why;
  auto source = open_source(bytes);
  auto archive = source ? open_archive(source.get(), ZIP_RDONLY) : nullptr;
  auto count = archive ? zip_get_num_entries(archive.get(), 0) : -1;
  if (count < 0)
    return "it is not a ZIP file, or is incomplete";
  auto bytes_max = unpacked_bytes_max(bytes.size());
  std::size_t unpacked_bytes = 0, unused_bytes = bytes.size();
  std::vector<std::pair<zip_uint64_t, std::size_t>> sizes; // the index and size of each file
  for (zip_uint64_t i = 0; i < static_cast<zip_uint64_t>(count); ++i) {
    auto* name = zip_get_name(archive.get(), i, ZIP_FL_ENC_RAW);
    std::string raw = name ? name : "";
    // First, because the second byte of a Chinese character can be a backslash.
    bool is_gbk = options.accepts_gbk_names && has_gbk_name(archive.get(), i, raw);
    packed_file x{normal_path(is_gbk ? from_gbk(raw).value_or(raw) : raw), {}, is_gbk};
    if (is_skipped(x.path))
      continue;
    if (!is_valid_utf8(x.path)) {
      make_valid_utf8(x.path);
      ignored.push_back({std::move(x.path), "its name is not UTF-8"});
      continue;
    }
    if (is_link(archive.get(), i)) {
      ignored.push_back({std::move(x.path), "it is a symbolic link"});
      continue;
    }
    zip_stat_t about;
    // Files that share their packed bytes would have them unpacked again and again.
    if (zip_stat_index(archive.get(), i, 0, &about) != 0 || about.comp_size > unused_bytes)
      return x.path + " is damaged";
    if (about.size > options.bytes_max - unpacked_bytes)
      return too_large("it", options.bytes_max);
    if (about.size > packed_file_bytes_max)
      return too_large(x.path, packed_file_bytes_max);
    unused_bytes -= about.comp_size;
    unpacked_bytes += about.size;
    sizes.emplace_back(i, about.size);
    files.push_back(std::move(x));
  }
  if (unpacked_bytes > bytes_max)
    return too_large("it", bytes_max);
  if (reserve)
    reserve(files.size(), unpacked_bytes);
  for (std::size_t i = 0; i < files.size(); ++i) {
    if (auto why = read_entry(archive.get(), sizes[i].first, sizes[i].second, files[i]))
      return why;
    // UTF-16 needs two more copies while it is converted.
    if (auto& x = files[i].content; x.starts_with("\xFF\xFE") || x.starts_with("\xFE\xFF"))
      unpacked_bytes += 2 * x.size();
    if (unpacked_bytes > bytes_max)
      return too_large("it", bytes_max);
  }
  return std::nullopt;
}

std::string write_config_zip(const std::vector<archived_config>& all, archive_format format) {
  auto meta = format == archive_format::v1 ? write_metadata_v1(all) : write_metadata_v2(all);
  if (all.empty() && meta.empty()) // libzip writes nothing without an entry
    return std::string("PK\5\6") + std::string(18, '\0');
  return write_archive([&](zip_t* archive) {
    for (auto& x : all)
      add_entry(archive, x.path(), x.content);
    if (!meta.empty())
      add_entry(archive, std::string(format == archive_format::v1 ? meta_v1 : meta_v2), meta);
  });
}

std::string write_plain_zip(const std::vector<packed_file>& files) {
  constexpr zip_uint16_t first_day_of_1980 = 0x21;
  return write_archive([&](zip_t* archive) {
    for (auto& x : files) {
      auto index = add_entry(archive, x.path, x.content, x.content.starts_with("#!") ? 0755 : 0644);
      zip_set_file_compression(archive, index, ZIP_CM_STORE, 0);
      zip_file_set_dostime(archive, index, 0, first_day_of_1980, 0);
    }
  });
}

std::variant<config_archive_contents, invalid_archive>
read_config_zip(std::string_view bytes,
                const std::function<void(std::size_t, std::size_t)>& reserve) {
  std::vector<packed_file> files;
  std::vector<ignored_file> ignored;
  if (auto why = read_zip_files(bytes, files, ignored, reserve))
    return invalid_archive{false, std::move(*why)};
  return read_export(std::move(files), std::move(ignored));
}

std::variant<config_archive_contents, invalid_archive>
read_export(std::vector<packed_file> files, std::vector<ignored_file> ignored) {
  config_archive_contents result{.configs = {}, .ignored = std::move(ignored)};
  std::optional<std::string> old_metadata, new_metadata;
  auto outer = outer_folders(files);
  for (auto& [path, content, is_uncertain] : files) {
    if (path.starts_with(outer))
      path.erase(0, outer.size());
    auto slash = path.find('/');
    if (path == meta_v1)
      old_metadata = std::move(content);
    else if (path == meta_v2)
      new_metadata = std::move(content);
    else if (slash == path.npos || path.find('/', slash + 1) != path.npos)
      result.ignored.push_back({std::move(path), "it is not in the folder of a group"});
    else
      result.configs.push_back({path.substr(0, slash), path.substr(slash + 1), std::move(content)});
  }
  if (auto why = new_metadata ? read_metadata_v2(std::move(*new_metadata), result) : std::nullopt)
    return invalid_archive{true, std::string(meta_v2) + ": " + *why};
  if (result.are_listed)
    return result;
  std::erase_if(result.configs, [&](auto& x) {
    if (!is_hidden_path(x.path()))
      return false;
    result.ignored.push_back({x.path(), "it is hidden, and no .metadata.yml lists it"});
    return true;
  });
  if (auto why = old_metadata ? read_metadata_v1(*old_metadata, result.configs) : std::nullopt)
    return invalid_archive{true, std::string(meta_v1) + ": " + *why};
  return result;
}

} // namespace nacre
