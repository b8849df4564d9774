#include "import/sql_statements.hpp"

#include <algorithm>
#include <initializer_list>
#include <utility>

#include "import/sql_parser.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

bool is_one_of(const sql_token& x, std::initializer_list<std::string_view> words) {
  return std::ranges::any_of(words, [&](auto word) { return x.is(word); });
}

std::string in_lower_case(std::string text) {
  std::ranges::transform(text, text.begin(), ascii_lower);
  return text;
}

bool is_imported_table(std::string_view name) { return !nacos_columns(name).empty(); }

/// One function for each kind of statement. It starts after the first word.
class statement_runner {
public:
  statement_runner(sql_input& input, const sql_limits& limits, sql_databases& databases)
    : in_(input, limits.bytes_max), budget_(limits), databases_(databases) {}

  sql_doubts run() {
    for (start(); in_.token().what != sql_token::kind::end_of_file; start()) {
      if (in_.token().what == sql_token::kind::command)
        run_psql_command();
      else if (in_.token().is("delimiter"))
        in_.lexer.read_delimiter();
      else
        run_or_blame();
    }
    return {in_.lexer.is_cut_off() ? in_.token().line : 0, in_.lexer.guessed_at()};
  }

private:
  void start() {
    in_.lexer.keeps_strings = false;
    in_.start_statement();
    line_ = in_.token().line;
    subject_ = nullptr;
  }

  /// Applications have tables such as `users` too, with any statements.
  void run_or_blame() {
    try {
      run_statement();
    } catch (const import_error& failed) {
      if (!subject_ || in_.token().what == sql_token::kind::end_of_file)
        throw;
      if (!subject_->problem)
        subject_->problem = failed;
      skip_rest(false);
    }
  }

  void run_statement() {
    using action = void (statement_runner::*)();
    constexpr std::pair<std::string_view, action> known[] = {
      {"insert", &statement_runner::insert}, {"replace", &statement_runner::replace},
      {"copy", &statement_runner::copy},     {"update", &statement_runner::update},
      {"delete", &statement_runner::remove}, {"truncate", &statement_runner::truncate},
      {"create", &statement_runner::create}, {"alter", &statement_runner::alter},
      {"drop", &statement_runner::drop},     {"use", &statement_runner::use},
      {"set", &statement_runner::set}};
    for (auto [word, run_it] : known)
      if (in_.take(word))
        return (this->*run_it)();
    if (is_one_of(in_.token(), {"rollback", "source"}))
      in_.refuse();
    skip_rest(!is_one_of(in_.token(), {"analyze", "begin", "comment", "commit", "grant", "lock",
                                       "optimize", "revoke", "select", "show", "start", "unlock"}));
  }

  /// Skips a statement, and blames the imported tables that it may change.
  /// @param is_unknown any mention counts. Otherwise, only a statement within it does, as after a
  ///                   missing semicolon
  void skip_rest(bool is_unknown) {
    in_.lexer.keeps_strings = false;
    for (bool is_target = false; !in_.token().is_end();) {
      auto x = in_.advance();
      bool is_qualifier = in_.token().is(".") || x.is(".");
      if (x.is_name() && !is_qualifier && (is_unknown || (is_target && !in_.token().is("="))))
        blame(in_lower_case(x.text));
      is_target =
        is_one_of(x, {"into", "update", "delete"}) || (is_target && (is_qualifier || x.is("from")));
    }
  }

  void blame(const std::string& name) {
    if (auto* table = is_imported_table(name) ? &table_of({{}, name}) : nullptr;
        table && !table->problem)
      table->problem =
        import_error(line_, "nacre can't read this statement, which may change " + name);
  }

  // --- databases and tables ---

