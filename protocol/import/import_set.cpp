#include "protocol/import/import_set.hpp"

#include "protocol/configs/config_rules.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

namespace {

void write_imported(json_writer& out, const config_key& key, const imported_config& x) {
  out.begin_object()
    .field("namespaceId", key.namespace_id)
    .field("groupName", key.group)
    .field("dataId", key.data_id)
    .field("content", x.content)
    .field("encryptedDataKey", x.encrypted_key);
  for (auto& [name, value] : x.details)
    out.field(name, value);
  if (x.is_removed)
    out.field("removed", true);
  if (!x.seen.empty())
    out.field("seen", x.seen);
  out.end_object();
}

void write_all_but_configs(json_writer& out, const import_set& x) {
  out.key("namespaces").begin_array();
  for (auto& [id, record] : x.namespaces)
    out.begin_object()
      .field("id", id)
      .field("name", record.name)
      .field("description", record.description)
      .end_object();
  out.end_array().key("users").begin_array();
  for (auto& [name, user] : x.users) {
    out.begin_object()
      .field("name", name)
      .field("passwordHash", user.password_hash)
      .key("roles")
      .begin_array();
    for (auto& role : user.roles)
      out.string(role);
    out.end_array().end_object();
  }
  out.end_array().key("permissions").begin_array();
  for (auto& one : x.permissions)
    out.begin_object()
      .field("role", one.role)
      .field("resource", one.resource)
      .field("action", one.action)
      .end_object();
  out.end_array();
}

/// A missing text is empty.
std::string imported_text(const json_value& x, std::string_view name) {
  if (x && !x.string())
    throw import_error(std::string(name) + " must be a string");
  return x.text();
}

std::string imported_field(const json_value& object, std::string_view name) {
  return imported_text(object[name], name);
}

std::vector<json_value> imported_list(const json_value& object, std::string_view name) {
  if (object[name] && !object[name].is_array())
    throw import_error(std::string(name) + " must be a list");
  return object[name].elements();
}

void read_imported_config(import_set& into, const json_value& x) {
  imported_config config{imported_field(x, "content"), imported_field(x, "encryptedDataKey")};
  config.is_removed = x["removed"].boolean() == true;
  config.seen = imported_field(x, "seen");
  for (auto* name : detail_names)
    if (x[name])
      config.details[name] = imported_field(x, name);
  into.configs[{normal_namespace(imported_field(x, "namespaceId")), imported_field(x, "groupName"),
                imported_field(x, "dataId")}] = std::move(config);
}

} // namespace

void import_set::note(std::string text) {
  constexpr std::size_t notes_max = 1'000;
  if (notes.size() < notes_max)
    notes.push_back(std::move(text));
  else
    notes.back() = "further notes are not shown";
}

void import_set::merge(import_set later) {
  for (auto& text : later.notes)
    note(std::move(text));
  for (auto& [id, record] : later.namespaces)
    if (!record.name.empty() || !namespaces.contains(id))
      namespaces[id] = std::move(record);
  for (auto& [name, user] : later.users) {
    auto& known = users[name];
    known.password_hash = std::move(user.password_hash);
    known.roles.merge(user.roles);
  }
  permissions.merge(later.permissions);
  has_read_tables = has_read_tables || later.has_read_tables;
  for (auto& [key, x] : later.configs) {
    auto [known, is_new] = configs.try_emplace(key);
    auto& earlier = known->second;
    if (!is_new && x.is_copy && !x.problem.empty() && earlier.problem.empty()) {
      if (x.content != earlier.content)
        note("the copy of " + key.text() + " is left out, although it differs: " + x.problem);
      continue;
    }
    x.details.merge(earlier.details);
    earlier = std::move(x);
  }
}

std::vector<std::string> import_requests(import_set x, std::size_t bytes_max) {
  constexpr std::size_t configs_max = 1'000;
  std::erase_if(x.configs, [](auto& one) { return !one.second.problem.empty(); });
  std::vector<std::string> all;
  while (all.empty() || !x.configs.empty()) {
    json_writer out;
    out.begin_object();
    if (all.empty())
      write_all_but_configs(out, x);
    out.key("configs").begin_array();
    for (std::size_t count = 0; count < configs_max && !x.configs.empty(); ++count) {
      auto next = x.configs.begin();
      if (count > 0 && out.size() + next->second.content.size() > bytes_max)
        break;
      write_imported(out, next->first, next->second);
      x.configs.erase(next);
    }
    all.push_back(out.end_array().end_object().take());
  }
  return all;
}

import_set read_import_request(std::string_view json) {
  json_document document(json);
  auto root = document.root();
  if (!root.is_object())
    throw import_error("the body must be a JSON object, or a form with an SQL file");
  import_set result;
  for (auto& x : imported_list(root, "namespaces")) {
    auto id = imported_field(x, "id");
    result.namespaces[id] = {id, imported_field(x, "name"), imported_field(x, "description")};
  }
  for (auto& x : imported_list(root, "configs"))
    read_imported_config(result, x);
  for (auto& x : imported_list(root, "users")) {
    imported_user user{imported_field(x, "passwordHash")};
    for (auto& role : imported_list(x, "roles"))
      user.roles.insert(imported_text(role, "a role"));
    result.users[imported_field(x, "name")] = std::move(user);
  }
  for (auto& x : imported_list(root, "permissions"))
    result.permissions.insert(
      {imported_field(x, "role"), imported_field(x, "resource"), imported_field(x, "action")});
  return result;
}

} // namespace nacre
