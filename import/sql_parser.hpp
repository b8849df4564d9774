#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "import/sql_lexer.hpp"
#include "import/sql_table.hpp"

namespace nacre {

/// Reads the parts of SQL statements, with one token of lookahead. Never reads beyond the end of a
/// statement by itself. Functions that read throw `import_error`.
class sql_parser {
public:
  sql_parser(sql_input& input, std::size_t bytes_max) : lexer(input, bytes_max) {}

  const sql_token& token() const { return token_; }
  /// Moves to the first token of the next statement.
  void start_statement() { token_ = lexer.next(); }
  /// Moves to the next token, and returns the present one.
  sql_token advance();
  /// Advances if the token is this word or symbol.
  bool take(std::string_view word_or_symbol);
  void expect(std::string_view word_or_symbol);
  [[noreturn]] void refuse() const;

  /// In lower case.
  std::string name();
  /// `(a, b)`
  std::vector<std::string> names();

  struct table_name {
    /// The database or schema. Empty for the present one.
    std::string database;
    std::string table;
  };
  table_name table();

  /// A literal. Any other expression is skipped, and has an unknown value.
  sql_value value();
  /// `column = …`
  sql_assignment assignment();
  /// The rest of the statement: nothing, or `WHERE` and equations with `AND` between them.
  std::vector<sql_condition> conditions();

  /// Skips tokens up to the next comma, closing parenthesis or `WHERE` on this level.
  void skip_expression();

  sql_lexer lexer;

private:
  bool is_string() const;
  bool ends_expression() const;
  std::optional<sql_value> literal();
  /// The name in `table.column`.
  std::string column();

  sql_token token_;
};

} // namespace nacre
