#include "import/nacos_tables.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "config/config_error.hpp"
#include "protocol/access/access_state.hpp"
#include "protocol/access/outside_user.hpp"
#include "protocol/access/password.hpp"
#include "protocol/access/resource_pattern.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/model/service_key.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// A row with its table.
struct nacos_row {
  const sql_table* table;
  sql_row* row;
  const sql_budget* budget;

  /// Empty for `NULL`.
  std::string_view operator[](std::string_view column) const {
    auto* x = table->find(*row, column, *budget);
    if (x && x->what == sql_value::kind::unknown)
      refuse(*x, column, "is an expression, which only a database can compute");
    if (x && !is_valid_utf8(x->text))
      refuse(*x, column, "is not UTF-8. Save the file as UTF-8");
    return x ? std::string_view(x->text) : std::string_view();
  }

  std::string text(std::string_view column) const { return std::string((*this)[column]); }

  /// Sorts like the time. Empty if it is unknown.
  std::string_view modified() const {
    auto* x = table->find(*row, "gmt_modified", *budget);
    return x ? std::string_view(x->text) : std::string_view();
  }

  [[noreturn]] void refuse(const sql_value& x, std::string_view column,
                           std::string_view why) const {
    throw import_error(x.line != 0 ? x.line : row->line,
                       "the value of " + std::string(column) + ' ' + std::string(why));
  }
};

config_key key_of_row(const nacos_row& x) {
  auto group = x["group_id"];
  return {normal_namespace(x["tenant_id"]), std::string(group.empty() ? default_group : group),
          x.text("data_id")};
}

std::string key_in_note(const config_key& key) {
  constexpr std::size_t bytes_max = 512;
  return shortened(key.text(), bytes_max);
}

/// The column of each detail.
constexpr std::pair<const char*, const char*> detail_columns[] = {{"appName", "app_name"},
                                                                  {"desc", "c_desc"},
                                                                  {"use", "c_use"},
                                                                  {"effect", "effect"},
                                                                  {"schema", "c_schema"}};

/// The columns are longer than the limits of a publish.
void set_imported_detail(import_set& set, const config_key& key, config_details& details,
                         const std::string& name, std::string value) {
  if (auto why = check_config_details(key.group, {{name, value}}))
    set.note("a detail of " + key_in_note(key) + " is left out: " + *why);
  else
    details[name] = std::move(value);
}

/// @returns false if `set` lacks the configuration
bool add_imported_tags(import_set& set, const config_key& key,
                       const std::vector<std::string>& tags) {
  auto config = set.configs.find(key);
  if (config == set.configs.end())
    return false;
  auto& details = config->second.details;
  auto all = split(details["config_tags"], ',');
  all.append_range(tags);
  std::string text;
  std::set<std::string_view> seen;
  for (auto tag : all)
    if (seen.insert(tag).second)
      text.append(text.empty() ? "" : ",").append(tag);
  if (details["config_tags"].empty()) // invalid tags must not remove those that a node has
    details.erase("config_tags");
  set_imported_detail(set, key, details, "config_tags", std::move(text));
  return true;
}

class table_reader {
public:
  table_reader(sql_database& tables, const sql_limits& limits, referring_rows& referring)
    : tables_(tables), budget_(limits), referring_(referring) {}

  import_set run() && {
    for (auto& [name, table] : tables_) {
      if (table.problem)
        throw import_error(*table.problem);
      if (table.skipped > 0)
        set_.note("the table " + printable(name)
                  + " is left out (rows: " + std::to_string(table.skipped) + ')');
    }
    read_namespaces();
    read_configs();
    read_tags();
    read_users();
    read_roles();
    return std::move(set_);
  }

private:
  /// The rows that a database keeps if `key` is unique.
  /// @param value the column in which duplicates must not differ
  std::vector<nacos_row> rows_of(const std::string& name, const std::vector<std::string_view>& key,
                                 std::string_view value) {
    constexpr std::size_t bytes_per_row = 512, copies_of_key = 2;
    auto& table = tables_[name];
    if (!table.rows.empty())
      budget_.hold(table.rows.size() * bytes_per_row, table.rows.back().line);
    std::vector<nacos_row> all;
    std::map<std::vector<std::string_view>, std::size_t> places;
    for (auto& row : table.rows) {
      nacos_row x{&table, &row, &budget_};
      std::vector<std::string_view> its_key;
      its_key.reserve(key.size());
      for (auto column : key)
        budget_.hold(copies_of_key * its_key.emplace_back(x[column]).size(), row.line);
      auto [place, is_new] = places.try_emplace(std::move(its_key), all.size());
      if (is_new)
        all.push_back(x);
      else if (auto& earlier = all[place->second]; row.as_duplicate == sql_row::duplicate::replaces)
        earlier = x;
      else if (row.as_duplicate == sql_row::duplicate::fails && earlier[value] != x[value])
        throw import_error(row.line, "the row has the key of the one in line "
                                       + std::to_string(earlier.row->line) + ", but another "
                                       + std::string(value));
    }
    return all;
  }

