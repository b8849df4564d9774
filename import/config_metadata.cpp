#include "import/config_metadata.hpp"

#include <algorithm>
#include <bit>
#include <functional>
#include <istream>
#include <map>
#include <stdexcept>
#include <utility>

// Not libyaml, which the syntax check uses: exports of earlier releases can have unescaped
// characters in their details, such as DEL and U+2028, and libyaml would refuse the whole archive.
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/yaml.h>

#include "config/config_error.hpp"
#include "protocol/text/file_text.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// The names in `.metadata.yml`, and those of `config_details`. Nacos writes the first three, and
/// ignores those that it doesn't know.
constexpr std::pair<const char*, std::string_view> fields_of_details[] = {
  {"appName", "appName"}, {"type", "type"},     {"desc", "desc"},    {"configTags", "config_tags"},
  {"use", "use"},         {"effect", "effect"}, {"schema", "schema"}};
constexpr auto key_name = "encryptedDataKey";

std::string name_v1(const archived_config& x) {
  auto data_id = x.data_id;
  if (auto dot = data_id.rfind('.'); dot != data_id.npos)
    data_id[dot] = '~';
  return x.group + '.' + data_id + ".app";
}

/// Unlike `name_v1`, this differs for all configurations.
std::string key_name_v1(const archived_config& x) { return x.path() + '.' + key_name; }

/// Text that is written once and used many times, as with aliases.
constexpr std::size_t repeated_bytes_max = 4 * 1024 * 1024;

struct invalid_metadata_error : std::runtime_error {
  using runtime_error::runtime_error;
};

/// Gives text to yaml-cpp only while it yields entries. The scanner of yaml-cpp can read any
/// distance ahead of its events, and needs hundreds of bytes for each character that it holds.
class rationed_text : public std::streambuf {
public:
  explicit rationed_text(std::string& text) : end_(text.data() + text.size()) {
    setg(text.data(), text.data(), text.data());
    allow(ahead_bytes_max);
  }

  void allow(std::size_t more_bytes) {
    auto ahead = std::min({static_cast<std::size_t>(egptr() - gptr()) + more_bytes,
                           static_cast<std::size_t>(end_ - gptr()), ahead_bytes_max});
    setg(eback(), gptr(), gptr() + ahead);
  }

private:
  static constexpr std::size_t ahead_bytes_max = 256 * 1024;

  int_type underflow() override {
    if (gptr() != end_)
      throw invalid_metadata_error("it has too much text that describes no configuration");
    return traits_type::eof();
  }

  char* const end_;
};

/// yaml-cpp decodes the escapes `\_` and `\N` to the last byte of their characters.
std::string with_whole_characters(std::string_view decoded) {
  std::string text;
  int missing = 0;
  for (char c : decoded) {
    int ones = std::countl_one(static_cast<unsigned char>(c));
    if (ones == 1 && missing <= 0)
      text += '\xC2';
    missing = ones == 1 ? missing - 1 : ones - 1;
    text += c;
  }
  return text;
}

/// The fields of an entry that nacre knows.
using entry_fields = std::map<std::string, std::string, std::less<>>;

/// Reads the list `metadata` entry by entry, because a tree of yaml-cpp needs too much memory.
class metadata_reader : YAML::EventHandler {
public:
  using receiver = std::function<void(entry_fields& entry, std::size_t number)>;

  metadata_reader(std::string& text, receiver take) : text_(text), take_(std::move(take)) {}

  /// @returns the number of entries
  /// @throws invalid_metadata_error, YAML::Exception
  std::size_t read() {
    std::istream in(&text_);
    in.exceptions(std::ios::badbit);
    YAML::Parser(in).HandleNextDocument(*this);
    if (!has_list_)
      throw invalid_metadata_error("it has no list with the name metadata");
    return entries_;
  }

private:
  enum class kind { ignored, document, list, entry };

  /// A map or list that has started.
  struct level {
    kind what;
    bool is_at_key = true;
    std::string key{};
  };

  static constexpr std::size_t levels_max = 64;
  static constexpr std::size_t spare_values = 10'000, values_per_entry = 32;
  /// An entry allows this much text, and a multiple of its fields for indents and escapes.
  static constexpr std::size_t bytes_per_entry = 512, bytes_per_field_byte = 4;

  void OnDocumentStart(const YAML::Mark&) override {}
  void OnDocumentEnd() override {}
  void OnSequenceEnd() override { close(); }
  void OnMapEnd() override { close(); }

  void OnNull(const YAML::Mark&, YAML::anchor_t anchor) override {
    count({}, anchor);
    add_value(nullptr);
  }

