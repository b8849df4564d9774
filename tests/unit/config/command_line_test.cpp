#include "config/command_line.hpp"

#include "config/option_table.hpp"
#include "tests/kit/load_config.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <regex>
#include <string>

TEST_SUITE_BEGIN("command line");

using namespace nacre;
using namespace nacre::test;

TEST_CASE_FIXTURE(in_folder, "errors of the command line say what is wrong") {
  CHECK(load_error({"--port"}) == "command line: --port needs a value, see --help");
  CHECK(load_error({"--data-dir", "--port"})
        == "command line: --data-dir needs a value, see --help");
  CHECK(load_error({"--config", "--port", "1"})
        == "command line: --config needs a value, see --help");
  CHECK(load_error({"--set"}) == "command line: --set needs a value, see --help");
  CHECK(load_error({"--set", "secret"}) == "command line: --set needs KEY=VALUE");
  CHECK(load_error({"--set", "=secret"}) == "command line: --set needs KEY=VALUE");
  CHECK(load_error({"--set", "server.port=1", "secret"})
        == "command line: unexpected argument, see --help");
  CHECK(load_error({"--help=x"}) == "command line: --help and --version take no value");
  CHECK(load_options(0, nullptr, {}).values.http.port == 8848);
}

TEST_CASE("--help lists every key under its subject") {
  auto help = load({"--help", "--port", "x", "--nonsense"}).answer;
  auto mentions = [&](const std::string& text) {
    CHECK_MESSAGE(help.find(text) != help.npos, text);
  };
  for (auto& row : option_table()) {
    mentions("\n  " + row.keys[0]);
    mentions("\n" + row.subject + "\n");
    mentions(row.get({}));
    mentions(row.flag);
  }
  for (auto option : {"--config FILE", "--set KEY=VALUE", "--help", "--version"})
    mentions(option);
  CHECK(static_cast<std::size_t>(std::count(help.begin(), help.end(), '\n'))
        < option_table().size() + 60);
  std::size_t widest = 0;
  for (std::size_t begin = 0, end; (end = help.find('\n', begin)) != help.npos; begin = end + 1)
    widest = std::max(widest, end - begin);
  CHECK(widest <= 100);
  CHECK(load({"--version"}).answer.starts_with("nacre "));
}

TEST_CASE("--help KEY describes the option, whichever of its names is given") {
  for (auto& row : option_table()) {
    // A line can end between any two words.
    auto help =
      std::regex_replace(load({"--help", row.keys.back()}).answer, std::regex("\n +"), " ");
    auto mentions = [&](const std::string& text) {
      CHECK_MESSAGE(help.find(text) != help.npos, text);
    };
    std::for_each(row.keys.begin(), row.keys.end(), mentions);
    auto names = environment_names(row);
    std::for_each(names.begin(), names.end(), mentions);
    for (auto of_another : {"And ", "It ", "Its ", "The same "})
      CHECK_MESSAGE(!row.help.starts_with(of_another), row.help);
    mentions("Default: " + (!row.has_default || row.get({}).empty() ? "none" : row.get({})));
    CHECK(load({"--help", names.front()}).answer.find(row.keys[0]) != help.npos);
  }
  CHECK(load({"--help", "SERVER.PORT"}).answer == load({"--help", "server.port"}).answer);
  auto all = load({"--help", "nacre.grpc."}).answer;
  CHECK(all.find("nacre.grpc.connections-max") != all.npos);
  CHECK(all.find("nacre.http.") == all.npos);
  CHECK(load_error({"--help", "server.prot"})
        == "command line: unknown option or key 'server.prot', did you mean 'server.port'?");
  // Options are found with or without their dashes.
  CHECK(load({"--help", "port"}).answer == load({"--help", "server.port"}).answer);
  CHECK(load({"--help", "--port"}).answer == load({"--help", "server.port"}).answer);
  CHECK(load_error({"--help", "log-levle"})
        == "command line: unknown option or key 'log-levle', did you mean 'log-level'?");
}

TEST_SUITE_END();
