#include "import/sql_parser.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Maximum number of columns, conditions, or calls of `REPLACE` in one statement.
constexpr std::size_t sql_list_max = 200;
constexpr std::size_t name_bytes_max = 256;

bool is_sql_number(const sql_token& x) {
  return x.what == sql_token::kind::word
         && std::ranges::all_of(x.text, [](unsigned char c) { return std::isdigit(c) != 0; });
}

} // namespace

sql_token sql_parser::advance() {
  return token_.is_end() ? token_ : std::exchange(token_, lexer.next());
}

bool sql_parser::take(std::string_view word_or_symbol) {
  if (!token_.is(word_or_symbol))
    return false;
  advance();
  return true;
}

void sql_parser::expect(std::string_view word_or_symbol) {
  if (!take(word_or_symbol))
    refuse();
}

void sql_parser::refuse() const {
  throw import_error(token_.line, token_.what == sql_token::kind::end_of_file
                                    ? "the file ends in a statement"
                                    : "nacre can't read this statement. If it is valid, load the "
                                      "file into a database, and import a dump of that");
}

// --- names ---

std::string sql_parser::name() {
  if (!token_.is_name() || token_.text.size() > name_bytes_max)
    refuse();
  if (token_.what == sql_token::kind::quoted)
    lexer.note_standard();
  auto text = advance().text;
  std::ranges::transform(text, text.begin(), ascii_lower);
  return text;
}

std::vector<std::string> sql_parser::names() {
  std::vector<std::string> all;
  expect("(");
  do
    all.push_back(name());
  while (all.size() < sql_list_max && take(","));
  expect(")");
  return all;
}

sql_parser::table_name sql_parser::table() {
  table_name x{{}, name()};
  while (take("."))
    x.database = std::exchange(x.table, name());
  if (x.database == "public") // PostgreSQL's default schema
    x.database.clear();
  return x;
}

std::string sql_parser::column() { return table().table; }

// --- values ---

bool sql_parser::is_string() const {
  return token_.what == sql_token::kind::string
         || (token_.what == sql_token::kind::quoted && lexer.is_mysql());
}

bool sql_parser::ends_expression() const {
  return token_.is_end() || token_.is(",") || token_.is(")") || token_.is("where");
}

void sql_parser::skip_expression() {
  for (std::size_t depth = 0; !token_.is_end() && (depth > 0 || !ends_expression()); advance())
    if (token_.is("("))
      ++depth;
    else if (token_.is(")"))
      --depth;
}

std::optional<sql_value> sql_parser::literal() {
  // These character sets leave the bytes as they are.
  constexpr std::string_view introducers[] = {"_binary", "_utf8", "_utf8mb3", "_utf8mb4", "n"};
  if (take("null") || take("default"))
    return sql_value{};
  if (std::ranges::any_of(introducers, [&](auto x) { return token_.is(x); }))
    advance();
  sql_value x{sql_value::kind::text};
  if (!is_sql_number(token_) && !is_string())
    return std::nullopt;
  x.text = advance().text;
  if (take("::") && !take("text") && !take("varchar") && !(take("character") && take("varying")))
    return sql_value{sql_value::kind::unknown};
  return x;
}

sql_value sql_parser::value() {
  if (ends_expression())
    refuse();
  if (auto x = literal(); x && ends_expression())
    return std::move(*x);
  skip_expression();
  return {sql_value::kind::unknown};
}

sql_assignment sql_parser::assignment() {
  sql_assignment x{column()};
  expect("=");
  std::size_t calls = 0;
  for (; calls < sql_list_max && take("replace"); ++calls)
    expect("(");
  if (auto given = literal())
    x.value = std::move(*given);
  else if (token_.is_name())
    x.source = column();
  else
    refuse();
  for (; calls > 0; --calls) {
    auto text = [&] {
      expect(",");
      auto argument = value();
      if (argument.what != sql_value::kind::text)
        refuse();
      return std::move(argument.text);
    };
    auto from = text();
    x.replacements.emplace_back(std::move(from), text());
    expect(")");
  }
  if (ends_expression())
    return x;
  skip_expression();
  return {std::move(x.column), {sql_value::kind::unknown}};
}

std::vector<sql_condition> sql_parser::conditions() {
  std::vector<sql_condition> all;
  for (bool has_more = take("where"); has_more;
       has_more = all.size() < sql_list_max && take("and")) {
    auto name = column();
    expect("=");
    auto x = literal();
    if (!x || x->what != sql_value::kind::text)
      refuse();
    all.push_back({std::move(name), std::move(*x)});
  }
  if (!token_.is_end())
    refuse();
  return all;
}

} // namespace nacre
