#include "actors/bridge/config_requests.hpp"

#include "actors/bridge/page_text.hpp"
#include "protocol/model/service_key.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre::nacos {

namespace {

constexpr std::size_t names_per_page = 500;

/// All versions understand an empty text for the public namespace, but only some understand its id.
std::string_view tenant_of(const config_key& x) {
  return x.namespace_id == default_namespace ? std::string_view() : x.namespace_id;
}

json_writer& start(json_writer& out, const config_key& key) {
  out.begin_object().key("headers").begin_object().end_object();
  return out.field("requestId", "")
    .field("dataId", key.data_id)
    .field("group", key.group)
    .field("tenant", tenant_of(key))
    .field("module", "config");
}

std::optional<config_key> read_key(const json_value& x) {
  auto data_id = text_of(x["dataId"]);
  auto space = text_of(x["tenant"]);
  if (data_id.empty())
    return std::nullopt;
  return config_key{space.empty() ? std::string(default_namespace) : space, text_of(x["group"]),
                    data_id};
}

/// The details of a version by their names in Nacos' answers and in nacre.
constexpr std::pair<std::string_view, std::string_view> details[] = {
  {"type", "type"}, {"appName", "appName"}, {"desc", "desc"},    {"configTags", "config_tags"},
  {"use", "use"},   {"effect", "effect"},   {"schema", "schema"}};

} // namespace

std::string listen_body(const std::vector<known_config>& all) {
  json_writer out;
  out.begin_object().key("headers").begin_object().end_object();
  out.field("requestId", "").field("listen", true).key("configListenContexts").begin_array();
  for (auto& x : all)
    out.begin_object()
      .field("dataId", x.key.data_id)
      .field("group", x.key.group)
      .field("tenant", tenant_of(x.key))
      .field("md5", x.md5)
      .end_object();
  return out.end_array().field("module", "config").end_object().take();
}

std::vector<config_key> read_changed(std::string_view body) {
  json_document document(body);
  std::vector<config_key> keys;
  for (auto& x : document.root()["changedConfigs"].elements())
    if (auto key = read_key(x))
      keys.push_back(std::move(*key));
  return keys;
}

std::optional<config_key> read_notice(std::string_view body) {
  json_document document(body);
  return read_key(document.root());
}

std::string publish_config_body(const config_key& key, const config_version& version,
                                std::string_view content, std::string_view expected_md5) {
  json_writer out;
  start(out, key).field("content", content);
  if (!expected_md5.empty())
    out.field("casMd5", expected_md5);
  out.key("additionMap").begin_object();
  for (auto& [name, value] : version.details)
    if (name != message_detail) // the other side may be a nacre whose upgrade is not complete
      out.field(name, value);
  if (!version.encrypted_key.empty())
    out.field("encryptedDataKey", version.encrypted_key);
  return out.end_object().end_object().take();
}

std::string remove_config_body(const config_key& key) {
  json_writer out;
  return start(out, key).end_object().take();
}

nacos_query names_query(nacos_api api, const std::string& namespace_id, std::size_t page) {
  if (api == nacos_api::v3)
    return {"/v3/admin/cs/history/configs", {{"namespaceId", namespace_id}}};
  std::string tenant(tenant_of({namespace_id, "", ""}));
  if (api == nacos_api::v2)
    return {"/v1/cs/history/configs", {{"tenant", tenant}}};
  // Nacos 1 has only a search, which returns the contents too.
  return {"/v1/cs/configs",
          {{"search", "blur"},
           {"dataId", ""},
           {"group", ""},
           {"tenant", tenant},
           {"pageNo", std::to_string(page)},
           {"pageSize", std::to_string(names_per_page)}}};
}

config_names read_names(const nacos_page& page, const std::string& namespace_id) {
  json_document document(page.body);
  auto root = document.root();
  auto found = (page.api == nacos_api::v1 ? root["pageItems"]
                : root.is_array()         ? root
                                          : root["data"])
                 .elements();
  config_names names;
  names.is_last_page = page.api != nacos_api::v1 || found.size() < names_per_page;
  for (auto& x : found) {
    auto group = text_of(x["group"]);
    config_key key{namespace_id, group.empty() ? text_of(x["groupName"]) : group,
                   text_of(x["dataId"])};
    if (!key.data_id.empty())
      names.keys.push_back(std::move(key));
  }
  return names;
}

nacos_query config_query(nacos_api api, const config_key& key) {
  if (api == nacos_api::v3)
    return {"/v3/admin/cs/config",
            {{"namespaceId", key.namespace_id}, {"groupName", key.group}, {"dataId", key.data_id}}};
  return {"/v1/cs/configs",
          {{"show", "all"},
           {"tenant", std::string(tenant_of(key))},
           {"group", key.group},
           {"dataId", key.data_id}}};
}

std::optional<configs::publish_fields> read_config(std::string_view body, const config_key& key) {
  json_document document(body);
  auto x = result_in(document.root());
  auto content = x["content"].string();
  if (!content)
    return std::nullopt;
  configs::publish_fields fields;
  fields.key = key;
  fields.content = *content;
  fields.encrypted_key = text_of(x["encryptedDataKey"]);
  for (auto& [theirs, ours] : details)
    if (auto value = text_of(x[theirs]); !value.empty())
      fields.details.emplace(ours, value);
  return fields;
}

} // namespace nacre::nacos
