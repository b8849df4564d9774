#include "http/api/config_metadata.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <yaml-cpp/yaml.h>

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

std::optional<std::string> text_of(const YAML::Node& x) {
  return x.IsDefined() && x.IsScalar() ? std::optional(x.Scalar()) : std::nullopt;
}

void read_details(const YAML::Node& item, archived_config& x) {
  for (auto& [name, detail] : fields_of_details)
    if (auto text = text_of(item[name]))
      x.details[std::string(detail)] = std::move(*text);
  x.encrypted_key = text_of(item[key_name]).value_or("");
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

void read_metadata_v1(std::string_view text, std::vector<archived_config>& all) {
  std::map<std::string_view, std::string_view> values;
  while (!text.empty()) {
    auto line = text.substr(0, text.find_first_of("\r\n"));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (auto equals = line.find('='); equals != line.npos)
      values[line.substr(0, equals)] = line.substr(equals + 1);
  }
  for (auto& x : all) {
    if (auto app = values.find(name_v1(x)); app != values.end())
      x.details["appName"] = app->second;
    if (auto key = values.find(key_name_v1(x)); key != values.end())
      x.encrypted_key = url_decoded(key->second).value_or(std::string(key->second));
  }
}

std::string write_metadata_v2(const std::vector<archived_config>& all) {
  YAML::Node list(YAML::NodeType::Sequence);
  for (auto& x : all) {
    YAML::Node item;
    item["dataId"] = x.data_id;
    item["group"] = x.group;
    for (auto& [name, detail] : fields_of_details)
      if (auto found = x.details.find(detail); found != x.details.end())
        item[name] = found->second;
    if (!x.encrypted_key.empty())
      item[key_name] = x.encrypted_key;
    list.push_back(item);
  }
  YAML::Emitter out;
  out << YAML::BeginMap << YAML::Key << "metadata" << YAML::Value;
  if (all.empty())
    out << YAML::Flow;
  out << list << YAML::EndMap;
  return std::string(out.c_str()) + '\n';
}

complaint read_metadata_v2(std::string text, config_archive_contents& archive) {
  auto readable = file_text(std::move(text));
  if (!readable)
    return "it is not UTF-8 text";
  if (readable->find('\n') == readable->npos) // yaml-cpp doesn't know lines that end with CR
    std::replace(readable->begin(), readable->end(), '\r', '\n');
  YAML::Node list;
  try {
    list = YAML::Load(*readable)["metadata"];
  } catch (const YAML::Exception& invalid) {
    return "line " + std::to_string(invalid.mark.line + 1) + ": " + invalid.msg;
  }
  if (!list.IsDefined() || !list.IsSequence())
    return "it has no list with the name metadata";
  archive.are_listed = list.size() > 0;
  if (!archive.are_listed)
    return std::nullopt;
  std::map<std::string, archived_config> files;
  for (auto& x : archive.configs)
    files[x.path()] = std::move(x);
  archive.configs.clear();
  std::set<std::string> listed;
  for (const auto& item : list) {
    for (auto name : {"dataId", "group"})
      if (!item.IsMap() || is_blank(text_of(item[name]).value_or("")))
        return "entry " + std::to_string(listed.size() + 1) + " has no " + name;
    auto path = item["group"].Scalar() + '/' + item["dataId"].Scalar();
    auto file = files.find(path);
    if (!listed.insert(path).second)
      return path + " is listed twice";
    if (file == files.end()) {
      archive.ignored.push_back({path, "it is in .metadata.yml, but not in the archive"});
      continue;
    }
    read_details(item, file->second);
    archive.configs.push_back(std::move(file->second));
    files.erase(file);
  }
  for (auto& [path, x] : files)
    archive.ignored.push_back({path, "it is not in .metadata.yml"});
  return std::nullopt;
}

} // namespace nacre
