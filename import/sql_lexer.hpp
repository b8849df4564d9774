#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "import/sql_input.hpp"

namespace nacre {

struct sql_token {
  enum class kind : std::uint8_t {
    /// A keyword, a name or a number, in lower case.
    word,
    /// Between backticks.
    name,
    /// Between double quotes: a name, or in MySQL also a string.
    quoted,
    string,
    /// A single character, or `::`.
    symbol,
    /// A line that starts with a backslash. It is a command of psql.
    command,
    end_of_statement,
    end_of_file,
  };

  kind what = kind::end_of_file;
  std::string text{};
  std::size_t line = 0;

  bool is(std::string_view word_or_symbol) const {
    return (what == kind::word || what == kind::symbol) && text == word_or_symbol;
  }
  bool is_name() const { return what == kind::word || what == kind::name || what == kind::quoted; }
  bool is_end() const { return what == kind::end_of_statement || what == kind::end_of_file; }
};

/// The fields of a line of PostgreSQL's `COPY`. Nothing stands for `NULL`.
using copied_row = std::vector<std::optional<std::string>>;

inline constexpr auto two_meanings_of_backslash =
  "a backslash means something else in MySQL than in PostgreSQL. For PostgreSQL, start the file "
  "with SET standard_conforming_strings = on;";

/// Splits the SQL of MySQL and of PostgreSQL into tokens, and skips comments. A backslash in a
/// string is an escape only in MySQL, so the first thing that only one of them writes decides.
/// Functions that read throw `import_error`.
class sql_lexer {
public:
  /// @param bytes_max of one string that is kept
  sql_lexer(sql_input& input, std::size_t bytes_max) : in_(input), bytes_max_(bytes_max) {}

  sql_token next();

  /// While false, long strings are cut off, so that those of other tables need no memory.
  bool keeps_strings = true;

  /// The parser has found something that only the SQL standard or only MySQL has.
  void note_standard();
  void note_mysql();
  /// A statement has changed the meaning of backslashes.
  void set_escapes(bool are_on) { escapes_ = are_on; }
  bool is_mysql() const { return dialect_ != dialect::standard; }

  /// Reads the rest of the line after the word `DELIMITER`.
  void read_delimiter();

  /// Skips the rest of the line after `COPY … FROM stdin;`.
  void start_copy() { rest_of_line(); }
  /// Reads its next row. Nothing after the last one.
  std::optional<copied_row> next_copied();

  std::size_t line() { return in_.line(); }

  /// The first line with a backslash whose meaning is still a guess, or 0.
  std::size_t guessed_at() const { return dialect_ == dialect::unknown ? guessed_at_ : 0; }

  /// Whether the file has the start of a dump, but not its end.
  bool is_cut_off() const { return dump_marks_ == dump_began; }

private:
  enum class dialect : std::uint8_t { unknown, mysql, standard };

  void skip_blanks_and_comments();
  void skip_block_comment();
  /// Returns only the start of a long line.
  std::string rest_of_line();
  void note_comment(std::string_view text);

  sql_token read_word(sql_token x);
  std::string read_quoted(char quote, bool has_escapes, bool is_standard = false);
  void read_mysql_escape(std::string& into);
  void read_postgres_escape(std::string& into);
  std::string read_hexadecimal();
  std::optional<std::string> read_dollar_string();
  void append(std::string& to, std::string_view bytes);

  sql_input& in_;
  const std::size_t bytes_max_;
  dialect dialect_ = dialect::unknown;
  /// Nothing unless a statement has set it.
  std::optional<bool> escapes_;
  /// The first line with a backslash that was read without knowing the dialect.
  std::size_t guessed_at_ = 0;
  std::string delimiter_ = ";";

  /// People copy the title of a dump into their own files, so its settings must follow too.
  static constexpr unsigned dump_title = 1, dump_settings = 2,
                            dump_began = dump_title | dump_settings;
  unsigned dump_marks_ = 0;
};

} // namespace nacre
