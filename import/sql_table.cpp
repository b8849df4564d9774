#include "import/sql_table.hpp"

#include <algorithm>
#include <cstring>

#include "config/config_error.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::string_view without_last_blanks(std::string_view text) {
  return text.substr(0, text.find_last_not_of(' ') + 1);
}

/// Unlike `find`, it takes linear time for any input.
std::size_t linear_find(std::string_view text, std::string_view part) {
  auto* found =
    static_cast<const char*>(memmem(text.data(), text.size(), part.data(), part.size()));
  return found ? static_cast<std::size_t>(found - text.data()) : text.npos;
}

std::string with_replacements(std::string_view text, std::string_view from, std::string_view to,
                              sql_budget& budget, std::size_t line) {
  budget.check_time();
  std::string result;
  for (auto at = linear_find(text, from); at != text.npos && !from.empty();
       at = linear_find(text, from)) {
    budget.hold(to.size() - std::min(to.size(), from.size()), line);
    result.append(text.substr(0, at)).append(to);
    text.remove_prefix(at + from.size());
  }
  return result.append(text);
}

} // namespace

void sql_budget::check(std::size_t bytes, std::size_t line) const {
  check_time();
  if (bytes_ + bytes > limits_.bytes_max)
    throw import_error(line, "the rows need more than " + std::to_string(limits_.bytes_max)
                               + " bytes of memory" + std::string(limits_.advice));
}

void sql_budget::hold(std::size_t bytes, std::size_t line) {
  check(bytes, line);
  bytes_ += bytes;
}

std::vector<std::string> nacos_columns(std::string_view table) {
  constexpr std::pair<std::string_view, std::string_view> tables[] = {
    {"config_info", "id data_id group_id content md5 gmt_create gmt_modified src_user src_ip "
                    "app_name tenant_id c_desc c_use effect type c_schema encrypted_data_key"},
    {"config_tags_relation", "id tag_name tag_type data_id group_id tenant_id nid"},
    {"tenant_info",
     "id kp tenant_id tenant_name tenant_desc create_source gmt_create gmt_modified"},
    {"users", "username password enabled"},
    {"roles", "username role"},
    {"permissions", "role resource action"},
  };
  for (auto [name, columns] : tables)
    if (name == table) {
      auto all = split(columns, ' ');
      return {all.begin(), all.end()};
    }
  return {};
}

bool sql_table::has_column(std::string_view name) const {
  return places_.contains(name) || std::ranges::contains(defined, name);
}

bool sql_table::has_only(const std::vector<std::string>& columns) const {
  return std::ranges::all_of(places_,
                             [&](auto& x) { return std::ranges::contains(columns, x.first); });
}

const sql_value* sql_table::find(const sql_row& row, std::string_view column,
                                 const sql_budget& budget) const {
  budget.check_time();
  auto place = places_.find(column);
  return place == places_.end() || place->second >= row.values.size() ? nullptr
                                                                      : &row.values[place->second];
}

std::vector<std::size_t> sql_table::places_of(const std::vector<std::string>& columns,
                                              sql_budget& budget, std::size_t line) {
  constexpr std::size_t columns_max = 200, bytes_per_column = 128;
  std::vector<std::size_t> all;
  all.reserve(columns.size());
  for (auto& name : columns) {
    if (!places_.contains(name))
      budget.hold(bytes_per_column + name.size(), line);
    all.push_back(places_.try_emplace(name, places_.size()).first->second);
  }
  if (places_.size() > columns_max)
    throw import_error(line, "the table has too many columns");
  return all;
}

bool sql_table::matches(const sql_row& row, const std::vector<sql_condition>& where,
                        sql_budget& budget, std::size_t line) const {
  const std::string* doubt = nullptr;
  for (auto& x : where) {
    auto* found = find(row, x.column, budget);
    bool is_null = !found || found->what == sql_value::kind::null;
    // Without a value, a row gets an automatic id, and maybe an empty tenant.
    if (is_null ? x.column == "id" || x.value.text.empty()
                : found->what == sql_value::kind::unknown) {
      doubt = &x.column;
      continue;
    }
    if (is_null
        || !equals_ignore_case(without_last_blanks(found->text), without_last_blanks(x.value.text)))
      return false;
    if (found->text != x.value.text) // the collation decides
      doubt = &x.column;
  }
  if (doubt)
    throw import_error(line, "only a database can say whether the condition for "
                               + printable(*doubt) + " matches the row in line "
                               + std::to_string(row.line));
  return true;
}

sql_value sql_table::result_of(const sql_assignment& x, const sql_row& row, sql_budget& budget,
                               std::size_t line) const {
  auto* source = x.source.empty() ? &x.value : find(row, x.source, budget);
  auto set_at = static_cast<std::uint32_t>(line);
  if (!source)
    return {has_column(x.source) ? sql_value::kind::null : sql_value::kind::unknown, set_at};
  auto result = *source;
  if (x.source.empty())
    result.line = set_at;
  if (x.source.empty() || x.source != x.column)
    budget.hold(result.text.size(), line);
  for (auto& [from, to] : x.replacements)
    result.text = with_replacements(result.text, from, to, budget, line);
  return result;
}

void sql_table::update(const std::vector<sql_assignment>& changes,
                       const std::vector<sql_condition>& where, sql_budget& budget,
                       std::size_t line) {
  bool has_match = false;
  for (auto& row : rows) {
    if (!matches(row, where, budget, line))
      continue;
    has_match = true;
    for (auto& x : changes) {
      auto value = result_of(x, row, budget, line);
      auto place = places_of({x.column}, budget, line).front();
      if (place >= row.values.size()) {
        budget.hold((place + 1 - row.values.size()) * sizeof value, line);
        row.values.resize(place + 1);
      }
      row.values[place] = std::move(value);
    }
  }
  if (!has_match && defined.empty() && outside_update == 0)
    outside_update = line;
}

void sql_table::remove(const std::vector<sql_condition>& where, sql_budget& budget,
                       std::size_t line) {
  if (defined.empty() && outside_deletion == 0)
    outside_deletion = line;
  std::erase_if(rows, [&](auto& row) { return matches(row, where, budget, line); });
}

} // namespace nacre
