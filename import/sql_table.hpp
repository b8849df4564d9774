#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "protocol/import/import_set.hpp"

/// The tables that an SQL file would leave in a database.
namespace nacre {

struct sql_value {
  enum class kind : std::uint8_t {
    null,
    text,
    /// The database would compute it, such as `NOW()` or an automatic id.
    unknown,
  };

  kind what = kind::null;
  /// The line of the `UPDATE` that has set it, or 0.
  std::uint32_t line = 0;
  std::string text{};
};

struct sql_row {
  /// The effect of a row whose key an earlier one has.
  enum class duplicate : std::uint8_t { fails, is_ignored, replaces };

  std::size_t line = 0;
  /// By the index of the column. May lack the last ones.
  std::vector<sql_value> values{};
  duplicate as_duplicate = duplicate::fails;
};

/// `column = value` in a `WHERE` clause.
struct sql_condition {
  std::string column;
  sql_value value;
};

/// `column = …` in an `UPDATE`: a value or another column, within any number of `REPLACE`.
struct sql_assignment {
  std::string column;
  sql_value value{};
  /// Takes the place of `value` unless it is empty.
  std::string source{};
  std::vector<std::pair<std::string, std::string>> replacements{};
};

struct sql_limits {
  /// For the rows of Nacos' tables, and again for converting them. The file can have any size.
  std::size_t bytes_max = 0;
  /// Called before each part of the file, each read of a value, and each use of memory. It stops
  /// the reading by throwing anything but an `import_error`.
  std::function<void()> check_time = [] {};
  /// The end of the error about `bytes_max`.
  std::string_view advice{};
};

/// Applies the limits. Throws `import_error` if the memory is used up.
class sql_budget {
public:
  explicit sql_budget(const sql_limits& limits) : limits_(limits) {}

  void check_time() const { limits_.check_time(); }
  /// For bytes that are only needed for a moment.
  void check(std::size_t bytes, std::size_t line) const;
  void hold(std::size_t bytes, std::size_t line);

private:
  const sql_limits& limits_;
  std::size_t bytes_ = 0;
};

/// The columns that Nacos has in a table that is imported, in their order. Empty for other tables.
std::vector<std::string> nacos_columns(std::string_view table);

/// Functions that change a table throw `import_error`.
class sql_table {
public:
  /// The columns of `CREATE TABLE`, for rows that name none. Empty if the file has no definition.
  std::vector<std::string> defined;
  /// The line of a statement that has changed the order of the columns since, or 0.
  std::size_t reordered_at = 0;
  /// Only those of tables that are imported.
  std::vector<sql_row> rows;
  /// The rows that were not kept.
  std::size_t skipped = 0;
  /// The first statement that could not be read. It only matters in a database of Nacos.
  std::optional<import_error> problem;
  /// The lines of the first statements that are meant for rows outside of this file, or 0.
  std::size_t outside_update = 0;
  std::size_t outside_deletion = 0;

  /// Whether the definition or a row has this column.
  bool has_column(std::string_view name) const;
  bool has_only(const std::vector<std::string>& columns) const;
  bool has_any_column() const { return !defined.empty() || !places_.empty(); }

  /// Null if the row lacks the column. All values are read here, so no loop escapes a deadline.
  const sql_value* find(const sql_row& row, std::string_view column,
                        const sql_budget& budget) const;

  /// Moves a value out of a row that has it.
  std::string take(sql_row& row, const std::string& column) const {
    return std::move(row.values.at(places_.at(column)).text);
  }

  /// The indexes of these columns in `sql_row::values`.
  std::vector<std::size_t> places_of(const std::vector<std::string>& columns, sql_budget& budget,
                                     std::size_t line);

  void update(const std::vector<sql_assignment>& changes, const std::vector<sql_condition>& where,
              sql_budget& budget, std::size_t line);
  void remove(const std::vector<sql_condition>& where, sql_budget& budget, std::size_t line);

private:
  bool matches(const sql_row& row, const std::vector<sql_condition>& where, sql_budget& budget,
               std::size_t line) const;
  sql_value result_of(const sql_assignment& x, const sql_row& row, sql_budget& budget,
                      std::size_t line) const;

  std::map<std::string, std::size_t, std::less<>> places_;
};

/// Tables by their names in lower case.
using sql_database = std::map<std::string, sql_table>;

/// Databases by name. The name is empty if the file has none.
using sql_databases = std::map<std::string, sql_database>;

} // namespace nacre