  sql_table& table_of(const sql_parser::table_name& x) {
    constexpr std::size_t bytes_per_table = 1024;
    // In PostgreSQL, it is a schema of the database in use.
    auto database = x.database.empty() || !in_.lexer.is_mysql() ? database_ : x.database;
    if (!x.database.empty() && !in_.lexer.is_mysql())
      database += (database.empty() ? "" : ".") + x.database;
    if (auto known = databases_.find(database);
        known == databases_.end() || !known->second.contains(x.table))
      budget_.hold(bytes_per_table, line_);
    return databases_[database][x.table];
  }

  /// Reads the name of the table that the statement changes. Sets `subject_` if its rows are
  /// needed.
  sql_table& read_subject() {
    auto name = in_.table();
    auto& table = table_of(name);
    columns_of_nacos_ = nacos_columns(name.table);
    subject_ = columns_of_nacos_.empty() ? nullptr : &table;
    in_.lexer.keeps_strings = subject_ != nullptr;
    return table;
  }

  /// Names such as `ry-config` may lack their quotes.
  std::string rest_as_name() {
    auto name = in_.name();
    while (in_.take("-"))
      name = shortened(name + '-' + in_.name(), 256);
    skip_rest(false);
    return name;
  }

  void use() {
    in_.lexer.note_mysql();
    database_ = rest_as_name();
  }

  void run_psql_command() {
    auto words = split(trim(in_.token().text), ' ');
    if (words.empty() || words[0] == "i" || words[0] == "ir" || words[0] == "include"
        || words[0] == "copy" || words[0] == ".")
      in_.refuse();
    if (words[0] == "c" || words[0] == "connect")
      database_ = words.back();
  }

  void set() {
    bool is_standard = in_.take("standard_conforming_strings");
    if (!is_standard && !in_.take("session") && in_.take("@"))
      in_.take("@");
    if ((is_standard || in_.take("sql_mode")) && (in_.take("=") || in_.take("to"))) {
      auto value = in_lower_case(in_.token().text);
      if (!is_standard)
        in_.lexer.note_mysql();
      in_.lexer.set_escapes(is_standard ? value == "off" : !value.contains("no_backslash_escapes"));
    }
    skip_rest(false);
  }

  void create() {
    bool replaces = in_.take("or") && in_.take("replace");
    in_.take("unlogged");
    if (!in_.take("table"))
      return skip_rest(false);
    bool may_exist = in_.take("if") && in_.take("not") && in_.take("exists");
    auto& table = read_subject();
    if (!subject_ || (may_exist && !table.defined.empty()))
      return skip_rest(false);
    if (replaces)
      table = {};
    table.defined.clear();
    table.reordered_at = 0;
    in_.expect("(");
    do {
      if (!is_constraint())
        add_column();
      in_.skip_expression();
    } while (in_.take(","));
    in_.expect(")");
    for (; !in_.token().is_end(); in_.advance())
      if (is_one_of(in_.token(), {"select", "into"}))
        in_.refuse();
  }

  bool is_constraint() const {
    return is_one_of(in_.token(), {"check", "constraint", "foreign", "fulltext", "index", "key",
                                   "primary", "spatial", "unique"});
  }

  void add_column() {
    auto name = in_.name();
    subject_->places_of({name}, budget_, line_);
    if (!std::ranges::contains(subject_->defined, name))
      subject_->defined.push_back(std::move(name));
  }

  /// Rows without names of columns depend on their order.
  void alter() {
    if (!in_.take("table"))
      return skip_rest(false);
    if (in_.take("if"))
      in_.expect("exists");
    in_.take("only");
    read_subject();
    if (!subject_)
      return skip_rest(false);
    while (!in_.token().is_end()) {
      if (is_one_of(in_.token(), {"change", "into", "rename"}))
        in_.refuse();
      if (in_.take("after") || in_.take("first")) {
        subject_->reordered_at = line_;
      } else if (in_.take("drop")) {
        if (!is_constraint() && !is_one_of(in_.token(), {"default", "identity", "not"}))
          in_.refuse();
      } else if (in_.take("add")) {
        in_.take("column");
        if (in_.take("if") && in_.take("not"))
          in_.expect("exists");
        if (!is_constraint() && !in_.token().is("generated") && !subject_->defined.empty())
          add_column();
      } else {
        in_.advance();
      }
    }
  }

