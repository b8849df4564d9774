#include "cli/contexts.hpp"

#include <doctest/doctest.h>

#include <fstream>

#include "cli/failure.hpp"
#include "tests/kit/scratch_files.hpp"

TEST_SUITE_BEGIN("cli");

using namespace nacre::cli;
namespace fs = std::filesystem;

TEST_CASE("contexts are kept in a file that only the user can read") {
  nacre::test::scratch_files folder;
  auto file = folder.path / "config" / "nacre" / "contexts.json";
  CHECK(load_contexts(file).all.empty());
  CHECK(load_contexts(file).current == local_context);

  save_contexts(file,
                {"prod",
                 {{"prod", "https://a:1", "ann", "se\"cret", "/ca.pem", "/cert.pem", "/key.pem"},
                  {"b", "b:2"}}});
  CHECK(fs::status(file).permissions() == (fs::perms::owner_read | fs::perms::owner_write));
  auto known = load_contexts(file);
  CHECK(known.current == "prod");
  CHECK(known.all.size() == 2);
  auto& x = known.find("prod");
  CHECK(x.server == "https://a:1");
  CHECK(x.user == "ann");
  CHECK(x.password == "se\"cret");
  CHECK(x.ca_file == "/ca.pem");
  CHECK(x.cert_file == "/cert.pem");
  CHECK(x.key_file == "/key.pem");
  CHECK_THROWS_WITH_AS(known.find("c"), "there is no context 'c', see nacre context list", failure);
}

TEST_CASE("a broken file with contexts is reported") {
  nacre::test::scratch_files folder;
  auto file = folder.path / "contexts.json";
  std::ofstream(file) << "{";
  CHECK_THROWS_AS(load_contexts(file), failure);
}

TEST_SUITE_END();
