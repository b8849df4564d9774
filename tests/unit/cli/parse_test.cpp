#include "cli/parse.hpp"

#include <doctest/doctest.h>

#include <set>

#include "app/commands.hpp"
#include "cli/failure.hpp"

TEST_SUITE_BEGIN("cli");

using namespace nacre::cli;

namespace {

const command_table table = all_commands(nacre::add_app_commands);

std::string command_in(const words& line) {
  auto* found = find_command(table, with_list(table, line));
  return found ? found->name : "";
}

parsed parsed_line(const words& line) {
  auto full = with_list(table, line);
  return parse(*find_command(table, full), full);
}

/// The message of a wrong usage.
std::string refusal_of(const words& line) {
  try {
    parsed_line(line);
  } catch (const failure& x) {
    CHECK(x.status() == exit_status::wrong_usage);
    return x.what();
  }
  return "accepted";
}

} // namespace

TEST_CASE("a line without a command belongs to the node") {
  CHECK(command_in({}) == "");
  CHECK(command_in({"--port", "9000"}) == "");
  CHECK(command_in({"--set", "nacre.mode=cluster", "services"}) == "");
  CHECK(command_in({"--help"}) == "");
}

TEST_CASE("a line with only options needs no table of commands") {
  CHECK(has_only_options({}));
  CHECK(has_only_options({"--port", "9000"}));
  CHECK(has_only_options({"--data-dir", "backup", "--set", "nacre.mode=cluster"}));
  CHECK(has_only_options({"--data-dir"}));
  CHECK(has_only_options({"--help", "restore"}));
  CHECK_FALSE(has_only_options({"services", "--help"}));
  CHECK_FALSE(has_only_options({"-n", "test", "servces"}));
  CHECK_FALSE(has_only_options({"--data-dir", "a", "backup", "copy"}));
}

TEST_CASE("commands are found by one or two words, also after common options") {
  CHECK(command_in({"services"}) == "services");
  CHECK(command_in({"--port", "9000", "services"}) == "services");
  CHECK(command_in({"-n", "test", "--output=json", "services", "shop"}) == "services");
  CHECK(command_in({"store"}) == "store");
  CHECK(command_in({"store", "check", "data"}) == "store check");
  CHECK(command_in({"users"}) == "users list");
  CHECK(command_in({"users", "-o", "json"}) == "users list");
}

TEST_CASE("arguments and options get their values") {
  auto line = parsed_line({"-o", "json", "instances", "--timeout=5", "shop", "-g", "a", "-g", "b"});
  CHECK(line.what->name == "instances");
  CHECK(line.values
        == std::map<std::string, std::string>{
          {"--output", "json"}, {"--timeout", "5"}, {"SERVICE", "shop"}, {"--group", "b"}});
  CHECK(parsed_line({"instances", "--", "-x"}).values.at("SERVICE") == "-x");
}

TEST_CASE("commands about this machine have the options of a node, before or after their name") {
  auto line = parsed_line({"--data-dir", "a", "restore", "copy", "--set", "x=1", "--replace"});
  CHECK(line.what->name == "restore");
  CHECK(line.values == std::map<std::string, std::string>{{"FILE", "copy"}, {"--replace", "true"}});
  CHECK(line.node.flags.at("--data-dir") == "a");
  CHECK(line.node.settings.size() == 1);
  CHECK(command_in({"--replace", "restore", "copy"}) == "restore");
  CHECK(command_in({"--data-dir", "a", "--help", "restore"}) == "");
  CHECK(parsed_line({"backup", "copy", "--port", "1"}).node.flags.at("--port") == "1");
  auto local = parsed_line({"backup", "copy", "--port", "1", "--context=local"});
  CHECK(local.node.flags.at("--port") == "1");
  CHECK(parsed_line({"backup", "copy", "--context", "prod"}).values.at("--context") == "prod");
}

TEST_CASE("wrong usage is refused with a reason") {
  CHECK(refusal_of({"servces"}) == "there is no command 'servces', did you mean 'services'?");
  CHECK(
    refusal_of({"context", "ad"}).starts_with("nacre context needs one of these words: list, "));
  CHECK(refusal_of({"instances"}) == "missing SERVICE, see nacre instances --help");
  CHECK(refusal_of({"instances", "a", "b"}).starts_with("unexpected argument 'b'"));
  CHECK(refusal_of({"services", "--unknown"}).starts_with("unknown option '--unknown'"));
  CHECK(refusal_of({"services", "--group"}).starts_with("--group needs a value"));
  CHECK(refusal_of({"services", "-o", "yaml"}).starts_with("--output can't be 'yaml'"));
  CHECK(refusal_of({"backup"}) == "missing FILE, see nacre backup --help");
  CHECK(refusal_of({"store", "check"}) == "missing FILE, see nacre store check --help");
  CHECK(refusal_of({"backup", "x", "--replace"}).starts_with("unknown option '--replace'"));
  CHECK(refusal_of({"restore", "x", "--server", "y"}).starts_with("unknown option '--server'"));
  CHECK(refusal_of({"backup", "x", "--version"}).starts_with("unknown option '--version'"));
  CHECK(refusal_of({"password", "nacos", "secret"})
        == "the password can't be an argument: it is read from the terminal or standard input, "
           "see nacre password --help");
}

TEST_CASE("every command and option is described once") {
  std::set<std::string> names;
  for (auto& x : table) {
    CAPTURE(x.name);
    CHECK(names.insert(x.name).second);
    CHECK(x.help.ends_with('.'));
    std::set<std::string> options;
    for (auto& one : x.options) {
      CAPTURE(one.names);
      CHECK(options.insert(one.long_name()).second);
      CHECK(one.help.ends_with('.'));
      for (auto& common : common_options())
        CHECK((x.on == machine::this_one || common.long_name() != one.long_name()));
    }
  }
}

TEST_SUITE_END();