  void drop() {
    bool is_database = in_.take("database");
    if (!is_database && !in_.take("table"))
      return skip_rest(false);
    if (in_.take("if"))
      in_.expect("exists");
    if (is_database) {
      databases_.erase(rest_as_name());
      return;
    }
    do
      read_subject() = {};
    while (in_.take(","));
    skip_rest(false);
  }

  // --- new rows ---

  /// The places of the columns that the statement names, or else of those that the table has.
  std::vector<std::size_t> places_for(const std::vector<std::string>& named, std::size_t values) {
    if (named.empty() && subject_->reordered_at != 0)
      throw import_error(line_, "the rows need a list of columns, as line "
                                  + std::to_string(subject_->reordered_at)
                                  + " changes their order");
    auto columns = named.empty() ? subject_->defined : named;
    if (columns.empty()) {
      columns = columns_of_nacos_;
      if (columns.back() == "encrypted_data_key" && values < columns.size()) // before Nacos 2.1
        columns.pop_back();
    }
    return subject_->places_of(columns, budget_, line_);
  }

  void add_row(std::vector<sql_value> values, const std::vector<std::string>& named,
               std::size_t line) {
    if (places_.empty())
      places_ = places_for(named, values.size());
    if (values.size() != places_.size())
      throw import_error(line, "the row has " + std::to_string(values.size()) + " values for "
                                 + std::to_string(places_.size()) + " columns");
    sql_row row{line, std::vector<sql_value>(*std::ranges::max_element(places_) + 1)};
    auto bytes = sizeof row + row.values.size() * sizeof(sql_value);
    for (std::size_t i = 0; i < values.size(); ++i) {
      bytes += values[i].text.size();
      row.values[places_[i]] = std::move(values[i]);
    }
    budget_.hold(bytes, line);
    subject_->rows.push_back(std::move(row));
  }

  /// Whether the rows are of no use: the table has a problem, or belongs to an application.
  bool skips_rows(const std::vector<std::string>& named) {
    auto& columns = named.empty() ? subject_->defined : named;
    auto is_there = [&](auto& x) { return std::ranges::contains(columns, x); };
    if (!subject_->problem && !columns.empty()
        && std::ranges::count_if(columns_of_nacos_, is_there) < 2) {
      subject_->places_of(columns, budget_, line_);
      subject_->problem = import_error(line_, "the table lacks the columns that it has in Nacos");
    }
    places_.clear();
    return subject_->problem.has_value();
  }

  void count_rows(sql_table& table) {
    while (!in_.token().is_end() && !is_one_of(in_.token(), {"values", "value", "into"}))
      in_.advance();
    if (in_.take("values") || in_.take("value"))
      for (bool has_more = true; has_more && in_.take("(");
           has_more = in_.take(")") && in_.take(",")) {
        ++table.skipped;
        do
          in_.skip_expression();
        while (in_.take(","));
      }
    skip_rest(false);
  }

  void insert() { add_rows(sql_row::duplicate::fails); }
  void replace() { add_rows(sql_row::duplicate::replaces); }

  void add_rows(sql_row::duplicate as_duplicate) {
    constexpr std::size_t values_max = 200;
    if (is_one_of(in_.token(), {"delayed", "high_priority", "low_priority"}))
      in_.advance();
    if (in_.take("ignore"))
      as_duplicate = sql_row::duplicate::is_ignored;
    in_.take("into");
    if (!in_.token().is_name())
      return skip_rest(true);
    auto& table = read_subject();
    if (!subject_)
      return count_rows(table);
    auto named = in_.token().is("(") ? in_.names() : std::vector<std::string>();
    if (skips_rows(named))
      return skip_rest(false);
    if (in_.take("overriding") && in_.take("system"))
      in_.expect("value");
    if (!in_.take("value"))
      in_.expect("values");
    auto first = table.rows.size();
    do {
      auto line = in_.token().line;
      std::vector<sql_value> values;
      std::size_t bytes = 0;
      in_.expect("(");
      do {
        values.push_back(in_.value());
        bytes += values.back().text.size();
        budget_.check(bytes, line);
      } while (values.size() < values_max && in_.take(","));
      in_.expect(")");
      add_row(std::move(values), named, line);
    } while (in_.take(","));
    if (read_conflict_clause())
      as_duplicate = sql_row::duplicate::is_ignored;
    for (auto i = first; i < table.rows.size(); ++i)
      table.rows[i].as_duplicate = as_duplicate;
  }

