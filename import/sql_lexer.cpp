#include "import/sql_lexer.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>

#include <boost/locale/encoding_utf.hpp>

#include "protocol/import/import_set.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Longer words, comments and skipped strings are cut off.
constexpr std::size_t short_text_bytes = 256;

bool is_word_byte(char x) {
  auto byte = static_cast<unsigned char>(x);
  return std::isalnum(byte) != 0 || x == '_' || x == '$' || byte >= 0x80;
}

void append_start(std::string& to, std::string_view bytes) {
  to += bytes.substr(0, short_text_bytes - std::min(to.size(), short_text_bytes));
}

/// The number of bytes before the first of these. Unlike `find_first_of`, it makes no call per
/// byte.
std::size_t length_before(std::string_view text, char a, char b, char c) {
  std::size_t i = 0;
  while (i < text.size() && text[i] != a && text[i] != b && text[i] != c)
    ++i;
  return i;
}

/// Reads up to `digits` digits from the start of `text`, and removes them.
std::optional<unsigned> take_number(std::string_view& text, std::size_t digits, int base) {
  unsigned value = 0;
  auto [end, failed] =
    std::from_chars(text.data(), text.data() + std::min(digits, text.size()), value, base);
  if (failed != std::errc())
    return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  return value;
}

} // namespace

// --- the dialect ---

void sql_lexer::note_standard() {
  if (dialect_ != dialect::unknown)
    return;
  if (guessed_at_ != 0)
    throw import_error(guessed_at_, two_meanings_of_backslash);
  dialect_ = dialect::standard;
}

void sql_lexer::note_mysql() {
  if (dialect_ == dialect::unknown)
    dialect_ = dialect::mysql;
}

// --- between tokens ---

void sql_lexer::note_comment(std::string_view text) {
  auto has = [&](std::string_view part) { return text.contains(part); };
  if (has("Dump completed") || has("database dump complete") || has("=@OLD_SQL_NOTES")
      || has("=@OLD_NOTE_VERBOSITY"))
    dump_marks_ = 0;
  else if (text.starts_with(" MySQL dump ") || text.starts_with(" MariaDB dump ")
           || text.starts_with(" PostgreSQL database dump"))
    dump_marks_ |= dump_title;
  else if (has("@OLD_SQL_NOTES=") || has("@OLD_NOTE_VERBOSITY=")
           || text.starts_with(" Dumped by pg_dump"))
    dump_marks_ |= dump_settings;
}

std::string sql_lexer::rest_of_line() {
  std::string text;
  for (auto rest = in_.ahead(); !rest.empty(); rest = in_.ahead()) {
    auto length = length_before(rest, '\n', '\r', '\r');
    append_start(text, rest.substr(0, length));
    in_.skip(length);
    if (length < rest.size())
      break;
  }
  in_.take("\r");
  in_.take("\n");
  return text;
}

/// MySQL runs comments that start with `/*!`, but dumps have only settings there.
void sql_lexer::skip_block_comment() {
  auto line = in_.line();
  if (auto rest = in_.ahead(2); rest.starts_with('!') || rest.starts_with("M!"))
    note_mysql();
  std::string text;
  for (std::size_t depth = 1; depth > 0;) {
    if (in_.take("*/")) {
      --depth;
    } else if (!is_mysql() && in_.take("/*")) {
      ++depth;
    } else if (auto rest = in_.ahead(); !rest.empty()) {
      append_start(text, rest.substr(0, 1));
      in_.skip(1);
    } else {
      throw import_error(line, "the comment has no end");
    }
  }
  note_comment(text);
}

void sql_lexer::skip_blanks_and_comments() {
  // Each of several files that were joined may start with a byte order mark.
  constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF", no_break_space = "\xC2\xA0";
  for (auto rest = in_.ahead(); !rest.empty(); rest = in_.ahead()) {
    if (is_space(rest[0]))
      in_.skip(1);
    else if (in_.take("--") || (is_mysql() && in_.take("#")))
      note_comment(rest_of_line());
    else if (in_.take("/*"))
      skip_block_comment();
    else if (!in_.take(byte_order_mark) && !in_.take(no_break_space))
      return;
  }
}

