#include "protocol/wire/record_version.hpp"

#include <doctest/doctest.h>

#include "protocol/wire/store_codec.hpp"

TEST_SUITE_BEGIN("versions of records");

using namespace nacre;

TEST_CASE("a change must name what it replaces, and all that it names must be current") {
  version_set x;
  CHECK(x.allows("none"));
  CHECK_FALSE(x.allows("a"));
  x.add("a");
  x.add("b", false);
  x.add("");
  CHECK(x.replaced() == "a");
  for (const auto* seen : {"a", "b,a", "a,none"})
    CHECK_MESSAGE(x.allows(seen), seen);
  for (const auto* seen : {"none", "b", "a,c", "a,"})
    CHECK_MESSAGE(!x.allows(seen), seen);
}

TEST_CASE("the hashes never change, because stored logs contain them") {
  config_entry entry;
  entry.formal = {.number = 3,
                  .md5 = "m",
                  .encrypted_key = {},
                  .details = {{"type", "yaml"}},
                  .user = {},
                  .ip = {}};
  entry.grays.push_back({"beta", "10.0.0.1", entry.formal});
  CHECK(version_of(entry, {}) == "7d81ed2ef8ed");
  CHECK(version_of(entry, "beta") == "a6c73f70917f");
  CHECK(version_of(service_metadata()) == "a396c59a96af");
  CHECK(version_of(instance()) == "ee8be0d006d9");
  CHECK(version_of("10.0.0.1:80:DEFAULT", override_part{.reason = "disk"}) == "1072070cfd9d");
  CHECK(version_of(namespace_record{"id", "name", "about"}) == "33c5a9063dac");
  CHECK(version_of(review_policy{{"ann"}, {"G"}}) == "2810c48e04ff");
  CHECK(version_of({"ann"}, {{"a:*:*", "r"}}) == "8c3c5f040064");
}

TEST_CASE("a version lets nobody test guesses of a password") {
  service_metadata with_password, without;
  with_password.clusters["a"].checker.password = "secret";
  without.clusters["a"] = {};
  CHECK(version_of(with_password) == version_of(without));
}

TEST_CASE("a request keeps its condition in the log") {
  replicated::request x{
    .by = {}, .what = replicated::remove_namespace{"a"}, .rules = replicated::newest_rules};
  CHECK(decode_request(encode_request(x)).if_version.empty());
  x.if_version = "abc";
  CHECK(decode_request(encode_request(x)).if_version == "abc");
}

TEST_SUITE_END();