  void OnScalar(const YAML::Mark&, const std::string& tag, YAML::anchor_t anchor,
                const std::string& text) override {
    count(tag, anchor);
    if (anchor != YAML::NullAnchor)
      anchors_[anchor] = text;
    add_value(&text);
  }

  void OnAlias(const YAML::Mark&, YAML::anchor_t anchor) override {
    count({}, YAML::NullAnchor);
    auto found = anchors_.find(anchor);
    if (found != anchors_.end())
      repeat(found->second.size());
    else if (kind_of_next(false) == kind::list || is_in(kind::list))
      throw invalid_metadata_error("an alias can't replace the list or one of its entries");
    add_value(found == anchors_.end() ? nullptr : &found->second);
  }

  void OnSequenceStart(const YAML::Mark&, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value) override {
    count(tag, anchor);
    open(kind_of_next(false));
  }

  void OnMapStart(const YAML::Mark&, const std::string& tag, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value) override {
    count(tag, anchor);
    open(kind_of_next(true));
  }

  bool is_in(kind what) const { return !levels_.empty() && levels_.back().what == what; }

  kind kind_of_next(bool is_map) const {
    if (is_map)
      return levels_.empty() ? kind::document : is_in(kind::list) ? kind::entry : kind::ignored;
    bool is_list = is_in(kind::document) && !has_list_ && levels_.back().key == "metadata";
    return is_list ? kind::list : kind::ignored;
  }

  void count(const std::string& tag, YAML::anchor_t anchor) {
    if (++values_ > spare_values + entries_ * values_per_entry || anchor > archive_files_max)
      throw invalid_metadata_error("it has too many values that describe no configuration");
    if (tag.size() > bytes_per_entry) // a directive can give a prefix to all tags
      repeat(tag.size());
  }

  void repeat(std::size_t bytes) {
    repeated_bytes_ += bytes;
    if (repeated_bytes_ > repeated_bytes_max)
      throw invalid_metadata_error("its aliases stand for more than "
                                   + std::to_string(repeated_bytes_max) + " bytes");
  }

  void open(kind what) {
    if (levels_.size() == levels_max)
      throw invalid_metadata_error("it has more than " + std::to_string(levels_max) + " levels");
    has_list_ = has_list_ || what == kind::list;
    levels_.push_back({what});
  }

  void close() {
    levels_.pop_back();
    add_value(nullptr);
  }

  /// @param text null unless the value is a scalar
  void add_value(const std::string* text) {
    if (is_in(kind::list))
      return end_entry();
    if (levels_.empty())
      return;
    auto& in = levels_.back();
    if (text && !in.is_at_key && in.what == kind::entry && is_known(in.key))
      fields_.try_emplace(in.key, with_whole_characters(*text));
    in.key = text && in.is_at_key ? *text : "";
    in.is_at_key = !in.is_at_key;
  }

  static bool is_known(std::string_view key) {
    return key == "dataId" || key == "group" || key == key_name
           || std::ranges::any_of(fields_of_details, [&](auto& x) { return key == x.first; });
  }

  void end_entry() {
    if (++entries_ > archive_files_max)
      throw invalid_metadata_error("it has more than " + std::to_string(archive_files_max)
                                   + " entries");
    auto bytes = bytes_per_entry;
    for (auto& [name, text] : fields_)
      bytes += text.size() * bytes_per_field_byte;
    text_.allow(bytes);
    take_(fields_, entries_);
    fields_.clear();
  }

  rationed_text text_;
  const receiver take_;
  std::vector<level> levels_;
  std::map<YAML::anchor_t, std::string> anchors_;
  entry_fields fields_;
  bool has_list_ = false;
  std::size_t entries_ = 0, values_ = 0, repeated_bytes_ = 0;
};

void read_details(entry_fields& entry, archived_config& x) {
  for (auto& [name, detail] : fields_of_details)
    if (auto found = entry.find(name); found != entry.end())
      x.details[std::string(detail)] = std::move(found->second);
  x.encrypted_key = std::move(entry[key_name]);
}

/// Works around two properties of yaml-cpp.
void prepare_for_parser(std::string& text) {
  if (!text.contains('\n')) // it doesn't know lines that end with CR
    std::ranges::replace(text, '\r', '\n');
  // It would read a whole JSON document ahead, which could be a key at the start of a line.
  auto begin = text.find_first_not_of(" \t\r\n", text.starts_with("\xEF\xBB\xBF") ? 3 : 0);
  if (begin != text.npos && text[begin] == '{') {
    auto line = text.rfind('\n', begin);
    text.insert(line == text.npos ? text.find_first_of(" \t\r{") : line + 1, "--- ");
  }
}