void sql_lexer::read_delimiter() {
  auto line = in_.line();
  auto text = rest_of_line();
  delimiter_ = trim(text).substr(0, trim(text).find(' '));
  if (delimiter_.empty())
    throw import_error(line, "the delimiter is missing");
  note_mysql();
}

// --- strings ---

void sql_lexer::append(std::string& to, std::string_view bytes) {
  if (!keeps_strings)
    return append_start(to, bytes);
  if (to.size() + bytes.size() > bytes_max_)
    throw import_error(in_.line(),
                       "a value has more than " + std::to_string(bytes_max_) + " bytes");
  to += bytes;
}

void sql_lexer::read_mysql_escape(std::string& into) {
  using namespace std::string_view_literals;
  constexpr auto letters = "0bnrtZ"sv, meanings = "\0\b\n\r\t\x1A"sv;
  auto next = in_.ahead().substr(0, 1);
  if (next.empty())
    return;
  if (next == "%" || next == "_") // the backslash stays, for patterns
    append(into, "\\");
  auto known = letters.find(next);
  append(into, known == letters.npos ? next : meanings.substr(known, 1));
  in_.skip(1);
}

void sql_lexer::read_postgres_escape(std::string& into) {
  constexpr std::string_view letters = "bfnrtv", meanings = "\b\f\n\r\t\v";
  constexpr std::size_t escape_bytes_max = 9;
  auto all = in_.ahead(escape_bytes_max);
  if (all.empty())
    return;
  auto rest = all;
  auto byte = take_number(rest, 3, 8);
  if (!byte)
    rest.remove_prefix(1);
  if (!byte && all[0] == 'x')
    byte = take_number(rest, 2, 16);
  auto point =
    all[0] == 'u' || all[0] == 'U' ? take_number(rest, all[0] == 'u' ? 4 : 8, 16) : std::nullopt;
  if (byte) {
    append(into, std::string(1, static_cast<char>(*byte)));
  } else if (point) {
    auto text = boost::locale::conv::utf_to_utf<char>(std::u32string(1, *point));
    if (text.empty())
      throw import_error(in_.line(), "nacre can't read this escape of a character");
    append(into, text);
  } else {
    auto known = letters.find(all[0]);
    append(into, known == letters.npos ? all.substr(0, 1) : meanings.substr(known, 1));
  }
  in_.skip(all.size() - rest.size());
}

/// Call this after the opening quote.
/// @param is_standard whether the escapes are those of PostgreSQL in any case
std::string sql_lexer::read_quoted(char quote, bool has_escapes, bool is_standard) {
  auto line = in_.line();
  std::string text;
  for (auto rest = in_.ahead(); !rest.empty(); rest = in_.ahead()) {
    auto length = length_before(rest, quote, quote, has_escapes ? '\\' : quote);
    append(text, rest.substr(0, length));
    in_.skip(std::min(length + 1, rest.size()));
    if (length == rest.size())
      continue;
    if (rest[length] == quote) {
      if (!in_.take({&quote, 1}))
        return text;
      append(text, {&quote, 1});
    } else if (is_standard || !is_mysql()) {
      read_postgres_escape(text);
    } else {
      if (dialect_ == dialect::unknown && guessed_at_ == 0)
        guessed_at_ = in_.line();
      read_mysql_escape(text);
    }
  }
  throw import_error(line, "the text in quotes has no end");
}

std::string sql_lexer::read_hexadecimal() {
  std::string bytes;
  for (auto rest = in_.ahead(2); !rest.empty(); rest = in_.ahead(2)) {
    auto before = rest.size();
    auto byte = take_number(rest, 2, 16);
    if (!byte)
      break;
    if (before - rest.size() != 2)
      throw import_error(in_.line(), "a hexadecimal value has an odd number of digits");
    append(bytes, std::string(1, static_cast<char>(*byte)));
    in_.skip(2);
  }
  return bytes;
}

