#pragma once

#include "import/sql_table.hpp"
#include "protocol/import/import_set.hpp"

namespace nacre {

/// Turns the rows of Nacos' database into what Nacos would serve. Moves the contents out of
/// `tables`. @throws import_error
import_set read_nacos_tables(sql_database& tables);

} // namespace nacre