  /// Other clauses only matter for duplicates, which then fail.
  /// @returns whether it is `ON CONFLICT … DO NOTHING`
  bool read_conflict_clause() {
    if (!in_.token().is_end())
      in_.expect("on");
    bool ignores = false;
    for (; !in_.token().is_end(); in_.advance()) {
      if (in_.token().is("into"))
        in_.refuse();
      ignores = in_.token().is("nothing");
    }
    return ignores;
  }

  void copy() {
    auto& table = read_subject();
    auto* subject = std::exchange(subject_, nullptr); // the rows that follow are no statements
    auto named = subject && in_.token().is("(") ? in_.names() : std::vector<std::string>();
    while (!subject && !in_.token().is_end() && !in_.token().is("from"))
      in_.advance();
    if (!in_.take("from") || !in_.take("stdin") || !in_.token().is_end())
      in_.refuse();
    in_.lexer.note_standard();
    in_.lexer.start_copy();
    subject_ = subject;
    in_.lexer.keeps_strings = subject && !skips_rows(named);
    for (auto line = in_.lexer.line(); auto fields = in_.lexer.next_copied();
         line = in_.lexer.line()) {
      if (!in_.lexer.keeps_strings) {
        ++table.skipped;
        continue;
      }
      std::vector<sql_value> values;
      for (auto& x : *fields)
        values.push_back(x ? sql_value{.what = sql_value::kind::text, .text = std::move(*x)}
                           : sql_value{});
      add_row(std::move(values), named, line);
    }
  }

  // --- changed rows ---

  void update() {
    constexpr std::size_t changes_max = 200;
    if (in_.token().is_name())
      read_subject();
    while (!subject_ && !in_.token().is_end() && !in_.token().is("set"))
      if (auto joined = in_.advance(); joined.is_name())
        blame(in_lower_case(joined.text));
    if (!subject_)
      return skip_rest(false);
    in_.expect("set");
    std::vector<sql_assignment> changes;
    do
      changes.push_back(in_.assignment());
    while (changes.size() < changes_max && in_.take(","));
    subject_->update(changes, in_.conditions(), budget_, line_);
  }

  void remove() {
    if (!in_.take("from") || !in_.token().is_name())
      return skip_rest(true);
    auto& table = read_subject();
    if (subject_)
      return table.remove(in_.conditions(), budget_, line_);
    if (in_.token().is_end())
      table.skipped = 0;
    skip_rest(false);
  }

  void truncate() {
    in_.take("table");
    do {
      auto& table = read_subject();
      table.remove({}, budget_, line_);
      table.skipped = 0;
    } while (in_.take(","));
    skip_rest(true);
  }

  sql_parser in_;
  sql_budget budget_;
  sql_databases& databases_;
  /// The name of the one in use.
  std::string database_;

  // The present statement:
  std::size_t line_ = 0;
  /// Its table, if that is imported.
  sql_table* subject_ = nullptr;
  std::vector<std::string> columns_of_nacos_;
  /// Where the values of its rows belong. Empty before the first row.
  std::vector<std::size_t> places_;
};

} // namespace

sql_doubts run_sql(sql_input& input, const sql_limits& limits, sql_databases& databases) {
  return statement_runner(input, limits, databases).run();
}

} // namespace nacre