/// PostgreSQL's `$tag$…$tag$`. Nothing if the next `$` starts none.
std::optional<std::string> sql_lexer::read_dollar_string() {
  constexpr std::size_t tag_bytes_max = 64;
  auto rest = in_.ahead(tag_bytes_max).substr(0, tag_bytes_max);
  auto end = rest.find('$', 1);
  if (dialect_ == dialect::mysql || end == rest.npos
      || !std::ranges::all_of(rest.substr(0, end), is_word_byte))
    return std::nullopt;
  std::string tag(rest.substr(0, end + 1)), text;
  auto line = in_.line();
  in_.skip(tag.size());
  note_standard();
  while (!in_.take(tag)) {
    rest = in_.ahead();
    if (rest.empty())
      throw import_error(line, "the text in quotes has no end");
    auto part = rest.substr(0, rest.find('$', 1));
    append(text, part);
    in_.skip(part.size());
  }
  return text;
}

// --- tokens ---

sql_token sql_lexer::read_word(sql_token x) {
  constexpr std::string_view of_mysql[] = {"auto_increment", "longtext"};
  constexpr std::string_view of_standard[] = {
    "bigserial", "clob", "int8", "overriding", "pg_catalog", "standard_conforming_strings",
    "varchar2"};
  for (auto rest = in_.ahead(delimiter_.size());
       !rest.empty() && is_word_byte(rest[0]) && !rest.starts_with(delimiter_);
       rest = in_.ahead(delimiter_.size())) {
    if (x.text.size() < short_text_bytes)
      x.text += ascii_lower(rest[0]);
    in_.skip(1);
  }
  if (x.text == "e" && in_.take("'"))
    return {sql_token::kind::string, read_quoted('\'', true, true), x.line};
  if (x.text == "x" && in_.take("'")) {
    x = {sql_token::kind::string, read_hexadecimal(), x.line};
    if (!in_.take("'"))
      throw import_error(x.line, "a hexadecimal value has no end");
    return x;
  }
  if (std::ranges::contains(of_mysql, x.text))
    note_mysql();
  else if (std::ranges::contains(of_standard, x.text)
           || (x.text == "public" && in_.ahead().starts_with('.')))
    note_standard();
  x.what = sql_token::kind::word;
  return x;
}

sql_token sql_lexer::next() {
  using enum sql_token::kind;
  skip_blanks_and_comments();
  auto line = in_.line();
  if (in_.ahead().empty())
    return {end_of_file, {}, line};
  if (in_.take(delimiter_))
    return {end_of_statement, {}, line};
  if (in_.take("0x"))
    return {string, read_hexadecimal(), line};
  auto first = in_.ahead()[0];
  if (auto text = first == '$' ? read_dollar_string() : std::nullopt)
    return {string, std::move(*text), line};
  if (is_word_byte(first))
    return read_word({word, {}, line});
  in_.skip(1);
  bool has_escapes = escapes_.value_or(is_mysql());
  switch (first) {
    case '\'':
      return {string, read_quoted(first, has_escapes), line};
    case '"':
      return {quoted, read_quoted(first, has_escapes && is_mysql()), line};
    case '`':
      note_mysql();
      return {name, read_quoted(first, false), line};
    case '\\':
      return {command, rest_of_line(), line};
    default:
      return {symbol, first == ':' && in_.take(":") ? "::" : std::string(1, first), line};
  }
}

// --- COPY ---

std::optional<copied_row> sql_lexer::next_copied() {
  constexpr std::size_t fields_max = 2'000;
  if (in_.take("\\."))
    return std::nullopt;
  copied_row row{std::string()};
  std::size_t bytes = 0;
  for (auto rest = in_.ahead(); !rest.empty(); rest = in_.ahead()) {
    auto length = length_before(rest, '\t', '\n', '\\');
    auto part = rest.substr(0, length);
    // A carriage return in a value is escaped, so this one comes from Windows.
    if (part.ends_with('\r'))
      part.remove_suffix(1);
    if (row.back())
      append(*row.back(), part);
    in_.skip(std::min(length + 1, rest.size()));
    if (length == rest.size())
      continue;
    if (rest[length] == '\n')
      return row;
    if (rest[length] == '\t') {
      bytes += row.back() ? row.back()->size() : 0;
      if (row.size() >= fields_max || bytes > bytes_max_)
        throw import_error(in_.line(), "the row is too long");
      row.emplace_back("");
    } else if (in_.take("N")) {
      row.back().reset();
    } else {
      read_postgres_escape(row.back() ? *row.back() : row.back().emplace());
    }
  }
  throw import_error(in_.line(), "the file ends in the rows of a COPY statement");
}

} // namespace nacre