  void read_namespaces() {
    for (auto& x : rows_of("tenant_info", {"kp", "tenant_id"}, "tenant_name")) {
      namespace_record record{x.text("tenant_id"), x.text("tenant_name"), x.text("tenant_desc")};
      if (normal_namespace(record.id) == default_namespace)
        continue;
      if (x["kp"] != "1") {
        set_.note("the namespace " + printable(record.id)
                  + " is left out, as Nacos doesn't list it either");
        continue;
      }
      if (check_namespace("", record.name)) {
        set_.note("the namespace " + printable(record.id)
                  + " has an invalid name, and gets its id as name");
        record.name = record.id;
      }
      set_.namespaces[x.text("tenant_id")] = std::move(record);
    }
  }

  /// Nacos 3 has each row of the public namespace twice, and either one can be the copy.
  std::map<config_key, nacos_row> newest_configs() {
    std::map<config_key, nacos_row> all;
    for (auto& x : rows_of("config_info", {"tenant_id", "group_id", "data_id"}, "content")) {
      auto [known, is_new] = all.try_emplace(key_of_row(x), x);
      auto& other = known->second;
      if (is_new)
        continue;
      if (other["content"] != x["content"])
        throw import_error(
          x.row->line,
          key_in_note(known->first) + " has another content than in line "
            + std::to_string(other.row->line)
            + ". The tenants '' and 'public' are one namespace, so delete one of the rows");
      if (x.modified() >= other.modified())
        other = x;
    }
    return all;
  }

  /// The column `md5` is often wrong, and Nacos doesn't use it either.
  void read_configs() {
    for (auto& [key, x] : newest_configs()) {
      if (is_blank(x["content"])) {
        set_.note(key_in_note(key) + " is left out: it is empty");
        continue;
      }
      auto& config = set_.configs[key];
      config.encrypted_key = x["encrypted_data_key"];
      config.details["type"] = type_by_name('.' + x.text("type"));
      for (auto [name, column] : detail_columns)
        set_imported_detail(set_, key, config.details, name, x.text(column));
      config.details["config_tags"] = "";
      config.content = tables_["config_info"].take(*x.row, "content");
    }
  }

  void read_tags() {
    std::map<config_key, std::vector<std::string>> all;
    for (auto& x : rows_of("config_tags_relation", {"tenant_id", "group_id", "data_id", "tag_name"},
                           "tag_name"))
      all[key_of_row(x)].push_back(x.text("tag_name"));
    for (auto& [key, tags] : all)
      if (!add_imported_tags(set_, key, tags))
        std::ranges::move(tags, std::back_inserter(referring_.tags[key]));
  }

  /// Nacos never reads the column `enabled`.
  void read_users() {
    for (auto& x : rows_of("users", {"username"}, "password")) {
      auto name = name_from_nacos(x.text("username"));
      if (name != x["username"])
        set_.users[name] = {};
      else if (is_password_hash(x["password"]))
        set_.users[name] = {x.text("password")};
      else
        set_.note("the user " + printable(name)
                  + " is left out: the password is not a standard bcrypt hash");
    }
  }

  void read_roles() {
    for (auto& x : rows_of("roles", {"username", "role"}, "role"))
      referring_.roles.emplace_back(x["username"], x["role"]);
    for (auto& x : rows_of("permissions", {"role", "resource", "action"}, "role"))
      referring_.permissions.push_back({x.text("role"), x.text("resource"), x.text("action")});
  }

  sql_database& tables_;
  sql_budget budget_;
  referring_rows& referring_;
  import_set set_;
};

} // namespace

import_set read_nacos_tables(sql_database& tables, const sql_limits& limits,
                             referring_rows& referring) {
  return table_reader(tables, limits, referring).run();
}

void add_referring_rows(import_set& set, const referring_rows& rows) {
  for (auto& [key, tags] : rows.tags)
    if (!add_imported_tags(set, key, tags))
      set.note("the tags of " + key_in_note(key)
               + " are left out: its dump lacks this configuration");
  for (auto& [name, role] : rows.roles) {
    auto user = set.users.find(name_from_nacos(name));
    auto text = "the role " + printable(role) + " of " + printable(name) + " is left out: ";
    if (user == set.users.end())
      set.note(text + "its dump lacks this user");
    else if (role == admin_role && user->second.password_hash.empty())
      set.note(text + "nacre.auth.ldap.admin-group names the administrators from LDAP");
    else
      user->second.roles.insert(role);
  }
  std::set<std::string_view> used;
  for (auto& [name, user] : set.users)
    used.insert(user.roles.begin(), user.roles.end());
  for (auto& x : rows.permissions) {
    auto text =
      "the permission " + printable(x.resource) + " of " + printable(x.role) + " is left out: ";
    if (x.role == admin_role)
      set.note(text + "administrators need none");
    else if (!used.contains(x.role))
      set.note(text + "no user has this role");
    else if (auto why = check_resource(x.resource))
      set.note(text + *why);
    else
      set.permissions.insert(x);
  }
}

} // namespace nacre
