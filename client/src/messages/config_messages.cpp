#include "messages/config_messages.hpp"

#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre::sdk {

namespace {

std::optional<config_key> read_key(const json_value& x) {
  auto data_id = x["dataId"].string();
  auto group = x["group"].string();
  if (!data_id || !group)
    return std::nullopt;
  return config_key(std::string(*data_id), std::string(*group));
}

} // namespace

config_requests::config_requests(std::string namespace_id)
  : tenant_(namespace_id == "public" ? "" : std::move(namespace_id)) {}

json_writer& config_requests::start(json_writer& out, const config_key& key) const {
  out.begin_object().key("headers").begin_object().end_object();
  out.field("dataId", key.data_id).field("group", key.group).field("tenant", tenant_);
  return out.field("module", "config");
}

request config_requests::query(const config_key& key) const {
  json_writer out;
  start(out, key).end_object();
  return {"ConfigQueryRequest", out.take()};
}

request config_requests::publish(const config_key& key, const config& x,
                                 const std::string& cas_md5) const {
  json_writer out;
  start(out, key).field("content", x.content).key("additionMap").begin_object();
  out.field("type", x.type.empty() ? type_of(key) : x.type);
  if (!x.encrypted_data_key.empty())
    out.field("encryptedDataKey", x.encrypted_data_key);
  out.end_object();
  if (!cas_md5.empty())
    out.field("casMd5", cas_md5);
  out.end_object();
  return {"ConfigPublishRequest", out.take()};
}

request config_requests::remove(const config_key& key) const {
  json_writer out;
  start(out, key).end_object();
  return {"ConfigRemoveRequest", out.take()};
}

request config_requests::listen(const std::vector<known_version>& known, bool on) const {
  json_writer out;
  out.begin_object().key("headers").begin_object().end_object();
  out.field("listen", on).key("configListenContexts").begin_array();
  for (auto& x : known) {
    out.begin_object().field("dataId", x.key.data_id).field("group", x.key.group);
    out.field("tenant", tenant_).field("md5", x.md5).end_object();
  }
  out.end_array().field("module", "config").end_object();
  return {"ConfigBatchListenRequest", out.take()};
}

std::optional<config> read_config(std::string_view body) {
  json_answer document(body);
  auto root = document.root();
  auto content = root["content"].string();
  if (!content)
    return std::nullopt;
  return config{std::string(*content), root["contentType"].as_text(), root["md5"].as_text(),
                root["encryptedDataKey"].as_text()};
}

void write_config(json_writer& out, const config& x) {
  out.field("content", x.content).field("encryptedDataKey", x.encrypted_data_key);
  out.field("contentType", x.type).field("md5", x.md5);
}

std::optional<std::vector<config_key>> read_changed_configs(std::string_view body) {
  json_answer document(body);
  auto changed = document.root()["changedConfigs"];
  if (!document.root().is_object())
    return std::nullopt;
  std::vector<config_key> keys;
  for (auto& x : changed.elements())
    if (auto key = read_key(x))
      keys.push_back(std::move(*key));
  return keys;
}

std::optional<config_key> read_change_notice(std::string_view body) {
  json_answer document(body);
  return read_key(document.root());
}

std::string type_of(const config_key& key) {
  static constexpr std::pair<std::string_view, const char*> types[] = {{"properties", "properties"},
                                                                       {"xml", "xml"},
                                                                       {"json", "json"},
                                                                       {"yaml", "yaml"},
                                                                       {"yml", "yaml"},
                                                                       {"html", "html"},
                                                                       {"htm", "html"},
                                                                       {"toml", "toml"}};
  auto ending = std::string_view(key.data_id).substr(key.data_id.rfind('.') + 1);
  for (auto& [name, type] : types)
    if (name == ending && ending.size() < key.data_id.size())
      return type;
  return "text";
}

} // namespace nacre::sdk
