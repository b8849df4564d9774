#include "actors/bridge/config_requests.hpp"

#include "actors/bridge/page_text.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/bridge/refusals.hpp"
#include "protocol/model/service_key.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre::nacos {

namespace {

std::string_view tenant_of(const config_key& x, default_tenant tenant = default_tenant::empty) {
  bool is_empty = x.namespace_id == default_namespace && tenant == default_tenant::empty;
  return is_empty ? std::string_view() : x.namespace_id;
}

json_writer& start(json_writer& out, const config_key& key, default_tenant tenant) {
  out.begin_object().key("headers").begin_object().end_object();
  return out.field("requestId", "")
    .field("dataId", key.data_id)
    .field("group", key.group)
    .field("tenant", tenant_of(key, tenant))
    .field("module", "config");
}

std::optional<config_key> read_key(const json_value& x) {
  auto data_id = x["dataId"].as_text();
  auto space = x["tenant"].as_text();
  if (data_id.empty())
    return std::nullopt;
  return config_key{space.empty() ? std::string(default_namespace) : space, x["group"].as_text(),
                    data_id};
}

/// A proxy returns 404 too, for any path that it doesn't know.
bool says_missing(const nacos_page& page, const json_value& root) {
  constexpr double resource_not_found = 20004;
  if (page.status != 200 && page.status != 404)
    return false;
  auto code = root["code"].number();
  if (code == resource_not_found || page.body.starts_with("config data not exist"))
    return true;
  return page.status == 200
         && (page.api == nacos_api::v3 ? code == 0 && root["data"].is_null() : page.body.empty());
}

/// The answer has the contents too.
nacos_query search_query(std::string tenant, std::size_t page, std::size_t size = items_per_page) {
  return {"/v1/cs/configs",
          {{"search", "blur"},
           {"dataId", ""},
           {"group", ""},
           {"tenant", std::move(tenant)},
           {"pageNo", std::to_string(page)},
           {"pageSize", std::to_string(size)}}};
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
      .field("tenant", tenant_of(x.key, x.tenant))
      .field("md5", x.md5)
      .end_object();
  return out.end_array().field("module", "config").end_object().take();
}

std::vector<config_key> read_changed(std::string_view body) {
  json_answer document(body);
  std::vector<config_key> keys;
  for (auto& x : document.root()["changedConfigs"].elements())
    if (auto key = read_key(x))
      keys.push_back(std::move(*key));
  return keys;
}

std::optional<config_key> read_notice(std::string_view body) {
  json_answer document(body);
  return read_key(document.root());
}

std::string publish_config_body(const config_key& key, default_tenant tenant,
                                const config_version& version, std::string_view content,
                                std::string_view expected_md5) {
  json_writer out;
  start(out, key, tenant).field("content", content);
  if (!expected_md5.empty())
    out.field("casMd5", expected_md5);
  out.key("additionMap").begin_object();
  for (auto& [name, value] : version.details)
    if (name != message_detail) // it explains the publish in nacre, not its copy
      out.field(name, value);
  if (!version.encrypted_key.empty())
    out.field("encryptedDataKey", version.encrypted_key);
  return out.end_object().end_object().take();
}

std::string config_key_body(const config_key& key, default_tenant tenant) {
  json_writer out;
  return start(out, key, tenant).end_object().take();
}

nacos_query names_query(nacos_api api, const std::string& namespace_id, std::size_t page) {
  if (api == nacos_api::v3)
    return {"/v3/admin/cs/history/configs", {{"namespaceId", namespace_id}}};
  std::string tenant(tenant_of({namespace_id, "", ""}));
  if (api == nacos_api::v2)
    return {"/v1/cs/history/configs", {{"tenant", tenant}}};
  return search_query(std::move(tenant), page); // earlier releases have nothing else
}

page_end read_names(const nacos_page& page, const std::string& namespace_id,
                    std::vector<config_key>& found) {
  json_answer document(page.body);
  auto root = document.root();
  bool has_pages = page.api < nacos_api::v2;
  auto items = has_pages ? root["pageItems"] : root.is_array() ? root : root["data"];
  for (auto& x : items.elements()) {
    auto group = x["group"].as_text();
    config_key key{namespace_id, group.empty() ? x["groupName"].as_text() : group,
                   x["dataId"].as_text()};
    if (!key.data_id.empty())
      found.push_back(std::move(key));
  }
  return !items.is_array() ? page_end::unreadable
         : has_pages       ? end_after(items.size())
                           : page_end::last;
}

nacos_query tenant_public_query(std::size_t page) {
  return page == 0 ? search_query(std::string(default_namespace), 1, 1)
                   : search_query(std::string(default_namespace), page);
}

page_end read_tenant_public(const nacos_page& page, std::vector<config_key>& found) {
  json_answer document(page.body);
  auto items = document.root()["pageItems"];
  for (auto& x : items.elements()) {
    if (x["tenant"].as_text() != default_namespace)
      return page_end::last; // this server joins the two tenants
    if (auto key = read_key(x))
      found.push_back(std::move(*key));
  }
  return items.is_array() ? end_after(items.size()) : page_end::unreadable;
}

nacos_query beta_query(nacos_api api, const config_key& key, default_tenant tenant) {
  auto x = config_query(api, key, tenant);
  if (api == nacos_api::v3)
    x.path += "/beta";
  else
    x.parameters.front() = {"beta", "true"};
  return x;
}

std::optional<bool> has_beta(const nacos_page& page) {
  json_answer document(page.body);
  auto root = document.root();
  if (page.status == 200 && root["data"].is_object())
    return true;
  if (page.api == nacos_api::v3 ? says_missing(page, root)
                                : page.status == 200 && root["code"].number() == 200)
    return false;
  return std::nullopt;
}

complaint refusal_of(const configs::publish_fields& x, const param_check& checks) {
  return refusal_with_remedy(checks, [&](const param_check& rules) {
    auto made = configs::make_publish(x, rules);
    return made ? std::nullopt : complaint(made.error().detail);
  });
}

nacos_query config_query(nacos_api api, const config_key& key, default_tenant tenant) {
  if (api == nacos_api::v3)
    return {"/v3/admin/cs/config",
            {{"namespaceId", key.namespace_id}, {"groupName", key.group}, {"dataId", key.data_id}}};
  return {"/v1/cs/configs",
          {{"show", "all"},
           {"tenant", std::string(tenant_of(key, tenant))},
           {"group", key.group},
           {"dataId", key.data_id}}};
}

config_page read_config(const nacos_page& page, const config_key& key) {
  json_answer document(page.body);
  if (says_missing(page, document.root()))
    return {};
  auto x = result_in(document.root());
  auto content = x["content"].string();
  if (auto failure = failure_of(page); !failure.empty() || !content)
    return {failure.empty() ? unreadable_text(page) : failure, {}, {}};
  auto data_id = x["dataId"].string().value_or(key.data_id);
  auto group = x["groupName"].string().value_or(x["group"].string().value_or(key.group));
  if (data_id != key.data_id || group != key.group)
    return {"Nacos takes it for " + std::string(group) + "@@" + std::string(data_id)
              + ", because its database ignores case",
            {},
            {}};
  config_page read{{}, configs::publish_fields(), {}};
  auto& fields = *read.found;
  fields.key = key;
  fields.content = *content;
  fields.encrypted_key = x["encryptedDataKey"].as_text();
  for (auto& [theirs, ours] : details)
    if (auto value = x[theirs].as_text(); !value.empty())
      fields.details.emplace(ours, value);
  if (auto md5 = x["md5"].as_text(); key.data_id.starts_with("cipher-") && md5 != hex_md5(*content))
    read.encrypted_md5 = md5;
  return read;
}

void read_stored_content(const nacos_answer& answer, config_page& x) {
  json_answer document(answer.body);
  auto content = document.root()["content"].as_text();
  auto md5 = *std::exchange(x.encrypted_md5, std::nullopt);
  if (!answer.ok())
    x.problem = answer.problem;
  else if (content.empty() || (!md5.empty() && md5 != hex_md5(content)))
    x.problem = "Nacos sends another version than the stored one, such as a gray version";
  x.found->content = std::move(content);
}

} // namespace nacre::nacos
