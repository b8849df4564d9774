#pragma once

#include "import/sql_input.hpp"
#include "import/sql_table.hpp"

namespace nacre {

/// Carries out the statements of a file on `databases`. A statement that can't be read becomes the
/// problem of its table.
/// @param bytes_max for the rows of all tables that are imported
/// @returns the last line of a dump that lacks its end, otherwise 0
/// @throws import_error if the rest of the file can't be read. `databases` has the rows until then
std::size_t run_sql(sql_input& input, std::size_t bytes_max, sql_databases& databases);

} // namespace nacre
