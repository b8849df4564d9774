#pragma once

#include "import/sql_input.hpp"
#include "import/sql_table.hpp"

namespace nacre {

/// Findings about a whole file. Each is a line, or 0.
struct sql_doubts {
  /// The last line of a dump that lacks its end.
  std::size_t cut_off_at = 0;
  /// The first backslash in a file that doesn't show its dialect.
  std::size_t guessed_at = 0;
};

/// Carries out the statements of a file on `databases`. A statement that can't be read becomes the
/// problem of its table.
/// @throws import_error if the rest of the file can't be read. `databases` has the rows until then
sql_doubts run_sql(sql_input& input, const sql_limits& limits, sql_databases& databases);

} // namespace nacre
