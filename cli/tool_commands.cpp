// The commands about the command line itself.
#include <iostream>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/completion.hpp"
#include "cli/help.hpp"
#include "cli/man_page.hpp"

namespace nacre::cli {

namespace {

void show_help(call& c) {
  if (c["COMMAND"].empty()) {
    c.out << help_text(c.commands);
    return;
  }
  words name{c["COMMAND"]};
  if (!c["WORD"].empty())
    name.push_back(c["WORD"]);
  c.out << help_text(*find_command(c.commands, with_list(c.commands, name)));
}

void print_completion(call& c) {
  if (c["SHELL"] != "bash" && c["SHELL"] != "zsh")
    std::cerr << "warning: only bash and zsh are supported. This is the script for bash\n";
  c.out << (c["SHELL"] == "zsh" ? zsh_completion(c.commands) : bash_completion(c.commands));
}

void print_man_page(call& c) {
  c.out << (c.has("--markdown") ? markdown_reference(c.commands) : man_page(c.commands));
}

} // namespace

void add_tool_commands(command_table& table) {
  constexpr auto subject = "Command line";
  table.push_back(
    {.subject = subject,
     .name = "help",
     .help = "Lists all commands, or describes one.",
     .arguments = {{"COMMAND", "Such as services.", true},
                   {"WORD", "The second word of a command such as context add.", true}},
     .run = show_help});
  table.push_back({.subject = subject,
                   .name = "completion",
                   .help = "Prints a script that completes commands and options. For bash, run it "
                           "in ~/.bashrc: source <(nacre completion bash). For zsh, write it to a "
                           "file _nacre in a folder of $fpath.",
                   .arguments = {{"SHELL", "bash or zsh."}},
                   .run = print_completion});
  table.push_back({.subject = subject,
                   .name = "man",
                   .help = "Prints the manual page, for man -l.",
                   .options = {{"--markdown", "", "Only the reference, as Markdown."}},
                   .run = print_man_page});
}

} // namespace nacre::cli
