#include "cli/man_page.hpp"

#include "cli/help.hpp"
#include "config/version.hpp"

namespace nacre::cli {

namespace {

/// `text` for troff, where a dash is a hyphen unless it is escaped.
std::string escaped(const std::string& text) {
  std::string result = text.starts_with('.') || text.starts_with('\'') ? "\\&" : "";
  for (char x : text)
    result += x == '\\' ? "\\e" : x == '-' ? "\\-" : std::string(1, x);
  return result;
}

void add_entry(std::string& out, const std::string& name, const std::string& help) {
  out += ".TP\n.B " + escaped(name) + '\n' + escaped(help) + '\n';
}

void add_options(std::string& out, const std::vector<option>& options) {
  for (auto& x : options)
    add_entry(out, title_of(x), help_of(x));
}

void add_command(std::string& out, const command& x) {
  out += ".SS " + escaped(usage_of(x)) + '\n' + escaped(x.help) + '\n';
  for (auto& one : x.arguments)
    add_entry(out, one.name, one.help);
  add_options(out, x.options);
}

/// Markdown takes these characters for markup, or for the end of a table cell.
std::string in_cell(const std::string& text) {
  std::string result;
  for (char x : text)
    result += x == '|' || x == '<' || x == '*' ? std::string{'\\', x} : std::string(1, x);
  return result;
}

std::string cell_of(const command& x) {
  auto result = in_cell(x.help);
  for (auto& one : x.arguments)
    result += "<br>`" + one.name + "`: " + in_cell(one.help);
  for (auto& one : x.options)
    result += "<br>`" + title_of(one) + "`: " + in_cell(help_of(one));
  return result;
}

} // namespace

std::string man_page(const command_table& table) {
  std::string out =
    ".TH NACRE 1 \"\" \"nacre " NACRE_VERSION "\"\n"
    ".SH NAME\nnacre \\- service registry and configuration store that replaces Nacos\n"
    ".SH SYNOPSIS\n.B nacre\n[OPTION]...\n.br\n.B nacre\nCOMMAND [OPTION]...\n"
    ".SH DESCRIPTION\nWithout a command, nacre starts a node. Its options are "
    "listed by\n.BR \"nacre \\-\\-help\" .\nThe commands manage a running node.\n"
    ".SH COMMANDS\n";
  for (auto& x : table)
    add_command(out, x);
  out += ".SH OPTIONS OF ALL COMMANDS\n";
  add_options(out, common_options());
  out += ".SH EXIT STATUS\n";
  for (auto& [status, meaning] : exit_statuses())
    add_entry(out, std::to_string(status), meaning);
  return out;
}

std::string markdown_reference(const command_table& table) {
  std::string out, subject;
  for (auto& x : table) {
    if (x.subject != subject)
      out += "\n### " + x.subject + "\n\n| command | meaning |\n| --- | --- |\n";
    subject = x.subject;
    out += "| `" + short_usage_of(x) + "` | " + cell_of(x) + " |\n";
  }
  out += "\n### Options of all commands\n\n| option | meaning |\n| --- | --- |\n";
  for (auto& x : common_options())
    out += "| `" + title_of(x) + "` | " + in_cell(help_of(x)) + " |\n";
  out += "\n### Exit status\n\n| status | meaning |\n| --- | --- |\n";
  for (auto& [status, meaning] : exit_statuses())
    out += "| " + std::to_string(status) + " | " + in_cell(meaning) + " |\n";
  return out;
}

} // namespace nacre::cli
