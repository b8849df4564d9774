#include "actors/access/first_admin.hpp"

#include <fstream>

#include <doctest/doctest.h>

#include "tests/kit/captured_log.hpp"
#include "tests/kit/scratch_files.hpp"

TEST_SUITE_BEGIN("first-admin");

namespace {

using namespace nacre;
namespace fs = std::filesystem;

struct fixture {
  explicit fixture(bool is_enabled = true) {
    options opts;
    opts.access.enabled = is_enabled;
    node = std::make_shared<node_context>(opts, 1);
    node->store.is_shown = true;
  }

  void create_admin() {
    access_state state;
    state.users["nacos"] = {};
    state.roles["nacos"] = {std::string(admin_role)};
    node->access.table.set(std::make_shared<const access_state>(state));
  }

  std::string code() const {
    std::ifstream in(file);
    std::string text;
    in >> text;
    return text;
  }

  test::scratch_files folder;
  fs::path file = folder.path / "first-admin-code";
  node_context_ptr node;
};

} // namespace

TEST_CASE("the code is in a file for the owner until there is an administrator") {
  fixture x;
  captured_log log;
  first_admin file(x.node, x.file);
  CHECK_FALSE(first_admin_code_matches(*x.node, ""));
  file.update();
  auto code = x.code();
  CHECK(code.size() == 64);
  CHECK(fs::status(x.file).permissions() == (fs::perms::owner_read | fs::perms::owner_write));
  CHECK(first_admin_code_matches(*x.node, code));
  CHECK_FALSE(first_admin_code_matches(*x.node, ""));
  CHECK_FALSE(first_admin_code_matches(*x.node, code.substr(1)));
  file.update();
  CHECK(x.code() == code);
  CHECK(log.count(x.file.string()) == 1);
  CHECK(log.count(code) == 0);

  x.create_admin();
  CHECK_FALSE(first_admin_code_matches(*x.node, code));
  file.update();
  CHECK(fs::is_empty(x.folder.path));
}

TEST_CASE("there is no code before the node knows the users") {
  fixture x;
  x.node->store.is_shown = false;
  first_admin file(x.node, x.file);
  file.update();
  CHECK_FALSE(fs::exists(x.file));
  CHECK_FALSE(file.is_settled()); // so the node is not ready
  x.node->store.is_shown = true;
  file.update();
  CHECK(fs::exists(x.file));
  CHECK(file.is_settled());
}

TEST_CASE("without authentication, the file of an earlier run is removed") {
  fixture x(false);
  std::ofstream(x.file) << "old\n";
  first_admin(x.node, x.file).update();
  CHECK_FALSE(fs::exists(x.file));
  CHECK_FALSE(first_admin_code_matches(*x.node, "old"));
}

TEST_CASE("the local credential is a code too, also without authentication") {
  fixture x(false);
  CHECK_FALSE(first_admin_code_matches(*x.node, ""));
  x.node->access.local_credential = "local";
  CHECK(first_admin_code_matches(*x.node, "local"));
  x.create_admin();
  CHECK_FALSE(first_admin_code_matches(*x.node, "local"));
}

TEST_CASE("a file that can't be written is reported once") {
  fixture x;
  captured_log log;
  first_admin file(x.node, x.folder.path / "missing" / "first-admin-code");
  file.update();
  file.update();
  CHECK(log.count("first-admin-code-failed") == 1);
  CHECK(file.is_settled());
  fs::create_directory(x.folder.path / "missing");
  file.update();
  CHECK_FALSE(x.node->access.first_admin_code.get().empty());
}

TEST_SUITE_END();
