#include "protocol/bridge/user_sides.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("users of bridges");

using namespace nacre;

namespace {

/// The user `ann` of Nacos has been copied with her role and its permission.
struct copied_users {
  copied_users() {
    for (auto* side : {&ours, &theirs})
      change(*side, access::create_user{"nacos", side == &ours ? "$2 ours" : "$2 theirs", true});
    change(theirs, access::create_user{"ann", "$2 first", false});
    change(theirs, access::add_role{"dev", "ann"});
    change(theirs, access::add_permission{"dev", {"dev:*:*", "rw"}});
    REQUIRE(run().size() == 3);
  }

  static void change(access_state& side, const access::change& x) {
    REQUIRE_FALSE(access::apply(side, x, 0));
  }

  /// @returns the texts of the changes
  std::vector<std::string> run(bool removes = true) {
    auto steps = next_users(ours, theirs, synced, {});
    if (removes)
      steps.additions.insert(steps.additions.end(), steps.removals.begin(), steps.removals.end());
    std::vector<std::string> texts;
    for (auto& x : steps.additions) {
      change(ours, x.what);
      texts.push_back(x.text);
    }
    kept = steps.kept;
    blocked = steps.blocked;
    synced = next_users(ours, theirs, synced, {}).synced;
    return texts;
  }

  access_state ours;
  access_state theirs;
  synced_users synced;
  std::vector<std::string> kept;
  std::vector<std::string> blocked;
};

using text_list = std::vector<std::string>;

} // namespace

TEST_CASE_FIXTURE(copied_users, "a second run changes nothing") {
  CHECK(run().empty());
  CHECK(kept.empty());
  CHECK(ours.users.at("nacos").password_hash == "$2 ours");
}

TEST_CASE_FIXTURE(copied_users, "what Nacos no longer has is removed, once that is confirmed") {
  std::string wanted;
  SUBCASE("a user") {
    change(theirs, access::remove_user{"ann"});
    wanted = "remove the user ann";
  }
  SUBCASE("a role") {
    change(theirs, access::remove_role{"dev", "ann"});
    wanted = "remove the role dev of ann";
  }
  SUBCASE("a permission") {
    change(theirs, access::remove_permission{"dev", {"dev:*:*", "rw"}});
    wanted = "remove the permission rw for dev:*:* of dev";
  }
  CHECK(run(false).empty());
  CHECK(run() == text_list{wanted});
  CHECK(run().empty());
}

TEST_CASE_FIXTURE(copied_users, "a password follows Nacos until it is changed in nacre") {
  change(theirs, access::change_password{"ann", "$2 second"});
  CHECK(run() == text_list{"change the password of ann"});
  change(ours, access::change_password{"ann", "$2 after the leak"});
  CHECK(run().empty());
  change(theirs, access::change_password{"ann", "$2 third"});
  CHECK(run().empty());
  CHECK(ours.users.at("ann").password_hash == "$2 after the leak");
  CHECK(kept.size() == 1);
}

TEST_CASE_FIXTURE(copied_users, "what was removed in nacre doesn't come back") {
  SUBCASE("a user") { change(ours, access::remove_user{"ann"}); }
  SUBCASE("a role") { change(ours, access::remove_role{"dev", "ann"}); }
  SUBCASE("a permission") { change(ours, access::remove_permission{"dev", {"dev:*:*", "rw"}}); }
  for (int i = 0; i < 2; ++i) {
    CHECK(run().empty());
    CHECK_FALSE(kept.empty());
  }
}

TEST_CASE_FIXTURE(copied_users, "what was added in nacre stays, and is named") {
  change(ours, access::create_user{"bob", "$2 bob", false});
  change(ours, access::add_role{"ops", "ann"});
  change(ours, access::add_permission{"dev", {"prod:*:*", "r"}});
  CHECK(run().empty());
  CHECK(kept.size() == 3);
}

TEST_CASE_FIXTURE(copied_users, "a user with a password of nacre only loses the copied roles") {
  change(ours, access::change_password{"ann", "$2 own"});
  change(theirs, access::remove_user{"ann"});
  CHECK(run() == text_list{"remove the role dev of ann"});
  CHECK(kept == text_list{"the user ann exists only in nacre"});
}

TEST_CASE_FIXTURE(copied_users, "what an earlier release has copied follows from the next run on") {
  synced.clear();
  CHECK(run().empty());
  change(theirs, access::remove_user{"ann"});
  CHECK(run() == text_list{"remove the user ann"});
}

TEST_CASE_FIXTURE(copied_users,
                  "a role of nacre is not joined with one of Nacos that has its name") {
  change(ours, access::create_user{"bob", "$2 bob", false});
  change(ours, access::add_role{"ops", "bob"});
  change(ours, access::add_permission{"ops", {"prod:*:*", "rw"}});
  change(theirs, access::add_role{"ops", "ann"});
  change(theirs, access::add_permission{"ops", {"test:*:*", "r"}});
  SUBCASE("only ann has it in Nacos") {}
  SUBCASE("another bob has it too") {
    change(theirs, access::create_user{"bob", "$2 another", false});
    change(theirs, access::add_role{"ops", "bob"});
    change(theirs, access::add_role{"dev", "bob"});
  }
  for (int i = 0; i < 2; ++i) {
    CHECK(run().empty());
    CHECK(blocked.size() >= 2);
  }
}

TEST_CASE_FIXTURE(copied_users, "a role with equal permissions needs no record") {
  synced.clear();
  change(theirs, access::create_user{"bob", "$2 bob", false});
  change(theirs, access::add_role{"dev", "bob"});
  change(theirs, access::remove_user{"ann"});
  CHECK(run() == text_list{"add the user bob", "add the role dev of bob"});
}

TEST_CASE_FIXTURE(copied_users, "a password without a record is copied once its user is removed") {
  synced.clear();
  change(theirs, access::change_password{"ann", "$2 second"});
  CHECK(run().empty());
  CHECK(blocked.size() == 1);
  change(ours, access::remove_user{"ann"});
  CHECK(run() == text_list{"add the user ann", "add the role dev of ann"});
}

TEST_CASE_FIXTURE(copied_users, "a copied role can pass from one user to another") {
  change(theirs, access::create_user{"bob", "$2 bob", false});
  change(theirs, access::add_role{"dev", "bob"});
  change(theirs, access::remove_user{"ann"});
  CHECK(run() == text_list{"add the user bob", "add the role dev of bob", "remove the user ann"});
}

TEST_CASE_FIXTURE(copied_users, "administrators of Nacos are named") {
  theirs.roles["ann"].emplace_back(admin_role);
  CHECK(run().empty());
  auto notes = administrator_notes(ours, theirs);
  REQUIRE(notes.size() == 2);
  CHECK(notes[0].starts_with("ann is an administrator of Nacos"));
  CHECK(notes[1].starts_with("the administrator nacos keeps its password"));
}

TEST_SUITE_END();