void write_metadata_field(YAML::Emitter& out, const char* name, const std::string& text) {
  out << name;
  // yaml-cpp would not escape these. Nacos' SnakeYAML refuses DEL, and takes the others for line
  // breaks.
  auto unsafe = {"\x7F", "\r", "\u0085", "\u2028", "\u2029"};
  if (std::ranges::any_of(unsafe, [&](auto* x) { return text.contains(x); }))
    out << YAML::DoubleQuoted << YAML::EscapeNonAscii;
  out << text;
}

} // namespace

std::string write_metadata_v1(const std::vector<archived_config>& all) {
  std::string text;
  for (auto& x : all) {
    if (auto app = x.details.find("appName"); app != x.details.end() && !app->second.empty())
      text.append(name_v1(x)).append("=").append(app->second).append("\r\n");
    // Keys often contain `=`, which also separates the name from the value.
    if (!x.encrypted_key.empty())
      text.append(key_name_v1(x)).append("=").append(url_encoded(x.encrypted_key)).append("\r\n");
  }
  return text;
}

complaint read_metadata_v1(std::string_view text, std::vector<archived_config>& all) {
  if (text.empty())
    return std::nullopt;
  std::map<std::string, std::optional<std::string_view>, std::less<>> values;
  for (auto& x : all)
    for (auto name : {name_v1, key_name_v1})
      values.try_emplace(name(x));
  auto bytes_max = text.size() + repeated_bytes_max;
  while (!text.empty()) {
    auto line = text.substr(0, text.find_first_of("\r\n"));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (auto equals = line.find('='); equals != line.npos)
      if (auto wanted = values.find(line.substr(0, equals)); wanted != values.end())
        wanted->second = line.substr(equals + 1);
  }
  std::size_t bytes = 0;
  for (auto& x : all) {
    auto app = values[name_v1(x)], key = values[key_name_v1(x)];
    bytes += app.value_or("").size() + key.value_or("").size();
    if (bytes > bytes_max)
      return "its lines apply to too many files with the same name";
    if (app)
      x.details["appName"] = *app;
    if (key)
      x.encrypted_key = url_decoded(*key).value_or(std::string(*key));
  }
  return std::nullopt;
}

std::string write_metadata_v2(const std::vector<archived_config>& all) {
  YAML::Emitter out;
  out << YAML::BeginMap << "metadata";
  if (all.empty())
    out << YAML::Flow;
  out << YAML::BeginSeq;
  for (auto& x : all) {
    out << YAML::BeginMap;
    write_metadata_field(out, "dataId", x.data_id);
    write_metadata_field(out, "group", x.group);
    for (auto& [name, detail] : fields_of_details)
      if (auto found = x.details.find(detail); found != x.details.end())
        write_metadata_field(out, name, found->second);
    if (!x.encrypted_key.empty())
      write_metadata_field(out, key_name, x.encrypted_key);
    out << YAML::EndMap;
  }
  out << YAML::EndSeq << YAML::EndMap;
  return std::string(out.c_str()) + '\n';
}

complaint read_metadata_v2(std::string text, config_archive_contents& archive) {
  auto readable = file_text(std::move(text));
  if (!readable)
    return "it is not UTF-8 text";
  prepare_for_parser(*readable);
  // Null after an entry has listed the file.
  std::map<std::string, archived_config*> files;
  for (auto& x : archive.configs)
    files[x.path()] = &x;
  std::vector<archived_config> listed;
  // A syntax error takes precedence: the parser may first report it as an empty entry.
  complaint incomplete;
  auto take = [&](entry_fields& entry, std::size_t number) {
    for (auto name : {"dataId", "group"})
      if (!incomplete && is_blank(entry[name]))
        incomplete = "entry " + std::to_string(number) + " has no " + name;
    if (incomplete)
      return;
    auto path = entry["group"] + '/' + entry["dataId"];
    auto file = files.find(path);
    if (file == files.end())
      return archive.ignored.push_back(
        {std::move(path), "it is in .metadata.yml, but not in the archive"});
    if (!file->second)
      throw invalid_metadata_error(printable(path) + " is listed twice");
    read_details(entry, *file->second);
    listed.push_back(std::move(*std::exchange(file->second, nullptr)));
  };
  try {
    archive.are_listed = metadata_reader(*readable, take).read() > 0;
  } catch (const invalid_metadata_error& invalid) {
    return invalid.what();
  } catch (const YAML::Exception& invalid) {
    return "line " + std::to_string(invalid.mark.line + 1) + ": " + invalid.msg;
  }
  if (incomplete || !archive.are_listed)
    return incomplete;
  for (auto& [path, x] : files)
    if (x)
      archive.ignored.push_back({path, "it is not in .metadata.yml"});
  archive.configs = std::move(listed);
  return std::nullopt;
}

} // namespace nacre
